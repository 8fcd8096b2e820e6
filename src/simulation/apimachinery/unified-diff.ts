import { createPatch, OMIT_HEADERS } from 'diff';

/** `diff -u` of two texts: its hunks, without the file names; empty when they are equal. */
export const unifiedHunks = (before: string, after: string): string =>
  before === after
    ? ''
    : createPatch('', before, after, '', '', { context: 3, headerOptions: OMIT_HEADERS }).replace(/^@@.*/gm, (line) =>
        line.replaceAll(',1 ', ' '),
      );
