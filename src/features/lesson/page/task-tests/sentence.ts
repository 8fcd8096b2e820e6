import type { Translate as TranslateOf } from '../../../../app/i18n/index.ts';
import type { Inline } from '../../../../protocol/text/rich-text.ts';
import type { Difference } from '../../logic/conditions/near-miss.ts';

/** What a failed condition or command found, in plain words. Code is between backticks. */
export interface Sentence {
  readonly text: string;
  /** A `cause` replaces the lesson's `otherwise` text, a `fact` follows it, and a `fallback` is shown only without one. */
  readonly role: 'cause' | 'fact' | 'fallback';
}

export type Translate = TranslateOf<'taskTests'>;

export const fact = (text: string): Sentence => ({ text, role: 'fact' });
export const fallback = (text: string): Sentence => ({ text, role: 'fallback' });

/** A value as one line of code. */
export function quote(value: string | number | boolean, maxLength = 160): string {
  const line = String(value)
    .trim()
    .replace(/\s*\n\s*/g, ' ↵ ')
    .replaceAll('`', "'");
  return `\`${line.length > maxLength ? `${line.slice(0, maxLength).replace(/ \S{0,15}$/, '')}…` : line || '""'}\``;
}

export const durationText = (duration: string, t: Translate): string =>
  t(`units.${duration.replace(/^\d+/, '') as 'ms' | 's' | 'm'}`, { amount: parseInt(duration) });

/** Names a difference that is easy to overlook, and its usual cause. */
export function differenceSentence(difference: Difference, subject: string, expected: string, t: Translate): Sentence {
  if (!('place' in difference))
    return { text: t(`difference.${difference.kind}`, { subject, expected: quote(expected) }), role: 'cause' };
  const { kind, place } = difference;
  const what = t(`difference.${place}`, { subject, character: t(`character.${kind}`) });
  const isEcho = kind === 'newline' && place === 'end';
  const cause = isEcho ? 'echo' : kind === 'carriageReturn' ? 'windows' : 'pasted';
  return { text: `${what} ${t(`cause.${cause}`)}`, role: 'cause' };
}

const inlineOf = (text: string): Inline =>
  text.split('`').map((part, index) => (index % 2 === 1 ? { text: part, code: true } : { text: part }));

/** What the learner reads about a failure. */
export function messageOf(otherwise: Inline | undefined, { text, role }: Sentence): Inline {
  if (!otherwise || role === 'cause') return inlineOf(text);
  return role === 'fallback' ? otherwise : [...otherwise, ...inlineOf(` ${text}`)];
}
