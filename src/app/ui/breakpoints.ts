/**
 * The only window sizes that the page responds to. CSS repeats these queries, and a test checks that it uses no others.
 * Anything inside the column, a panel or the stage should use a container query instead.
 */
export const breakpoints = {
  /** A phone in portrait. */
  phone: '(max-width: 599px)',
  /** A tablet in portrait, a phone in landscape, or a laptop at 200% zoom. */
  narrow: '(max-width: 899px)',
  /** A tablet in landscape, or a small window. */
  medium: '(max-width: 1199px)',
  /** A small phone, a phone in landscape, or a laptop at 200% zoom. */
  short: '(max-height: 560px)',
  /** A phone in portrait is this short only while the keyboard is open. */
  keyboard: '(max-height: 440px)',
  /** A touch screen is the main way to point. */
  touch: '(pointer: coarse)',
} as const;

/** Whether the window has room for the terminal and the other panels under the stage. If not, they share the column. */
export const hasRoomUnderStage = (): boolean =>
  !matchMedia(breakpoints.narrow).matches && !matchMedia(breakpoints.short).matches;
