import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  defaultTopology,
  type Frame,
  type HostMessage,
  type SessionFile,
  type ViewerMessage,
} from '../../protocol/index.ts';
import { CURRENT_REVISION } from '../../protocol/sessions/revision.ts';
import { kubectlModule } from '../../simulation/cluster/kubectl/lazy.ts';
import { schemaAnswersModule } from '../../simulation/cluster/queries/lazy.ts';
import { terminalsModule } from '../../simulation/cluster/terminal/lazy.ts';
import type { LazyModule } from '../../simulation/cluster/required-modules.ts';
import { WorkerHost } from './worker-host.ts';

const session: SessionFile = {
  version: 1,
  naming: 'asked',
  revision: CURRENT_REVISION,
  seed: 'one',
  topology: defaultTopology,
  commands: [],
  playheadUs: 30_000_000,
};

/** A host whose real-time clock the test controls. */
class Bench {
  readonly posted: HostMessage[] = [];
  /** The requested delay before the next turn, in ms. */
  delayMs = 0;
  private nowMs = 0;
  private callback: () => void = () => {};
  readonly workerHost: WorkerHost;

  constructor() {
    this.workerHost = new WorkerHost({
      post: (message) => this.posted.push(message),
      heartbeat: (heartbeat) => this.posted.push(heartbeat),
      nowMs: () => this.nowMs,
      later: (callback, delayMs) => void ([this.callback, this.delayMs] = [callback, delayMs]),
    });
  }

  say(message: ViewerMessage): void {
    this.workerHost.receive(message);
  }

  /** Lets real time pass, tick by tick, acknowledging every frame. */
  pass(ms: number, acknowledge = true): void {
    for (let left = ms; left > 0; left -= 8) {
      this.nowMs += 8;
      this.callback();
      const last = this.frames.at(-1);
      if (last && acknowledge) this.say({ type: 'ack', seq: last.seq });
    }
  }

  get frames(): Frame[] {
    return this.posted.filter((message) => message.type === 'frame');
  }

  last<T extends HostMessage['type']>(type: T): Extract<HostMessage, { type: T }> {
    return this.posted.findLast((message) => message.type === type) as Extract<HostMessage, { type: T }>;
  }
}

function started(): Bench {
  const bench = new Bench();
  bench.say({ type: 'start', session });
  for (let i = 0; i < 2_000 && bench.frames.length === 0; i++) bench.pass(8);
  return bench;
}

describe('conductor', () => {
  it('takes its next turn when the viewer has shown the last, and goes on without one who shows nothing', () => {
    const bench = started();
    bench.say({ type: 'clock', command: { type: 'speed', speed: 1 } });
    bench.say({ type: 'clock', command: { type: 'play' } });
    bench.pass(8, false);
    const { seq, nowUs } = bench.frames.at(-1)!;
    expect(bench.delayMs).toBeGreaterThan(17);
    bench.pass(800, false);
    bench.say({ type: 'ack', seq });
    expect(bench.delayMs).toBe(0);
    bench.pass(8, false);
    expect(bench.frames.at(-1)).toMatchObject({ seq: seq + 1, nowUs: nowUs + 808_000 });
  });

  it("ignores the acknowledgment of a frame that it hasn't sent", () => {
    const bench = started();
    bench.say({ type: 'ack', seq: 500 });
    bench.say({ type: 'clock', command: { type: 'play' } });
    bench.pass(80, false);
    expect(bench.frames.length).toBe(2);
  });

  it('runs a new session to its playhead and sends the whole world once', () => {
    const bench = started();
    expect(bench.last('reset')).toMatchObject({ branch: 1, keepsPast: false, atUs: 30_000_000 });
    const [first] = bench.frames;
    expect(first.nowUs).toBe(30_000_000);
    expect(
      first.changes.filter(({ table, key }) => table === 'objects' && key.startsWith('nodes/')).length,
    ).toBeGreaterThan(3);
    bench.pass(100);
    expect(bench.frames.length).toBe(1);
  });

  it('tells what was to be run when a first run breaks', () => {
    const bench = new Bench();
    const broken: SessionFile = { ...session, commands: [{ atUs: 1_000_000, command: null as never }] };
    bench.say({ type: 'start', session: broken });
    for (let i = 0; i < 2_000 && !bench.last('crashed'); i++) bench.pass(8);
    expect(bench.last('crashed').session).toEqual(broken);
  });

  it('sends no second frame before the first was acknowledged, and only what changed', () => {
    const bench = started();
    bench.say({ type: 'clock', command: { type: 'speed', speed: 100 } });
    bench.say({ type: 'clock', command: { type: 'play' } });
    bench.pass(8);
    const count = bench.frames.length;
    bench.pass(200, false);
    expect(bench.frames.length).toBe(count + 1);
    expect(bench.frames.at(-1)!.changes.length).toBeLessThan(bench.frames[0].changes.length / 2);
  });

  it('answers a command, writes it into the log, and forks to before it', () => {
    const bench = started();
    bench.say({ type: 'command', id: 7, command: { type: 'kubectl', line: 'create namespace blue' } });
    bench.say({ type: 'clock', command: { type: 'advance', toUs: 40_000_000 } });
    bench.pass(400);
    expect(bench.last('result')).toMatchObject({ id: 7, result: { exitCode: 0, stdout: 'namespace/blue created\n' } });
    expect(bench.last('logged').entry).toMatchObject({ atUs: 30_000_000 });
    bench.say({ type: 'branch', atUs: 29_000_000 });
    bench.pass(8_000);
    expect(bench.last('reset')).toMatchObject({ branch: 2, keepsPast: true, atUs: 29_000_000, log: [] });
  });

  it('goes on in a future that was left, and tells of it only what came after the common past', () => {
    const bench = started();
    const commands = [{ atUs: 31_000_000, command: { type: 'kubectl', line: 'create namespace blue' } }] as const;
    bench.say({ type: 'branch', atUs: 30_999_999, future: { commands, toUs: 40_000_000 } });
    for (let i = 0; i < 2_000 && bench.last('reset').branch === 1; i++) bench.pass(8);
    expect(bench.last('reset')).toMatchObject({ branch: 2, keepsPast: true, atUs: 30_999_999, log: commands });
    // The reset and the frame are sent together, so a query after the reset sees the run's current time.
    const frame = bench.frames.at(-1)!;
    expect(frame.nowUs).toBe(40_000_000);
    expect(frame.changes.some(({ key }) => key === 'namespaces/blue')).toBe(true);
    expect(frame.changes.every(({ atUs }) => atUs > 30_999_999)).toBe(true);
  });

  it('tells all anew to who has forgotten the instant that is gone back to', () => {
    const bench = started();
    const told = bench.frames.length;
    bench.say({ type: 'clock', command: { type: 'play' } });
    bench.say({ type: 'branch', atUs: 20_000_000, resend: true });
    for (let i = 0; i < 2_000 && bench.last('reset').branch === 1; i++) bench.pass(8);
    bench.pass(16);
    expect(bench.last('reset')).toMatchObject({ branch: 2, keepsPast: false, atUs: 20_000_000 });
    const frame = bench.frames.slice(told).find(({ branch }) => branch === 2)!;
    expect(frame.changes[0]!.atUs).toBe(0);
    expect(frame.clock.paused).toBe(false);
  });

  it('streams what a terminal shows in frames, answers when the shell reads on, and does the same in a replay', () => {
    const bench = started();
    const shown = (): string => bench.frames.flatMap(({ output }) => output.map(({ text }) => text)).join('');
    bench.say({
      type: 'command',
      id: 8,
      command: { type: 'terminal', terminal: 'one', input: 'kubectl get namespaces -w\n' },
    });
    bench.say({ type: 'clock', command: { type: 'advance', toUs: 40_000_000 } });
    bench.pass(400);
    expect(shown()).toMatch(/^kubectl get namespaces -w\nNAME +STATUS +AGE\ndefault /);
    expect(bench.last('result')).toBeUndefined();
    bench.say({ type: 'command', id: 9, command: { type: 'terminal', terminal: 'one', input: '\u0003' } });
    bench.pass(16);
    expect(bench.last('result')).toMatchObject({ id: 9, result: { exitCode: 130 } });
    const before = shown();
    expect(before).toMatch(/\^C\n~ \$ $/);
    bench.say({ type: 'ask', id: 10, question: { about: 'session' } });
    const answer = bench.last('answer').answer as { readonly session: SessionFile };
    const again = new Bench();
    again.say({ type: 'start', session: answer.session });
    for (let i = 0; i < 4_000 && again.frames.length === 0; i++) again.pass(8);
    expect(again.frames.flatMap(({ output }) => output.map(({ text }) => text)).join('')).toBe(before);
  });

  it('steps to the next thing said, and to the next that is no heartbeat', () => {
    const bench = started();
    const before = bench.frames.at(-1)!.nowUs;
    bench.say({ type: 'clock', command: { type: 'step' } });
    bench.pass(16);
    const after = bench.frames.at(-1)!;
    expect(after.nowUs).toBeGreaterThan(before);
    expect(after.messages.length + after.marks.length).toBeGreaterThan(0);
    expect(after.clock.paused).toBe(true);
  });

  it('gives equal hashes for equal logs', () => {
    const hashes = [0, 1].map(() => {
      const bench = started();
      bench.say({ type: 'command', id: 1, command: { type: 'fault', fault: 'power-off', target: 'node-1' } });
      bench.say({ type: 'clock', command: { type: 'advance', toUs: 60_000_000 } });
      bench.pass(800);
      bench.say({ type: 'ask', id: 2, question: { about: 'hash' } });
      return bench.last('answer').answer;
    });
    expect(hashes[0]).toEqual(hashes[1]);
    expect(hashes[0]).toMatchObject({ nowUs: 60_000_000 });
  });

  it('gives up what it begins when it is told to, and goes on with what it had', () => {
    const bench = started();
    bench.say({ type: 'clock', command: { type: 'play' } });
    bench.say({ type: 'start', session: { ...session, topology: { ...defaultTopology, running: [] } } });
    bench.say({ type: 'cancel' });
    bench.pass(200);
    expect(bench.last('progress')).toMatchObject({ fraction: 1, done: true });
    expect(bench.posted.filter(({ type }) => type === 'reset')).toHaveLength(1);
    expect(bench.frames.at(-1)!.nowUs).toBeGreaterThan(30_000_000);
  });
});

/** Unloads a module for one test, which decides how each download of it ends. */
function unload(module: LazyModule): { arrive(): Promise<void>; fail(): Promise<void> } {
  const { value } = module;
  let download: { resolve(value: unknown): void; reject(error: Error): void };
  module.provide(undefined);
  vi.spyOn(module, 'download').mockImplementation(
    () => new Promise((resolve, reject) => void (download = { resolve, reject })),
  );
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => {
    module.provide(value);
    vi.restoreAllMocks();
  });
  const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));
  return {
    arrive: () => (download.resolve(value), settled()),
    fail: () => (download.reject(new Error('offline')), settled()),
  };
}

describe('lazy modules', () => {
  const createNamespace = { type: 'kubectl', line: 'create namespace blue' } as const;
  const powerOff = { type: 'fault', fault: 'power-off', target: 'node-1' } as const;

  function giveCommands(bench: Bench): void {
    bench.say({ type: 'command', id: 1, command: createNamespace });
    bench.say({ type: 'command', id: 2, command: powerOff });
    bench.say({ type: 'clock', command: { type: 'advance', toUs: 40_000_000 } });
  }

  function finalHash(bench: Bench): unknown {
    bench.pass(400);
    bench.say({ type: 'ask', id: 3, question: { about: 'hash' } });
    return bench.last('answer').answer;
  }

  it('holds the clock and later commands during a download, and reaches the same state', async () => {
    const preloaded = started();
    giveCommands(preloaded);
    const expected = finalHash(preloaded);

    const kubectl = unload(kubectlModule);
    const bench = started();
    giveCommands(bench);
    bench.pass(400);
    expect(bench.frames.at(-1)!.nowUs).toBe(30_000_000);
    expect(bench.last('logged').entry.command).toEqual(createNamespace);
    await kubectl.arrive();
    expect(finalHash(bench)).toEqual(expected);
  });

  it('keeps sending heartbeats during a slow download, and reports it once', () => {
    unload(kubectlModule);
    const bench = started();
    giveCommands(bench);
    bench.pass(1_000);
    expect(bench.last('download')).toBeUndefined();
    bench.pass(20_000);
    const { count } = bench.last('heartbeat');
    bench.pass(800);
    expect(bench.last('heartbeat').count).toBeGreaterThan(count);
    expect(bench.posted.filter(({ type }) => type === 'download')).toEqual([{ type: 'download', state: 'slow' }]);
  });

  it('reports a failed download, and tries again on the next command', async () => {
    const terminals = unload(terminalsModule);
    const bench = started();
    bench.say({ type: 'command', id: 1, command: { type: 'terminal', terminal: 'one', input: 'echo hi\n' } });
    await terminals.fail();
    expect(bench.last('download')).toEqual({ type: 'download', state: 'failed' });
    bench.say({ type: 'command', id: 2, command: powerOff });
    await terminals.arrive();
    bench.pass(16);
    expect(bench.posted.filter((message) => message.type === 'result')).toMatchObject([
      { id: 1, result: { stdout: 'hi\n' } },
      { id: 2, result: { exitCode: 0 } },
    ]);
  });

  it('lets the clock run while a question waits for its module', async () => {
    const schemas = unload(schemaAnswersModule);
    const bench = started();
    bench.say({ type: 'ask', id: 1, question: { about: 'kinds' } });
    bench.say({ type: 'clock', command: { type: 'advance', toUs: 40_000_000 } });
    bench.pass(400);
    expect(bench.frames.at(-1)!.nowUs).toBe(40_000_000);
    await schemas.arrive();
    expect(bench.last('answer')).toMatchObject({ id: 1, answer: { about: 'kinds' } });
  });
});

it('takes few turns while nothing moves, and the next one soon after a message', () => {
  const bench = new Bench();
  bench.say({ type: 'start', session });
  bench.pass(200);
  expect(bench.delayMs).toBe(200);
  bench.say({ type: 'clock', command: { type: 'play' } });
  expect(bench.delayMs).toBe(8);
  bench.pass(200);
  expect(bench.delayMs).toBeLessThan(16);
  bench.say({ type: 'draws', trips: true, messages: false });
  bench.pass(200);
  expect(bench.delayMs).toBe(66);
  bench.say({ type: 'command', id: 1, command: { type: 'fault', fault: 'power-off', target: 'node-1' } });
  bench.pass(200);
  expect(bench.delayMs).toBeLessThan(16);
});

it('starts a session as a new host would, after it has forgotten another', () => {
  const [used, fresh] = [started(), started()];
  used.say({ type: 'command', id: 1, command: { type: 'fault', fault: 'power-off', target: 'node-1' } });
  used.say({ type: 'clock', command: { type: 'advance', toUs: 90_000_000 } });
  expect(used.delayMs).toBe(0);
  used.pass(200);
  used.workerHost.forget();
  used.say({ type: 'start', session });
  used.pass(200);
  expect(used.last('reset')).toEqual(fresh.last('reset'));
  expect(structuredClone(used.frames.at(-1))).toEqual(structuredClone({ ...fresh.frames[0], seq: used.frames.length }));
});
