import { expect, it } from 'vitest';
import { sessionNamed } from '../../src/app/shell/cluster-editor/named.ts';
import type { TrafficInspection } from '../../src/protocol/index.ts';
import { openRun } from '../harness/session-run.ts';

const links = ['#start=live-tiers', '#start=live-tiers@1.37'];

it.each(links)('%s runs web and api on both nodes, and the database on node-2', (link) => {
  const { shell } = openRun(sessionNamed(link)!);
  const appsOn = (node: string) =>
    shell(`kubectl get pods --field-selector spec.nodeName=${node} -o name`).match(/(?<=pod\/)[a-z]+/g);
  expect(['node-1', 'node-2'].map(appsOn)).toEqual([
    ['api', 'web'],
    ['api', 'db', 'web'],
  ]);
});

it.each(links)('%s serves every request, also without the control plane, but not without the database', (link) => {
  const { cluster, answer } = openRun(sessionNamed(link)!);
  const stream = () => (cluster.inspect('users/traffic') as TrafficInspection).streams[0]!;
  const answeredIn = (seconds: number) => {
    const before = stream().answered;
    cluster.advance(seconds * 1e6);
    return stream().answered - before;
  };
  expect(answeredIn(10)).toBeGreaterThan(190);
  answer({ type: 'fault', fault: 'power-off', target: 'control-plane' });
  expect(answeredIn(120)).toBeGreaterThan(2_300);
  expect(stream()).toMatchObject({ failed: 0, refused: 0, lost: 0 });
  answer({ type: 'fault', fault: 'power-off', target: 'node-2' });
  answeredIn(5);
  expect(answeredIn(10)).toBe(0);
});
