export const MAX_ID_LENGTH = 80;

export interface IdProblem {
  readonly rule: 'empty' | 'space' | 'character' | 'start' | 'long';
  readonly character?: string;
}

/** The rule that a student ID breaks. It's written to CSV files inside a formula, so it must never contain a quote. */
export function studentIdProblem(id: string): IdProblem | undefined {
  if (id === '') return { rule: 'empty' };
  const character = /[^\p{L}\p{N}._@+-]/u.exec(id)?.[0];
  if (character !== undefined) return { rule: /\s/.test(character) ? 'space' : 'character', character };
  if (!/^[\p{L}\p{N}]/u.test(id)) return { rule: 'start' };
  return id.length > MAX_ID_LENGTH ? { rule: 'long' } : undefined;
}
