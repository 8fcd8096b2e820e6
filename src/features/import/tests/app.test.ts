import { expect, test } from 'vitest';
import { THREE_TIER_PASSWORD, threeTier } from '../../../../tests/harness/three-tier.ts';
import '../../../session/preload.ts';
import { runImport } from '../logic/index.ts';
import type { ImportResult } from '../logic/types.ts';

const run = (text: string): ImportResult => runImport([{ path: 'app.yaml', text }], { runsApp: true }) as ImportResult;

function expectHealthy({ summary, notReady, requests }: ImportResult): void {
  expect([...summary.problems, ...summary.limitations, ...notReady]).toEqual([]);
  expect(requests?.failed).toBe(0);
  expect(requests?.succeeded).toBeGreaterThan(280);
}

test('a healthy app serves users through its Ingress', () => {
  const result = run(threeTier());
  expectHealthy(result);
  expect(result.readyPods).toBe(6);
  expect(result.summary.app).toMatchObject({
    simulated: ['nginx:1.27', 'postgres:16', 'redis:7'],
    entrances: [{ host: 'notes.example.com', path: '/' }],
  });
  expect(result.session.commands[1].command).toMatchObject({
    behaviors: [
      {
        workload: 'notes/api',
        port: 8080,
        calls: [
          { address: 'db:5432', guessedFrom: 'DATABASE_URL' },
          { address: '$(REDIS_HOST):$(REDIS_PORT)', guessedFrom: 'REDIS_HOST' },
        ],
      },
    ],
  });
  expect(JSON.stringify(result)).not.toContain(THREE_TIER_PASSWORD);
});

test.each([
  ['database', ['db-0']],
  ['port', []],
  ['dns', []],
] as const)('the bug "%s" fails every request', (bug, pods) => {
  const { requests, notReady } = run(threeTier(bug));
  expect(requests?.succeeded).toBe(0);
  expect(requests?.failed).toBeGreaterThan(200);
  expect(notReady.map(({ pod }) => pod.name)).toEqual(pods);
});
