/** If a typeface takes longer than this to arrive, the page is shown in the system's font until then. */
const PATIENCE_MS = 3_000;

/**
 * Resolves when text can be drawn and measured in these typefaces of fonts.css, so that nothing moves when they arrive.
 * Call it after the style sheet has loaded. It never rejects.
 */
export function loadTypefaces(families: readonly string[] = ['Inter', 'JetBrains Mono']): Promise<unknown> {
  const loads = families.map(async (family) => document.fonts.load(`1em '${family}'`));
  return Promise.race([Promise.allSettled(loads), new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))]);
}
