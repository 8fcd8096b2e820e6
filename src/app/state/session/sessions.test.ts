import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import {
  freshSession,
  type HostMessage,
  type SessionFile,
  type ViewerMessage,
  workers,
} from '../../../protocol/index.ts';
import { CURRENT_REVISION } from '../../../protocol/sessions/revision.ts';
import { memorySessions } from './session-storage.ts';
import type { HostListener } from './host-port.ts';
import { Session } from './session.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const other = freshSession('2', workers({ count: 5, name: 'Five' }));
const done: SessionFile['commands'] = [{ atUs: 1, command: { type: 'kubectl', line: 'get pods' } }];

async function opened() {
  const hosts: { listener: HostListener; heard: ViewerMessage[]; closed: boolean }[] = [];
  const told: string[] = [];
  const saved = memorySessions();
  const session = new Session({
    saved,
    nextFrame: (callback) => callback(),
    connect: (listener) => {
      const host = { listener, heard: [] as ViewerMessage[], closed: false };
      hosts.push(host);
      return { post: (message) => void host.heard.push(message), close: () => void (host.closed = true) };
    },
  });
  session.follow({
    replaced: () => void told.push('replaced'),
    reset: ({ topology }) => void told.push(topology.name),
    frame: () => undefined,
    logged: () => undefined,
    progress: ({ done }) => void told.push(done ? 'ready' : 'working'),
    notice: ({ about }) => void told.push(about),
  });
  await session.open('');
  const ready = (index: number, { seed, topology }: SessionFile = freshSession('1'), log = done): void =>
    hosts[index]!.listener.message({
      type: 'reset',
      naming: 'asked',
      revision: CURRENT_REVISION,
      branch: 1,
      keepsPast: false,
      atUs: 5,
      topology,
      seed,
      log,
    } satisfies HostMessage);
  const plays = (index: number, paused = false): void =>
    hosts[index]!.listener.message({
      type: 'frame',
      seq: 1,
      branch: 1,
      nowUs: 6,
      revision: 1,
      clock: { paused, mode: 'auto', speed: 1 },
      changes: [],
      messages: [],
      fates: [],
      rates: [],
      marks: [],
      bookmarks: [],
      output: [],
      upcoming: [],
    });
  const clock = (index: number) =>
    hosts[index]!.heard.flatMap((message) => (message.type === 'clock' ? [message.command.type] : []));
  return { session, hosts, told, saved, ready, plays, clock };
}

test('another cluster takes the place of the present one when it is ready, not before', async () => {
  const { session, hosts, told, ready, plays, clock } = await opened();
  ready(0);
  plays(0);
  session.start(other);
  expect([hosts.length, hosts[0]!.closed, clock(0).at(-1)]).toEqual([2, false, 'pause']);
  hosts[1]!.listener.message({ type: 'progress', what: 'start', fraction: 0.5, done: false });
  expect(session.file.seed).toBe('1');
  ready(1, other, []);
  expect([hosts[0]!.closed, session.file.seed, clock(1)]).toEqual([true, '2', ['play']]);
  expect(told).toEqual(['Three workers', 'working', 'working', 'kept', 'replaced', 'Five']);
});

test('cancelled, or broken on its way, it leaves the present one as it was', async () => {
  const { session, hosts, told, ready, plays, clock } = await opened();
  ready(0);
  plays(0);
  session.start(other);
  session.cancel();
  expect([hosts[1]!.closed, hosts[0]!.closed, clock(0)]).toEqual([true, false, ['play', 'pause', 'play']]);
  plays(0, true);
  session.start(other);
  hosts[2]!.listener.failed('out of memory');
  expect([hosts[0]!.closed, clock(0).at(-1), told.at(-1)]).toEqual([false, 'pause', 'not-started']);
});

test('cancelled when there is nothing to go back to, a fresh one begins', async () => {
  const { session, hosts } = await opened();
  session.cancel();
  expect([hosts[0]!.closed, hosts[1]!.heard]).toEqual([true, [{ type: 'start', session: freshSession('1') }]]);
});

test('sessions stay in a list, with their names; one in which nothing happened does not', async () => {
  const { session, hosts, ready, saved } = await opened();
  ready(0);
  await vi.advanceTimersByTimeAsync(3_000);
  const [first] = await saved.list();
  await saved.rename(first!.id, 'Monday');
  session.start(other);
  ready(1, other, []);
  await vi.advanceTimersByTimeAsync(3_000);
  expect((await saved.list()).map(({ name, nodes, commands }) => [name, nodes, commands])).toEqual([
    ['Five', 5, 0],
    ['Monday', 3, 1],
  ]);

  expect(await session.startSaved(first!.id)).toBe(true);
  expect(hosts[2]!.heard[0]).toMatchObject({ type: 'start', session: { seed: '1', commands: done } });
  ready(2);
  await vi.advanceTimersByTimeAsync(3_000);
  expect((await saved.list()).map(({ name, id }) => [name, id])).toEqual([['Monday', first!.id]]);
  await saved.remove(first!.id);
  expect(await saved.list()).toEqual([]);
});

test('what is said before there is a world is said to the first one, after it was set going', async () => {
  const { session, hosts, ready } = await opened();
  const result = session.command({ type: 'kubectl', line: 'get pods' });
  const answer = session.ask({ about: 'hash' });
  session.clock({ type: 'pause' });
  const before = hosts[0]!.heard.length;
  ready(0);
  const heard = hosts[0]!.heard.slice(before);
  expect(heard.map((message) => (message.type === 'clock' ? message.command.type : message.type))).toEqual([
    'play',
    'command',
    'ask',
    'pause',
  ]);
  for (const message of heard) {
    if (message.type === 'command')
      hosts[0]!.listener.message({
        type: 'result',
        id: message.id,
        result: { exitCode: 0, stdout: 'web', stderr: '', problems: [] },
      });
    if (message.type === 'ask')
      hosts[0]!.listener.message({
        type: 'answer',
        id: message.id,
        answer: { about: 'hash', stateHash: 'abc', traceHash: 'def', nowUs: 0 },
      });
  }
  expect([(await result).stdout, (await answer).stateHash]).toEqual(['web', 'abc']);
});

test('a link opened in a page that has a session takes a place of its own', async () => {
  vi.useRealTimers();
  const { encodeShareLink } = await import('../../../../tests/harness/share-link.ts');
  const { session, saved, ready } = await opened();
  ready(0);
  await session.saveNow();
  await session.open(encodeShareLink(other));
  expect((await saved.list()).map(({ name, commands }) => [name, commands])).toEqual([
    ['Five', 0],
    ['Three workers', 1],
  ]);
});

test('a command is saved when it is given, before the host has carried it out, and once when it has', async () => {
  const { session, hosts, saved, ready, plays } = await opened();
  ready(0);
  plays(0);
  const command = { type: 'kubectl', line: 'create namespace kept' } as const;
  void session.command(command).catch(() => undefined);
  await vi.advanceTimersByTimeAsync(0);
  expect(await saved.load()).toMatchObject({ commands: [...done, { atUs: 6, command }], playheadUs: 6 });
  hosts[0]!.listener.message({ type: 'logged', entry: { atUs: 9, command } });
  await vi.advanceTimersByTimeAsync(0);
  // The playhead must reach the last command, or a replay would end before it.
  expect(await saved.load()).toMatchObject({ commands: [...done, { atUs: 9, command }], playheadUs: 9 });
});

test('what a host was told before it ended without a word is in the log that the next one replays', async () => {
  const { session, hosts, ready } = await opened();
  ready(0);
  const command = { type: 'kubectl', line: 'create namespace kept' } as const;
  const answer = session.command(command);
  hosts[0]!.listener.failed('it ended');
  await expect(answer).rejects.toThrow('was restarted');
  expect(hosts[1]!.heard).toMatchObject([{ type: 'start', session: { commands: [...done, { atUs: 5, command }] } }]);
});
