import type { MarkRecord } from '../../../protocol/index.ts';
import type { StatusFacts } from './facts.ts';

/** A student's namespace or user, also as part of a key or a message. */
const STUDENTS = /(?<![\w-])student-[a-z\d-]+/g;

export const isOthers = (text: string, own: string): boolean => text.match(STUDENTS)?.some((id) => id !== own) ?? false;

/**
 * Whether a class's status may mention an event. It may be on a projector, so it shows nothing that a student other
 * than `own` wrote. A mark doesn't say who ran kubectl, so it shows no command lines.
 */
const isForClass = ({ kind, method, about, params }: MarkRecord, own: string): boolean =>
  !(kind === 'command' && method.startsWith('kubectl')) && !isOthers([about, ...Object.values(params)].join(' '), own);

/** The facts without the names that other students chose for their objects. */
export function forClass(facts: StatusFacts, own: string): StatusFacts {
  const { news, wait } = facts;
  return {
    ...facts,
    news: news && isForClass(news, own) ? news : undefined,
    wait: wait && !isOthers(wait[2], own) ? wait : undefined,
    hidesPodNames: true,
  };
}
