/**
 * Joins the first three strings and counts the rest: 'a,b,c + 2 more...'. Returns '' for an empty list. Source:
 * kubernetes v1.32 pkg/printers/internalversion/printers.go, listWithMoreString.
 */
export function firstThree(texts: readonly string[]): string {
  const shown = texts.slice(0, 3).join(',');
  return texts.length > 3 ? `${shown} + ${texts.length - 3} more...` : shown;
}
