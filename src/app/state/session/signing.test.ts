import { expect, test } from 'vitest';
import {
  freshSession,
  thisEngine,
  type HostMessage,
  type SessionFile,
  type ViewerMessage,
} from '../../../protocol/index.ts';
import { memorySessions } from './session-storage.ts';
import type { HostListener } from './host-port.ts';
import type { SessionNotice } from './listener.ts';
import { Session } from './session.ts';

const done: SessionFile = {
  ...freshSession(),
  commands: [{ atUs: 31_000_000, command: { type: 'kubectl', line: 'get pods' } }],
  playheadUs: 40_000_000,
};

async function opened(found?: unknown, nextFrame = (callback: () => void) => callback()) {
  const heard: ViewerMessage[] = [];
  const told: SessionNotice[] = [];
  const hosts: HostListener[] = [];
  const session = new Session({
    saved: memorySessions(found),
    nextFrame,
    connect: (listener) => {
      hosts.push(listener);
      return { post: (message) => void heard.push(message), close: () => undefined };
    },
  });
  session.follow({
    replaced: () => undefined,
    reset: () => undefined,
    frame: () => undefined,
    logged: () => undefined,
    progress: () => undefined,
    notice: (notice) => void told.push(notice),
  });
  await session.open('');
  const say = (message: HostMessage): void => hosts.at(-1)!.message(message);
  const ready = (more: { readonly astrayUs?: number } = {}): void => {
    const { seed, naming, revision, topology, commands: log, playheadUs: atUs } = done;
    say({ type: 'reset', branch: 1, keepsPast: false, atUs, topology, seed, naming, revision, log, ...more });
  };
  const frames = (count: number): void => {
    const nothing = {
      changes: [],
      messages: [],
      fates: [],
      rates: [],
      marks: [],
      bookmarks: [],
      output: [],
      upcoming: [],
    };
    const clock = { paused: false, mode: 'auto', speed: 1 } as const;
    for (let seq = 1; seq <= count; seq++)
      say({ type: 'frame', seq, branch: 1, nowUs: done.playheadUs + seq, revision: 1, clock, ...nothing });
  };
  /** Answers the latest query, which must be an `arrival` query. */
  const arrives = async (atUs: number): Promise<void> => {
    const asked = heard.filter((message) => message.type === 'ask').at(-1)!;
    expect(asked.question).toEqual({ about: 'arrival' });
    say({ type: 'answer', id: asked.id, answer: { about: 'arrival', arrivesAt: { atUs, stateHash: 'abc' } } });
    await Promise.resolve();
  };
  return { session, heard, told, ready, frames, arrives };
}

test('a session that is taken along says who made it and what it came to', async () => {
  const { session, ready, arrives } = await opened();
  ready();
  const signed = session.signed();
  await arrives(40_000_005);
  // The playhead moves past the recorded state, or a replay would never check it.
  expect(await signed).toEqual({
    ...done,
    playheadUs: 40_000_006,
    engine: thisEngine,
    arrivesAt: { atUs: 40_000_005, stateHash: 'abc' },
  });
});

test('one that saves itself is signed as it goes', async () => {
  const { session, heard, ready, frames, arrives } = await opened();
  ready();
  expect(heard.filter(({ type }) => type === 'ask')).toEqual([]);
  frames(300);
  await arrives(40_000_100);
  expect(session.file.arrivesAt).toEqual({ atUs: 40_000_100, stateHash: 'abc' });
});

test('one that arrives elsewhere is told, with its maker, and once', async () => {
  const engine = { name: 'kubeglass', version: '0.0.9' };
  const { session, told, ready } = await opened({ ...done, engine, arrivesAt: { atUs: 39_000_000, stateHash: 'abc' } });
  ready({ astrayUs: 39_000_000 });
  expect(told).toContainEqual({ about: 'astray', atUs: 39_000_000, engine });
  // From here on, the session is attributed to this engine.
  expect(session.file).toEqual({ ...done, engine: thisEngine });
});

test('fields that are unknown are told, and the session is there', async () => {
  const { session, told } = await opened({ ...done, mood: 'calm' });
  expect(told[0]).toEqual({ about: 'unknown-fields', fields: ['session.mood'] });
  expect(session.file).toEqual(done);
});

test('one that a newer Kubeglass made keeps its place', async () => {
  const newer = { ...done, version: 2 };
  const { session, told } = await opened(newer);
  expect(told).toMatchObject([{ about: 'saved-session-broken', refusal: { code: 'newer' } }]);
  await session.saveNow();
  expect((await session.saved.read('current')).session).toEqual(newer);
});

test("an old worker's frame isn't acknowledged to the new worker", async () => {
  const waiting: (() => void)[] = [];
  const { session, heard, ready, frames } = await opened(undefined, (callback) => void waiting.push(callback));
  ready();
  frames(3);
  session.start(done);
  ready();
  frames(1);
  for (const acknowledge of waiting) acknowledge();
  expect(heard.filter(({ type }) => type === 'ack')).toEqual([{ type: 'ack', seq: 1 }]);
});
