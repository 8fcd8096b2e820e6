import { expect, onTestFinished, test } from 'vitest';
import { loadTexts } from '../../src/app/i18n/index.ts';
import { divergenceText } from '../../src/app/shell/divergence-text.ts';
import { memorySessions } from '../../src/app/state/session/index.ts';
import { createAppStore } from '../../src/app/state/index.ts';
import { ServerHost } from '../../src/hosts/node/server-host.ts';
import { Viewer } from '../../src/hosts/node/viewers/viewer.ts';
import { createCluster } from '../../src/library/index.ts';
import {
  CURRENT_REVISION,
  freshSession,
  HangPolicy,
  parseSessionFile,
  type SessionFile,
  type SimulationCommand,
} from '../../src/protocol/index.ts';
import { SECOND_US } from '../../src/protocol/time.ts';
import { HeadlessCluster } from '../../src/session/index.ts';
import { openTab } from '../harness/tab.ts';

const typed = (line: string): SimulationCommand => ({ type: 'terminal', terminal: 'page', input: `${line}\n` });
const codesOf = ({ commands }: SessionFile) => commands.map(({ exitCode }) => exitCode);
const differencesOf = async (session: SessionFile) => (await createCluster(session)).differences;

function recorded(commands: readonly SimulationCommand[], revision = CURRENT_REVISION): SessionFile {
  const cluster = new HeadlessCluster({ ...freshSession(), revision });
  for (const command of commands) {
    cluster.execute(command);
    cluster.advance(30 * SECOND_US);
  }
  return cluster.signedSession();
}

/** The database needs a password from revision 2 on. */
const DATABASE = typed('kubectl run db --image=postgres --restart=Never');
const EXEC = 'kubectl exec db -- true';
const earlier = recorded([DATABASE, typed(EXEC), typed('kubectl exec db -- ls')], 1);
const updated = { ...earlier, revision: CURRENT_REVISION };

test('every kind of command gets its exit code when it ends, and a replay gets the same', () => {
  const save = { type: 'editor', terminal: 'page', edit: 1, text: 'a\n' } as const;
  const cases: [SimulationCommand, number | undefined][] = [
    [{ type: 'kubectl', line: 'get pod none' }, 1],
    [{ type: 'fault', fault: 'power-off', target: 'node-1' }, 0],
    [typed("sh -c 'exit 300'"), 44],
    [typed('vi notes'), 0],
    [save, 0],
    [save, 1],
    [typed('sleep 999'), 129],
    [{ type: 'terminal', terminal: 'page', input: '', close: true }, 0],
    [typed('sleep 999'), undefined],
  ];
  const session = recorded(cases.map(([command]) => command));
  expect(codesOf(session)).toEqual(cases.map(([, code]) => code));
  expect(parseSessionFile(session)).toEqual({ ok: true, value: session });
  expect(new HeadlessCluster(session).divergence).toBeUndefined();
});

test('the library names the first command that ended differently, once, and needs no checkpoint', async () => {
  const line = `commands[1] (${EXEC}): exit code 0 -> 1`;
  expect(await differencesOf(earlier)).toEqual([]);
  expect(await differencesOf({ ...updated, arrivesAt: undefined })).toEqual([line]);
  const cluster = await createCluster(updated);
  expect(cluster.differences).toEqual([line, expect.stringContaining('pods/default/db: Ready -> ')]);
  expect((await createCluster(cluster.session())).differences).toEqual([]);
});

test('a command that no longer ends is named, but not one that a shorter replay cuts off', async () => {
  const session = recorded([DATABASE, typed('sleep 5; kubectl wait --for=condition=Ready pod/db --timeout=1h')], 1);
  expect((await differencesOf({ ...session, revision: CURRENT_REVISION }))[0]).toMatch(/0 -> still running$/);
  expect(await differencesOf({ ...session, playheadUs: session.commands[1]!.atUs + SECOND_US })).toEqual([]);
});

test("removing a command that hung doesn't count as a change in the simulation", async () => {
  const { session } = new HangPolicy().recover(earlier, { atUs: earlier.playheadUs, cause: [0] });
  expect(await differencesOf(session)).toEqual([]);
});

test("a read-only viewer isn't sent the command, which can contain a Secret", async () => {
  const host = await ServerHost.start(updated, 1, (error) => expect.fail(String(error)));
  onTestFinished(() => host.stop());
  const sent: string[] = [];
  const wire = { send: (message: unknown) => void sent.push(JSON.stringify(message)), close: () => undefined };
  for (const readOnly of [false, true]) new Viewer(host, undefined as never, wire as never, readOnly).close('');
  expect(sent.map((reset) => reset.includes(EXEC))).toEqual([true, false]);
});

test('the page saves the exit code of a typed line, and an updated copy names that line', async () => {
  const { store, until, close } = await openTab({ saved: memorySessions(recorded([DATABASE], 1)) }, createAppStore);
  onTestFinished(close);
  const { session, notices } = store;
  const notice = (wanted: string) => notices.getState().notices.findLast(({ key }) => key === wanted);
  void session.command(typed(EXEC));
  await until(() => codesOf(session.file)[1] !== undefined && notice('earlier-rules') !== undefined);
  await session.saveNow();
  expect(codesOf((await session.saved.peek(session.saved.present)) as SessionFile)).toEqual([0, 0]);
  expect(notice('astray')).toBeUndefined();

  notice('earlier-rules')!.action!.run();
  await until(() => notice('astray') !== undefined);
  await loadTexts('en');
  expect(divergenceText(notice('astray')!.divergence!)).toMatch(
    /^The first command that ended differently is “kubectl exec db -- true” at [\d:.]+\. Its exit code was 0 and is now 1\. pod\/db was/,
  );
});
