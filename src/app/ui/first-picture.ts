/** Where a world takes longer than this to come, the rest of the page does not wait for it. */
const PATIENCE_MS = 2_500;

let passed = Promise.resolve();

/** For what is always there, and must not stand in the way of the first picture. On a page that expects none it is fulfilled at once. */
export const afterFirstPicture = (): Promise<void> => passed;

/** Said before anything is drawn; answers what to call when the first world is on the screen. */
export function expectFirstPicture(): () => void {
  let pass = (): void => undefined;
  passed = new Promise((resolve) => (pass = resolve));
  setTimeout(pass, PATIENCE_MS);
  return pass;
}
