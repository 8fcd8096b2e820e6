import type { Refusal } from './schema.ts';

const problems: Readonly<Record<Refusal['code'], string>> = {
  object: 'must be an object',
  list: 'must be a list',
  text: 'must be text',
  number: 'must be a number',
  flag: 'must be true or false',
  choice: 'must be one of: LIMIT',
  conflict: 'cannot be combined with LIMIT',
  requires: 'requires LIMIT',
  format: 'has the wrong format; expected something like: LIMIT',
  positive: 'must be greater than 0',
  unit: 'needs a unit of memory, as in: LIMIT',
  range: 'must be a whole number in LIMIT',
  between: 'must be a number in LIMIT',
  long: 'is longer than LIMIT',
  version: 'must be LIMIT',
  newer: 'was made by a newer Kubeglass; this one reads version LIMIT',
  order: 'is earlier than the previous entry',
  needs: 'needs one of: LIMIT',
  twice: 'appears twice',
  unreadable: 'cannot be read',
};

/** What is wrong with a field, in English: `must be a list`. */
export const refusalText = ({ code, limit = '' }: Omit<Refusal, 'field'>): string =>
  problems[code].replace('LIMIT', () => limit);
