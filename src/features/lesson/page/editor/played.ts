import { keep, kept } from '../../../../app/state/index.ts';

const KEY = 'kubeglass.lesson-source.played';

/** Remembers that this tab started the lesson with this key from the editor. */
export const markAsPlayed = (key: string): void => void keep(KEY, key, 'tab');

export const wasPlayed = (key: string): boolean => kept(KEY, 'tab') === key;
