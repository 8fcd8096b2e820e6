import { describe, expect, it } from 'vitest';
import { type CommandResult, type SessionFile, workers } from '../../../protocol/index.ts';
import { CURRENT_REVISION } from '../../../protocol/sessions/revision.ts';
import { isMessage, type MessageSpan } from '../../engine/index.ts';
import { RunningSession } from '../running-session.ts';

const SECOND_US = 1_000_000;
const session: SessionFile = {
  version: 1,
  naming: 'asked',
  revision: CURRENT_REVISION,
  seed: 'drop',
  topology: workers({ count: 2 }),
  commands: [],
  playheadUs: 30 * SECOND_US,
};

function world() {
  const run = new RunningSession(session, { freeze: true });
  run.cluster.runUntil(session.playheadUs);
  const { cluster } = run;
  /** Runs until a matching message is in flight. */
  const wait = (wanted: (span: MessageSpan) => boolean): MessageSpan => {
    let found: MessageSpan | undefined;
    const { trace } = cluster.engine;
    let next = trace.next;
    cluster.runUntil(cluster.nowUs + 100 * SECOND_US, Infinity, () => {
      for (; next < trace.next; next++) {
        const span = trace.get(next)!;
        if (isMessage(span) && wanted(span)) found ??= span;
      }
      return found !== undefined;
    });
    return found!;
  };
  const drop = ({ id }: { readonly id: number }): CommandResult => {
    let result: CommandResult | undefined;
    run.execute({ type: 'fault', fault: 'drop', target: String(id) }, (answer) => (result = answer));
    return result!;
  };
  return { run, cluster, wait, drop };
}

describe('dropping one message', () => {
  it('leaves who asked waiting for its timeout, and nobody else', () => {
    const { run, cluster, wait, drop } = world();
    let result: CommandResult | undefined;
    run.execute({ type: 'kubectl', line: 'create namespace blue' }, (answer) => (result = answer));
    const answer = wait(({ kind, to }) => kind === 'response' && to === 'users/kubectl');
    expect(drop(answer).exitCode).toBe(0);
    expect(cluster.engine.trace.get(answer.id)).toMatchObject({ fate: 'lost', receivedUs: cluster.nowUs });
    cluster.runUntil(cluster.nowUs + SECOND_US);
    expect(result).toBeUndefined();
    cluster.runUntil(cluster.nowUs + 120 * SECOND_US);
    expect(result).toBeDefined();
    expect(cluster.object('namespaces/blue')).toBeDefined();
  });

  it('of a watch breaks the connection, and who watched begins anew and misses nothing', () => {
    const { run, cluster, wait, drop } = world();
    run.execute({ type: 'kubectl', line: 'run web --image=nginx:1.14.2' });
    const event = wait(
      ({ kind, to, about }) =>
        kind === 'watch' && to === 'control-plane/kube-scheduler' && about === 'pods/default/web',
    );
    expect(drop(event).exitCode).toBe(0);
    cluster.runUntil(cluster.nowUs + 60 * SECOND_US);
    expect(cluster.object('pods/default/web')!.status.phase).toBe('Running');
  });

  it('is refused when the message has arrived, or never was', () => {
    const { cluster, wait, drop } = world();
    const message = wait(() => true);
    cluster.runUntil(cluster.nowUs + SECOND_US);
    expect(drop(message)).toMatchObject({ exitCode: 1, stderr: `target: there is no message ${message.id} under way` });
    expect(drop({ id: 999_999_999 }).exitCode).toBe(1);
  });

  it('stands in the log and is replayed exactly', () => {
    const { run, cluster, wait, drop } = world();
    run.execute({ type: 'kubectl', line: 'run web --image=nginx:1.14.2' });
    drop(wait(({ kind, about }) => kind === 'watch' && about === 'pods/default/web'));
    cluster.runUntil(cluster.nowUs + 60 * SECOND_US);
    const again = new RunningSession(session, { freeze: true });
    const file = run.session();
    for (const _ of again.replay(file.commands, file.playheadUs));
    expect(again.cluster.hash()).toEqual(cluster.hash());
  });
});
