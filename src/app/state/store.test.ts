import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  CURRENT_REVISION,
  defaultTopology,
  type Frame,
  type HostMessage,
  type SessionFile,
  type TallyRecord,
  type ViewerMessage,
  type WireChange,
} from '../../protocol/index.ts';
import { freshSession, memorySessions, type HostListener, type SavedSessions } from './session/index.ts';
import { Store } from './store.ts';
import { deleteSlide } from './activities/delete-slide.ts';
import { replayed } from '../../../tests/harness/wait.ts';

/** A passive host. The test sends its messages. */
class FakeHost {
  readonly heard: ViewerMessage[] = [];
  readonly listener: HostListener;
  closed = false;
  private seq = 0;

  constructor(listener: HostListener) {
    this.listener = listener;
  }

  say(message: HostMessage): void {
    this.listener.message(message);
  }

  reset(atUs: number, branch = 1, keepsPast = false, log: SessionFile['commands'] = []): void {
    this.say({
      type: 'reset',
      branch,
      keepsPast,
      atUs,
      topology: defaultTopology,
      seed: '1',
      naming: 'asked',
      revision: CURRENT_REVISION,
      log,
    });
  }

  frame(nowUs: number, changes: readonly WireChange[] = [], branch = 1, tallies: readonly TallyRecord[] = []): void {
    const clock = { paused: false, mode: 'fixed', speed: 1 } as const;
    const frame: Frame = {
      type: 'frame',
      seq: ++this.seq,
      branch,
      nowUs,
      revision: nowUs,
      clock,
      changes,
      messages: [],
      fates: [],
      rates: [],
      marks: [],
      bookmarks: [],
      output: [],
      tallies,
      upcoming: [],
    };
    this.say(frame);
  }

  said<T extends ViewerMessage['type']>(type: T): Extract<ViewerMessage, { type: T }>[] {
    return this.heard.filter((message): message is Extract<ViewerMessage, { type: T }> => message.type === type);
  }
}

function open(saved: SavedSessions = memorySessions()) {
  const hosts: FakeHost[] = [];
  const frames: (() => void)[] = [];
  const store = new Store({
    saved,
    nextFrame: (callback) => void frames.push(callback),
    connect: (listener) => {
      const host = new FakeHost(listener);
      hosts.push(host);
      return { post: (message) => void host.heard.push(message), close: () => void (host.closed = true) };
    },
  });
  return { store, hosts, host: () => hosts.at(-1)!, frames };
}

const node = (name: string, atUs: number): WireChange => ({
  atUs,
  table: 'machines',
  key: name,
  after: { name, role: 'worker', zone: 'a', powered: true },
  span: 0,
});
const notices = (store: Store) => store.notices.getState().notices;
/** Lets promises settle; no real time passes. */
const settle = () => vi.advanceTimersByTimeAsync(0);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('a session', () => {
  test('starts afresh, plays when the world is there, and acknowledges a frame when it was shown', async () => {
    const { store, host, frames } = open();
    await store.open('');
    expect(host().said('start')[0]?.session).toEqual(freshSession('1'));
    host().reset(30_000_000);
    expect(
      host()
        .said('clock')
        .map(({ command }) => command.type),
    ).toEqual(['play']);
    host().frame(30_100_000, [node('node-1', 30_000_000)]);
    expect(store.world.machinesByRole.keys('worker')).toEqual(['node-1']);
    expect(host().said('ack')).toEqual([]);
    frames.splice(0).forEach((callback) => callback());
    expect(host().said('ack')).toEqual([{ type: 'ack', seq: 1 }]);
  });

  test('how users fared is known for the past, and forgotten from where another future begins', async () => {
    const { store, host } = open();
    await store.open('');
    host().reset(0);
    const example = { askedUs: 0, tookUs: 1, outcome: 'answered', span: 1, entered: 'node-1' } as const;
    const tally = (atUs: number): TallyRecord => ({
      atUs,
      service: 'default/shop',
      port: 80,
      answered: 12,
      failed: 0,
      example,
    });
    host().frame(20, [], 1, [tally(10), tally(20)]);
    host().frame(30, [], 1, [tally(30)]);
    const times = (): number[] => store.tallies.between(0, 100).map(({ atUs }) => atUs);
    expect(times()).toEqual([10, 20, 30]);
    host().reset(20, 2, true);
    expect(times()).toEqual([10, 20]);
    host().frame(40, [], 2, [tally(40)]);
    expect(times()).toEqual([10, 20, 40]);
  });

  test('etcd stands in the past where it stood then; scripts go on hearing of the present', async () => {
    const { store, host } = open();
    await store.open('');
    host().reset(0);
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', resourceVersion: '7' } };
    const after = { resource: 'configmaps', cells: {}, object };
    host().frame(900, [{ atUs: 100, table: 'objects', key: 'configmaps/default/a', after, span: 0 }]);
    const seen = [150, 0, 900].map((us) => (store.seek(us), store.playback.getState().revision));
    expect([...seen, store.playback.getState().nowRevision]).toEqual([7, 1, 900, 900]);
  });

  test('answers commands and questions by their ids', async () => {
    const { store, host } = open();
    await store.open('');
    host().reset(0);
    const first = store.act({ type: 'kubectl', line: 'get pods' });
    const second = store.session.ask({ about: 'hash' });
    await settle();
    const commandId = host().said('command').at(0)!.id;
    const askId = host().said('ask').at(0)!.id;
    host().say({ type: 'answer', id: askId, answer: { about: 'hash', traceHash: 'a', stateHash: 'b', nowUs: 0 } });
    host().say({ type: 'result', id: commandId, result: { exitCode: 1, stdout: '', stderr: 'no', problems: [] } });
    expect(await first).toMatchObject({ exitCode: 1, stderr: 'no' });
    expect(await second).toMatchObject({ stateHash: 'b' });
  });

  test('is saved as it goes and goes on where it stood', async () => {
    const saved = memorySessions();
    const one = open(saved);
    await one.store.open('');
    one.host().reset(30_000_000);
    one.host().say({ type: 'logged', entry: { atUs: 31_000_000, command: { type: 'kubectl', line: 'get pods' } } });
    one.host().frame(40_000_000);
    await vi.advanceTimersByTimeAsync(5_000);
    const two = open(saved);
    await two.store.open('');
    expect(two.host().said('start')[0]?.session).toMatchObject({
      playheadUs: 40_000_000,
      commands: [{ atUs: 31_000_000 }],
    });
    expect([notices(two.store), two.store.playback.getState().loading]).toEqual([[], 'restoring']);
    two.host().reset(40_000_000);
    two.host().frame(40_000_000);
    await settle();
    expect(notices(two.store).map(({ key }) => key)).toEqual(['restored']);
  });

  test('a corrupt saved session is said, kept for download, and replaced by a fresh one', async () => {
    const broken = { version: 1, seed: 5 };
    const { store, host } = open(memorySessions(broken));
    await store.open('');
    await settle();
    expect(host().said('start')[0]?.session).toEqual(freshSession('1'));
    expect(notices(store)).toMatchObject([
      {
        tone: 'error',
        key: 'saved-session-broken',
        params: { field: 'session.seed', code: 'text' },
        download: { content: JSON.stringify(broken) },
      },
    ]);
  });

  test('a damaged link is said, and the saved session is there instead', async () => {
    vi.useRealTimers();
    const { store, host } = open();
    await store.open('#s=garbage');
    await expect.poll(() => notices(store)).toMatchObject([{ key: 'link-cut', download: { content: '#s=garbage' } }]);
    expect(host().said('start')).toHaveLength(1);
  });

  test('a full disk is said once and the session lives on', async () => {
    const full: SavedSessions = Object.assign(memorySessions(), {
      save: () => Promise.reject(new Error('QuotaExceededError')),
    });
    const { store, host } = open(full);
    await store.open('');
    host().reset(0);
    for (let us = 1; us < 5; us++) {
      host().frame(us);
      await vi.advanceTimersByTimeAsync(3_000);
    }
    expect(notices(store).map(({ key }) => key)).toEqual(['not-saved']);
  });
});

describe('a crash', () => {
  const crash = (host: FakeHost, session: SessionFile) => host.say({ type: 'crashed', message: 'invariant', session });
  const session: SessionFile = {
    ...freshSession('1'),
    commands: [{ atUs: 31_000_000, command: { type: 'kubectl', line: 'x' } }],
    playheadUs: 35_000_000,
  };

  test('is followed by a replay; the same crash again by one without the last command; then by a fresh start', async () => {
    const { store, hosts, host } = open();
    await store.open('');
    crash(host(), session);
    expect(hosts[0]!.closed).toBe(true);
    expect(host().said('start')[0]?.session).toEqual(session);
    crash(host(), session);
    expect(host().said('start')[0]?.session).toMatchObject({ commands: [], playheadUs: 31_000_000 });
    crash(host(), session);
    expect(host().said('start')[0]?.session).toEqual(freshSession('1'));
    expect(notices(store).map(({ key }) => key)).toEqual([
      'crashed.replayed',
      'crashed.last-command-dropped',
      'crashed.started-fresh',
    ]);
  });

  test('of a worker that cannot begin is not tried for ever', async () => {
    const { store, hosts } = open();
    await store.open('');
    for (let round = 0; round < 20; round++) hosts.at(-1)!.listener.failed('cannot load');
    expect(hosts.length).toBeLessThan(8);
  });

  test('rejects what was waited for', async () => {
    const { store, host } = open();
    await store.open('');
    host().reset(0);
    const waiting = store.session.command({ type: 'kubectl', line: 'x' });
    const rejected = expect(waiting).rejects.toThrow('was restarted');
    crash(host(), session);
    await rejected;
  });
});

describe('looking back', () => {
  async function threeMoments() {
    const opened = open();
    await opened.store.open('');
    opened.host().reset(0);
    opened.host().frame(10, [node('node-1', 10)]);
    opened.host().frame(20, [node('node-2', 20)]);
    opened.host().frame(30, [node('node-3', 30)]);
    return opened;
  }
  const names = (store: Store) => store.world.machinesByRole.keys('worker');

  test('shows that instant, and time stands still meanwhile', async () => {
    const { store, host } = await threeMoments();
    store.seek(20);
    expect(names(store)).toEqual(['node-1', 'node-2']);
    expect(host().said('clock').at(-1)?.command).toEqual({ type: 'pause' });
    host().frame(40, [node('node-4', 40)]);
    expect(names(store)).toEqual(['node-1', 'node-2']);
    store.seek(1_000);
    expect(names(store)).toEqual(['node-1', 'node-2', 'node-3', 'node-4']);
    expect(store.playback.getState().playheadUs).toBeNull();
    expect(host().said('clock').at(-1)?.command).toEqual({ type: 'play' });
  });

  test('acting there forks: the past stays, the old future becomes a ghost, frames of it are ignored', async () => {
    const { store, host } = await threeMoments();
    store.seek(20);
    const acted = store.act({ type: 'fault', fault: 'power-off', target: 'node-1' });
    await settle();
    expect(host().said('branch')).toEqual([{ type: 'branch', atUs: 20 }]);
    expect(host().said('command')).toEqual([]);
    host().reset(20, 2, true);
    host().frame(20, [], 2);
    await settle();
    expect(host().said('clock').at(-1)?.command).toEqual({ type: 'play' });
    const [command] = host().said('command');
    host().say({ type: 'result', id: command!.id, result: { exitCode: 0, stdout: '', stderr: '', problems: [] } });
    expect((await acted).exitCode).toBe(0);
    host().frame(50, [node('node-old', 50)], 1);
    host().frame(60, [node('node-new', 60)], 2);
    expect(names(store)).toEqual(['node-1', 'node-2', 'node-new']);
    const [ghost] = store.playback.getState().ghosts;
    expect(ghost).toMatchObject({ fromUs: 20, toUs: 30, commands: [] });
  });
});

describe('undo and redo', () => {
  const blue = { atUs: 20, command: { type: 'kubectl', line: 'create namespace blue' } } as const;
  async function withOneCommand() {
    const opened = open();
    await opened.store.open('');
    opened.host().reset(10);
    opened.host().say({ type: 'logged', entry: blue });
    opened.host().frame(40, [node('node-blue', 30)]);
    return opened;
  }
  const names = (store: Store) => store.world.machinesByRole.keys('worker');

  test("a new branch doesn't keep the old one's revision, which it may reach with other objects", async () => {
    const { store, host } = await withOneCommand();
    store.playback.setState({ revision: 7, nowRevision: 7 });
    host().reset(19, 2, true);
    expect(store.playback.getState()).toMatchObject({ branch: 2, revision: 1, nowRevision: 1 });
  });

  test('undo is a fork one step back that leaves the last command away; redo goes back to the future in which it was done', async () => {
    const { store, host } = await withOneCommand();
    const undone = replayed(store.branches.undo());
    await settle();
    expect(host().said('branch').at(-1)).toEqual({ type: 'branch', atUs: 19, future: { commands: [], toUs: 20 } });
    host().reset(19, 2, true);
    host().frame(20, [], 2);
    await undone;
    expect(names(store)).toEqual([]);
    expect(store.playback.getState()).toMatchObject({
      done: 0,
      undone: [1],
      ghosts: [{ id: 1, fromUs: 19, toUs: 40, commands: [blue] }],
    });
    expect(store.session.file.futures).toEqual([{ toUs: 40, commands: [blue] }]);
    const redone = replayed(store.branches.redo());
    await settle();
    expect(host().said('branch').at(-1)).toEqual({ type: 'branch', atUs: 19, future: { commands: [blue], toUs: 40 } });
    host().reset(19, 3, true, [blue]);
    host().frame(40, [], 3);
    await redone;
    // The other branch has no commands, so it isn't kept.
    expect(store.playback.getState()).toMatchObject({ done: 1, undone: [], ghosts: [] });
  });

  test("undo forgets a command's failure, also if its result arrived before the page reached its time", async () => {
    const { store, host } = await withOneCommand();
    store.type('kubectl apply -f nope.yaml\n');
    await settle();
    const { id, command } = host().said('command').at(-1)!;
    host().say({ type: 'logged', entry: { atUs: 50, command } });
    host().say({ type: 'result', id, result: { stdout: '', stderr: 'error', exitCode: 1, problems: [] } });
    await settle();
    host().frame(60);
    const { failedUs } = store.transcript.getState();
    const undone = replayed(store.branches.undo());
    await settle();
    host().reset(49, 2, true, [blue]);
    host().frame(50, [], 2);
    await undone;
    expect([failedUs, store.transcript.getState().failedUs]).toEqual([50, -1]);
  });

  test('with nothing done there is nothing to undo', async () => {
    const { store, host } = open();
    await store.open('');
    host().reset(10);
    host().frame(10);
    await replayed(store.branches.undo());
    expect(host().said('branch')).toEqual([]);
    expect(notices(store).map(({ key }) => key)).toEqual(['nothing-to-undo']);
  });

  test('bookmarks and futures come back with the session', async () => {
    const saved = memorySessions();
    const one = open(saved);
    await one.store.open('');
    one.host().reset(10);
    one.store.deck.add({ atUs: 7, name: 'before the storm' });
    one.store.deck.add({ atUs: 9, name: 'later' });
    deleteSlide(one.store, 1);
    one.host().say({ type: 'logged', entry: blue });
    one.host().frame(40);
    const undone = replayed(one.store.branches.undo());
    await settle();
    one.host().reset(19, 2, true);
    one.host().frame(20, [], 2);
    await undone;
    await vi.advanceTimersByTimeAsync(5_000);
    const two = open(saved);
    await two.store.open('');
    two.host().reset(20);
    expect(two.store.playback.getState()).toMatchObject({
      ownBookmarks: [{ atUs: 7, name: 'before the storm' }],
      ghosts: [{ commands: [blue] }],
    });
  });
});

test('skipping a wait runs to just before what is waited for, says what was skipped, and goes on', async () => {
  const { store, host } = open();
  await store.open('');
  host().reset(10);
  host().frame(20);
  store.playback.setState({ upcoming: [[300_000_000, 'eviction', 'pods/default/web']] });
  store.skip();
  expect(host().said('clock').at(-1)?.command).toEqual({ type: 'advance', toUs: 299_999_999 });
  host().frame(100_000_000);
  expect(notices(store)).toEqual([]);
  host().frame(299_999_999);
  expect(notices(store)).toMatchObject([{ key: 'skipped.eviction', params: { name: 'web', span: 299_999_979 } }]);
  expect(host().said('clock').at(-1)?.command).toEqual({ type: 'play' });
});

test('pressing "Skip the wait" again, on the way or just after it, leaves the clock running', async () => {
  const { store, host } = open();
  await store.open('');
  host().reset(10);
  host().frame(20);
  const wait = [300_000_000, 'eviction', 'pods/default/web'] as const;
  const skipWhilePaused = (): void => {
    store.playback.setState(({ clock }) => ({ clock: { ...clock, paused: true } }));
    store.skip(wait);
  };
  store.skip(wait);
  host().frame(100_000_000);
  skipWhilePaused();
  host().frame(299_999_999);
  skipWhilePaused();
  expect(host().said('clock').at(-1)?.command).toEqual({ type: 'play' });
});
