import type { WorkRecord } from '../../../protocol/index.ts';
import { isMessage, type MessageSpan, type Span } from '../../engine/index.ts';

interface Draft {
  readonly span: number;
  readonly actor: string;
  fromUs: number;
  toUs: number;
}

const keyOf = (span: number, actor: string): string => `${span}@${actor}`;

/**
 * Converts spans, given oldest first, to periods of work in order of time. A period lasts from a message's arrival
 * until the last message that its receiver sent because of it, or the response to that message. One actor's overlapping
 * periods get different rows, numbered from 0.
 */
export function workRecordsOf(spans: readonly Span[]): WorkRecord[] {
  const drafts = new Map<string, Draft>();
  const messages = new Map<number, MessageSpan>();
  const extend = (span: number, actor: string, atUs: number): void => {
    const draft = drafts.get(keyOf(span, actor));
    if (!draft) drafts.set(keyOf(span, actor), { span, actor, fromUs: atUs, toUs: atUs });
    else draft.toUs = Math.max(draft.toUs, atUs);
  };
  for (const span of spans) {
    if (!isMessage(span)) {
      extend(span.cause === 0 ? span.id : span.cause, span.actor, span.atUs);
      continue;
    }
    messages.set(span.id, span);
    extend(span.cause === 0 ? span.id : span.cause, span.from, span.sentUs);
    if (span.fate === 'delivered') extend(span.id, span.to, span.receivedUs);
    const asked = messages.get(span.cause);
    if (span.fate === 'delivered' && asked && answers(span, asked))
      extend(asked.cause === 0 ? asked.id : asked.cause, asked.from, span.receivedUs);
  }
  return inRows([...drafts.values()]);
}

const answers = (answer: MessageSpan, asked: MessageSpan): boolean =>
  answer.from === asked.to && answer.to === asked.from && answer.kind !== 'watch';

/** Gives each period the lowest row of its actor that is free at that time. */
function inRows(drafts: readonly Draft[]): WorkRecord[] {
  const busyUntilUs = new Map<string, number[]>();
  return drafts
    .toSorted((a, b) => a.fromUs - b.fromUs || b.toUs - a.toUs || a.span - b.span)
    .map((draft) => {
      let rows = busyUntilUs.get(draft.actor);
      if (!rows) busyUntilUs.set(draft.actor, (rows = []));
      const free = rows.findIndex((untilUs) => untilUs < draft.fromUs);
      const row = free < 0 ? rows.length : free;
      rows[row] = draft.toUs;
      return { ...draft, row };
    });
}
