import type { WorkRecord } from '../../../protocol/index.ts';
import { isMessage, type MessageSpan, type Span } from '../../engine/index.ts';
import { workRecordsOf } from './work-records.ts';

/** One event of the Trace Event Format, which chrome://tracing and ui.perfetto.dev open. Times in µs. */
export interface TraceEvent {
  readonly ph: 'M' | 'X' | 'i' | 's' | 'f';
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts?: number;
  readonly dur?: number;
  readonly cat?: string;
  readonly id?: number;
  /** Binds a flow's end to the enclosing slice instead of the next one. */
  readonly bp?: 'e';
  readonly s?: 't';
  readonly args?: Readonly<Record<string, unknown>>;
}

export interface ChromeTrace {
  readonly displayTimeUnit: 'ms';
  readonly otherData: Readonly<Record<string, string>>;
  readonly traceEvents: readonly TraceEvent[];
}

/** Numbers the machines and the rows of their components, in order of first appearance. */
class Places {
  readonly names: TraceEvent[] = [];
  private readonly processes = new Map<string, number>();
  private readonly threads = new Map<string, number>();

  at(actor: string, row: number): { readonly pid: number; readonly tid: number } {
    const [machine, component] = [actor.slice(0, actor.indexOf('/')), actor.slice(actor.indexOf('/') + 1)];
    const pid = this.numberOf(this.processes, machine, () => ({
      ph: 'M',
      name: 'process_name',
      pid: this.processes.size,
      tid: 0,
      args: { name: machine },
    }));
    const tid = this.numberOf(this.threads, `${actor} ${row}`, () => ({
      ph: 'M',
      name: 'thread_name',
      pid,
      tid: this.threads.size,
      args: { name: row === 0 ? component : `${component} (${row + 1})` },
    }));
    return { pid, tid };
  }

  private numberOf(numbers: Map<string, number>, key: string, introduce: () => TraceEvent): number {
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, numbers.size + 1);
    this.names.push(introduce());
    return numbers.size;
  }
}

/**
 * Converts spans, given oldest first, to a trace. A machine becomes a process, a component a thread (or several, for
 * concurrent work), a piece of work a slice, a message a flow, and a reason, command or commit an instant event. The
 * names come first, and the other events follow in order of time.
 */
export function chromeTrace(spans: readonly Span[], about: Readonly<Record<string, string>> = {}): ChromeTrace {
  const places = new Places();
  const works = new Map(workRecordsOf(spans).map((work) => [`${work.span}@${work.actor}`, work]));
  const byId = new Map(spans.map((span) => [span.id, span]));
  const slices = [...works.values()].map((work) => sliceOf(work, byId.get(work.span), places));
  const rest = spans.flatMap((span) =>
    isMessage(span) ? flowOf(span, works, places) : [instantOf(span, works, places)],
  );
  return {
    displayTimeUnit: 'ms',
    otherData: about,
    traceEvents: [...places.names, ...[...slices, ...rest].sort(byTime)],
  };
}

/**
 * Orders a slice before its contents and a longer slice before a shorter one, so that a streaming reader can nest them.
 */
const byTime = (a: TraceEvent, b: TraceEvent): number => a.ts! - b.ts! || (b.dur ?? 0) - (a.dur ?? 0);

/** A flow can't attach to a slice of zero length. */
const durationOf = ({ fromUs, toUs }: WorkRecord): number => Math.max(1, toUs - fromUs);

function sliceOf(work: WorkRecord, cause: Span | undefined, places: Places): TraceEvent {
  const args =
    cause &&
    (isMessage(cause)
      ? { about: cause.about, from: cause.from, span: cause.id }
      : { about: cause.about, span: cause.id });
  return {
    ph: 'X',
    name: cause?.method ?? 'work',
    cat: cause?.kind ?? 'work',
    ...places.at(work.actor, work.row),
    ts: work.fromUs,
    dur: durationOf(work),
    args,
  };
}

function flowOf(span: MessageSpan, works: ReadonlyMap<string, WorkRecord>, places: Places): TraceEvent[] {
  const sender = works.get(`${span.cause === 0 ? span.id : span.cause}@${span.from}`);
  const receiver = works.get(`${span.id}@${span.to}`);
  if (!sender || !receiver) return [];
  const flow = { name: span.method, cat: span.kind, id: span.id };
  const inside = (work: WorkRecord, atUs: number): number => Math.min(atUs, work.fromUs + durationOf(work) - 1);
  return [
    { ph: 's', ...flow, ...places.at(span.from, sender.row), ts: inside(sender, span.sentUs) },
    { ph: 'f', bp: 'e', ...flow, ...places.at(span.to, receiver.row), ts: inside(receiver, span.receivedUs) },
  ];
}

function instantOf(
  span: Exclude<Span, MessageSpan>,
  works: ReadonlyMap<string, WorkRecord>,
  places: Places,
): TraceEvent {
  const row = works.get(`${span.cause === 0 ? span.id : span.cause}@${span.actor}`)?.row ?? 0;
  return {
    ph: 'i',
    s: 't',
    name: span.method,
    cat: span.kind,
    ...places.at(span.actor, row),
    ts: span.atUs,
    args: { about: span.about, ...span.params },
  };
}
