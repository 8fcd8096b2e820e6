/** If the cluster takes longer than this to appear, the rest of the page loads anyway. */
const PATIENCE_MS = 2_500;

let passed = Promise.resolve();

/** Resolves after the live cluster is first drawn, to defer other work. Resolves immediately if none is expected. */
export const afterFirstPicture = (): Promise<void> => passed;

/** Call this before the first render. Call the returned function when the cluster is on screen. */
export function expectFirstPicture(): () => void {
  let pass = (): void => undefined;
  passed = new Promise((resolve) => (pass = resolve));
  setTimeout(pass, PATIENCE_MS);
  return pass;
}
