import { expect, test } from 'vitest';
import { shop, type SimulationCommand } from '../../../protocol/index.ts';
import { RunningSession } from '../running-session.ts';

test.each<SimulationCommand>([
  { type: 'kubectl', line: 'get nodes' },
  { type: 'terminal', terminal: '1', input: 'kubectl get nodes\n' },
])("the users' requests stay background traffic right after a $type command", (command) => {
  const run = new RunningSession(shop);
  Array.from(run.replay(shop.commands, shop.playheadUs));
  run.observer.take();
  const packets = Array.from({ length: 40 }).flatMap(() => {
    run.execute(command);
    run.cluster.runUntil(run.cluster.nowUs + 87_000);
    return run.observer.take().messages.filter(({ kind }) => kind === 'packet');
  });
  expect(new Set(packets.map(({ background }) => background))).toEqual(new Set([true]));
});
