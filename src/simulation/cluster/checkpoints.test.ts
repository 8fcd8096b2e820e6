import { expect, test } from 'vitest';
import { freshSession, defaultTopology } from '../../protocol/index.ts';
import { RunningSession } from './running-session.ts';

/** Returns a session that was saved right after a commit, when more events may be due at the same time. */
function saved() {
  const run = new RunningSession(freshSession('one', defaultTopology));
  for (const _ of run.replay([], 30_000_000)) void _;
  run.execute({ type: 'kubectl', line: 'create deployment web --image=nginx --replicas=2' });
  run.cluster.runUntil(31_000_000);
  const { revision } = run.cluster.store;
  while (run.cluster.store.revision === revision) run.cluster.runUntil(40_000_000, 1);
  run.execute({ type: 'kubectl', line: 'delete deployment web' });
  return run.signed();
}

function opened(session: ReturnType<typeof saved>, toUs = session.playheadUs) {
  const run = new RunningSession(session);
  for (const _ of run.replay(session.commands, toUs)) void _;
  return run;
}

test('a run says what it came to, and who runs its log comes to the same', () => {
  const session = saved();
  expect(session).toMatchObject({ engine: { name: 'kubeglass' }, arrivesAt: { atUs: session.playheadUs - 1 } });
  expect(opened(session).astrayUs).toBe(undefined);
});

test('who comes to something else knows at which instant', () => {
  const session = saved();
  const { arrivesAt } = session;
  // Changing one command imitates a different engine, in which the same log has another effect.
  const other = {
    ...session,
    commands: [{ ...session.commands[0]!, command: { type: 'kubectl', line: 'get pods' } as const }],
  };
  const replay = opened(other);
  expect(replay.astrayUs).toBe(arrivesAt!.atUs);
  expect(replay.divergence).toEqual({
    hasSummary: true,
    differences: [{ key: 'deployments/default/web', saved: expect.stringMatching(/^\d\/2$/) as unknown }],
  });
  expect(opened(other, arrivesAt!.atUs - 1).astrayUs).toBe(undefined);
});
