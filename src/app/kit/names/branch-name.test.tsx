import { expect, test } from 'vitest';
import type { SimulationCommand } from '../../../protocol/index.ts';
import { branchName } from './branch-name.ts';

const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line });
const scale = (replicas: number) => kubectl(`kubectl scale deployment/shop --replicas=${replicas}`);
const off: SimulationCommand = { type: 'fault', fault: 'power-off', target: 'node-2' };
const logOf = (...commands: SimulationCommand[]) => commands.map((command, atUs) => ({ atUs, command }));

test.each([
  [[off, scale(4), kubectl('get pods'), scale(6)], 'Powered off node-2, scaled shop to 6'],
  [[kubectl('get pods')], 'No changes'],
  [[{ type: 'terminal', terminal: '1', input: 'k drain node-1 --force\n' }], 'Drained node-1'],
  [[kubectl('delete pod a b')], 'Ran “kubectl delete pod a b”'],
  [[kubectl('cordon node-1 --dry-run=client')], 'Ran “kubectl cordon node-1 --dry-run=client”'],
  [[scale(1), { type: 'fault', fault: 'add-node', target: 'node-4' }], 'Scaled shop to 1, added the node node-4'],
  [[off, scale(4), off, scale(2)], 'Powered off node-2, made 2 more changes, then scaled shop to 2'],
] satisfies [SimulationCommand[], string][])('a future is named after its own changes (%#)', (commands, name) => {
  const shared = kubectl('create namespace blue');
  expect(branchName(logOf(shared, ...commands), logOf(shared), 'en')).toBe(name);
});
