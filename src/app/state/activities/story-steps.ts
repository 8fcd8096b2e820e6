import type { MarkRecord, MessageRecord, SpanRecord } from '../../../protocol/index.ts';

/** The values for placeholders. A sentence that needs an undefined one isn't shown. */
export type Facts = Readonly<Record<string, string | number | undefined>>;

/** Matches a message by its method and the components that send and receive it. */
export interface Pattern {
  readonly method?: string;
  readonly from?: string;
  readonly to?: string;
}

/** Describes how to find one step of a story among the recorded messages. */
export interface StepSpec {
  /** Also the key of its text. */
  readonly id: string;
  /** Absent for a step with `within`. */
  readonly is?: Pattern;
  /** The step whose message this one shares. It describes what the receiver did with that message. */
  readonly within?: string;
  /** The fact with the key of the pod at whose interface it happens. */
  readonly atPod?: string;
  /** A fact that must be known. */
  readonly requires?: string;
  /** The step whose message directly caused this one. */
  readonly because?: string;
  /** A step that must have been found. */
  readonly needs?: string;
  /** Use the last match before this decision, instead of the first match. */
  readonly lastBefore?: string;
  /** Only match after this decision, if it was made. */
  readonly after?: string;
  /** What the step's details button opens. */
  readonly details: 'request' | 'scores' | 'object' | 'none';
}

/** A step that was found in the recorded messages. */
export interface Step {
  readonly spec: StepSpec;
  readonly message: MessageRecord;
  readonly untilUs: number;
}

export const isMessage = (span: SpanRecord): span is MessageRecord => 'from' in span;
export const componentOf = (actor: string): string => actor.slice(actor.indexOf('/') + 1);
export const machineOf = (actor: string): string => actor.slice(0, actor.indexOf('/'));

export const reasonIn = (spans: readonly SpanRecord[], ...methods: readonly string[]): MarkRecord | undefined =>
  spans.find((span): span is MarkRecord => span.kind === 'why' && methods.includes(span.method));

const fits = (message: MessageRecord, { method, from, to }: Pattern = {}): boolean =>
  (method === undefined || message.method === method) &&
  (from === undefined || componentOf(message.from) === from) &&
  (to === undefined || componentOf(message.to) === to);

/** Finds the steps in `spans`, which are sorted oldest first. Steps whose messages weren't delivered are left out. */
export function stepsOf(specs: readonly StepSpec[], spans: readonly SpanRecord[]): Step[] {
  const steps: Step[] = [];
  for (const spec of specs) {
    const arrived = spec.within !== undefined && steps.find((step) => step.spec.id === spec.within);
    if (arrived) steps.push({ ...arrived, spec });
    if (spec.within !== undefined) continue;
    const cause = spec.because === undefined ? undefined : steps.find((step) => step.spec.id === spec.because);
    if (spec.because !== undefined && !cause) continue;
    if (spec.needs !== undefined && !steps.some((step) => step.spec.id === spec.needs)) continue;
    const sinceId = steps.at(-1)?.message.id ?? 0;
    const afterId = (spec.after !== undefined && reasonIn(spans, spec.after)?.id) || 0;
    const candidates = spans.filter(
      (span): span is MessageRecord =>
        isMessage(span) &&
        span.id > Math.max(sinceId, afterId) &&
        span.fate === 'delivered' &&
        fits(span, spec.is) &&
        (!cause || span.cause === cause.message.id),
    );
    const reason = spec.lastBefore === undefined ? undefined : reasonIn(spans, spec.lastBefore);
    const message = (reason && candidates.findLast(({ id }) => id < reason.id)) ?? candidates[0];
    if (message) steps.push({ spec, message, untilUs: doneUs(message, spans) });
  }
  return steps;
}

/** A write is done when it is committed; anything else when it has arrived. */
function doneUs(message: MessageRecord, spans: readonly SpanRecord[]): number {
  const commit = spans.find(
    (span): span is MarkRecord => span.kind === 'commit' && span.cause === message.id && !isMessage(span),
  );
  return commit?.atUs ?? message.receivedUs;
}
