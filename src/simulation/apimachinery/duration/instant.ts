import { humanDuration } from './human.ts';

/**
 * Embeds a timestamp (virtual µs) in text that is displayed later; see `readAt`. The delimiters are Unicode private-use
 * characters.
 */
export const writtenInstant = (us: number): string => `\uE000${us}\uE001`;

/** Replaces each timestamp embedded by `writtenInstant` with its age at `nowUs`. */
export const readAt = (text: string, nowUs: number): string =>
  text.replace(/\uE000(-?\d+)\uE001/g, (_, us: string) => humanDuration(nowUs - Number(us)));
