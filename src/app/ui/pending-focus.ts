// A view that takes the focus when it opens may have to load its code first. If the user moves the focus during that
// wait, the focus stays where they put it.

let hasInteracted = false;
let hasMovedFocus = false;

const onInput = (): void => void (hasInteracted = true);
// Without input, the page moved the focus itself, as a dialog does when it closes.
const onFocus = (): void => void (hasMovedFocus ||= hasInteracted);

/** Call this at the moment the user asks for a view that will call `completeFocusRequest`. */
export function requestFocus(): void {
  hasInteracted = hasMovedFocus = false;
  // Adding the same listener again has no effect.
  window.addEventListener('pointerdown', onInput, true);
  window.addEventListener('keydown', onInput, true);
  window.addEventListener('focusin', onFocus, true);
}

/** Whether this page is in a frame that the reader isn't using. Focusing or revealing anything would disturb them. */
export const isIdleFrame = (): boolean => window.parent !== window && !document.hasFocus();

/** Focuses the target, unless the user has put the focus on another element since the last `requestFocus`. */
export function completeFocusRequest(target: Pick<HTMLElement, 'focus'> | null): void {
  if (isIdleFrame()) return;
  if (!hasMovedFocus || document.activeElement === document.body) target?.focus({ preventScroll: true });
}
