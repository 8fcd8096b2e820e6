import { expect, test } from 'vitest';
import { parseScenario } from './scenario.ts';
import { parseSessionFile } from '../sessions/session-file.ts';
import { MAX_PODS } from './topology.ts';

const web = { name: 'web', replicas: 3, image: 'nginx' };
const refusalOf = (running: unknown): string => {
  const checked = parseScenario({ nodes: 2, running });
  return checked.ok ? 'fine' : `${checked.refusal.field} ${checked.refusal.code} ${checked.refusal.limit ?? ''}`.trim();
};

test('a scenario and the session file that comes of it say what runs', () => {
  const running = [{ ...web, namespace: 'shop', cpu: '100m', memory: '64Mi' }, web];
  const scenario = parseScenario({ nodes: 2, running });
  expect(scenario.ok && scenario.value.topology.running).toEqual(running);
  expect(scenario.ok && parseSessionFile(JSON.parse(JSON.stringify(scenario.value)))).toEqual(scenario);
});

test('none is not the same as not said', () => {
  const [none, unsaid] = [parseScenario({ running: [] }), parseScenario({})];
  expect(none.ok && none.value.topology.running).toEqual([]);
  expect(unsaid.ok && 'running' in unsaid.value.topology).toBe(false);
});

test.each([
  [{}, 'running list'],
  [[{ ...web, name: 'Web' }], 'running[0].name format RFC 1123: a-z, 0-9, "-"'],
  [[web, web], 'running[1].name twice'],
  [[{ ...web, replicas: -1 }], `running[0].replicas range 0–${MAX_PODS}`],
  [
    [
      { ...web, replicas: 100_000 },
      { ...web, name: 'api', replicas: 50_001 },
    ],
    'running[1].replicas range 0–50000',
  ],
  [[{ ...web, image: '' }], 'running[0].image format nginx:1.27'],
  [[{ ...web, cpu: 'much' }], 'running[0].cpu format 4, 500m, 8Gi'],
])('what is wrong is named: %j', (running, refusal) => {
  expect(refusalOf(running)).toBe(refusal);
});
