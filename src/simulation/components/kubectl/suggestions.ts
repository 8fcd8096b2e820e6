import leven from 'leven';

/**
 * Returns the commands that a mistyped word may mean: those within edit distance 2 or that start with it. Source:
 * spf13/cobra, SuggestionsFor.
 */
export function suggestions(word: string, names: readonly string[]): string[] {
  const lower = word.toLowerCase();
  return names.filter((name) => leven(lower, name) <= 2 || name.startsWith(lower));
}
