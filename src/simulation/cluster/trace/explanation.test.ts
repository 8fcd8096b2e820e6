import { beforeAll, describe, expect, it } from 'vitest';
import { type SessionFile, workers } from '../../../protocol/index.ts';
import { CURRENT_REVISION } from '../../../protocol/sessions/revision.ts';
import { isMessage } from '../../engine/index.ts';
import { RunningSession } from '../running-session.ts';
import type { TraceEvent } from './chrome-trace.ts';
import { explain } from './explanation.ts';
import { spansBetween, traceBetween } from './spans.ts';

const SECOND_US = 1_000_000;
const session: SessionFile = {
  version: 1,
  naming: 'asked',
  revision: CURRENT_REVISION,
  seed: 'story',
  topology: workers({ count: 2 }),
  commands: [],
  playheadUs: 30 * SECOND_US,
};
let run: RunningSession;
let keystroke: number;
beforeAll(() => {
  run = new RunningSession(session);
  run.cluster.runUntil(session.playheadUs);
  keystroke = run.cluster.engine.trace.next;
  run.execute({ type: 'kubectl', line: 'create deployment web --image=nginx --replicas=2' });
  run.cluster.runUntil(60 * SECOND_US);
});

describe('the story of a span', () => {
  it('goes back to the keystroke and holds what else came of it', () => {
    const { trace } = run.cluster.engine;
    const bound = trace.range(keystroke, trace.next).find((span) => span.method === 'kube-scheduler.bound')!;
    const story = explain(run.cluster, bound.id);
    expect(story.chain[0]!.id).toBe(bound.id);
    expect(story.chain.at(-1)).toMatchObject({ id: keystroke, cause: 0, kind: 'command', actor: 'users/you' });
    const ids = new Set(story.spans.map(({ id }) => id));
    expect(story.chain.every(({ id }) => ids.has(id))).toBe(true);
    expect(story.spans.every(({ id, cause }) => id === keystroke || ids.has(cause))).toBe(true);
    expect(story.more).toBe(0);
  });

  it('tells of a write how long it spent at each station', () => {
    const { stations, spans } = explain(run.cluster, keystroke);
    const request = spans.find((span) => isMessage(span as never) && span.method === 'create deployments')!;
    const way = stations.find(({ span }) => span === request.id)!;
    expect(way.stations.map(({ name }) => name)).toEqual([
      'authentication',
      'authorization',
      'admission',
      'validation',
      'etcd',
    ]);
    const instants = [way.fromUs, ...way.stations.map(({ atUs }) => atUs)];
    expect(instants).toEqual(instants.toSorted((a, b) => a - b));
    expect(way.code).toBe(201);
  });

  it('of a span nobody remembers is empty', () => {
    expect(explain(run.cluster, 1e9)).toMatchObject({ chain: [], spans: [], more: 0 });
  });
});

describe('the trace for chrome://tracing', () => {
  const events = (): readonly TraceEvent[] => traceBetween(run.cluster, 30 * SECOND_US, 60 * SECOND_US).traceEvents;

  it('names every process and thread that it uses, and lets no two slices of a thread overlap', () => {
    const untilUs = new Map<number, number>();
    const threads = new Set(
      events()
        .filter(({ ph, name }) => ph === 'M' && name === 'thread_name')
        .map(({ tid }) => tid),
    );
    const processes = new Set(
      events()
        .filter(({ ph, name }) => ph === 'M' && name === 'process_name')
        .map(({ pid }) => pid),
    );
    for (const { ph, tid, pid, ts = 0, dur = 0 } of events().filter(({ ph }) => ph !== 'M')) {
      expect(threads.has(tid) && processes.has(pid)).toBe(true);
      if (ph !== 'X') continue;
      expect(ts).toBeGreaterThanOrEqual(untilUs.get(tid) ?? 0);
      untilUs.set(tid, ts + dur);
    }
  });

  it('joins sender and receiver of every message by a flow that begins and ends inside a slice', () => {
    const slices = events().filter(({ ph }) => ph === 'X');
    const flows = events().filter(({ ph }) => ph === 's' || ph === 'f');
    expect(flows.length).toBeGreaterThan(200);
    for (const flow of flows.slice(0, 400)) {
      expect(
        slices.some(({ tid, ts, dur }) => tid === flow.tid && ts! <= flow.ts! && flow.ts! < ts! + dur!),
        JSON.stringify(flow),
      ).toBe(true);
    }
  });

  it('is what the format asks for: every phase with its fields, in the order of time, each flow from one sender to a later receiver', () => {
    const needed: Readonly<Record<TraceEvent['ph'], readonly (keyof TraceEvent)[]>> = {
      M: ['args'],
      X: ['ts', 'dur'],
      i: ['ts', 's'],
      s: ['ts', 'cat', 'id'],
      f: ['ts', 'cat', 'id', 'bp'],
    };
    const read = JSON.parse(JSON.stringify(events())) as TraceEvent[];
    expect(new Set(read.map(({ ph }) => ph))).toEqual(new Set(Object.keys(needed)));
    expect(
      read.filter(
        (event) =>
          event.name === '' ||
          [...needed[event.ph], 'pid' as const, 'tid' as const].some((field) => event[field] === undefined),
      ),
    ).toEqual([]);
    expect(
      read.filter(({ ts = 0, dur = 0, pid, tid }) =>
        [ts, dur, pid, tid].some((value) => !Number.isInteger(value) || value < 0),
      ),
    ).toEqual([]);
    const timed = read.filter(({ ph }) => ph !== 'M').map(({ ts }) => ts!);
    expect(timed).toEqual(timed.toSorted((a, b) => a - b));
    const begun = new Map(read.filter(({ ph }) => ph === 's').map((event) => [event.id, event]));
    const ends = read.filter(({ ph }) => ph === 'f');
    expect(new Set(ends.map(({ id }) => id)).size).toBe(begun.size);
    expect(
      ends.filter(
        ({ id, name, cat, ts }) =>
          begun.get(id)?.name !== name || begun.get(id)?.cat !== cat || begun.get(id)!.ts! > ts!,
      ),
    ).toEqual([]);
  });

  it('covers only the time that was asked for', () => {
    expect(
      spansBetween(run.cluster, 40 * SECOND_US, 41 * SECOND_US).every(
        (span) => !isMessage(span) || (span.sentUs >= 40 * SECOND_US && span.sentUs <= 41 * SECOND_US),
      ),
    ).toBe(true);
  });
});
