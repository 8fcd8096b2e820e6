import { useSyncExternalStore } from 'react';
import { useBreakpoint, useIsHandheld } from '../ui/useBreakpoint.ts';
import type { Embed } from './links/embed.ts';

export interface Screen {
  /** A phone in portrait. */
  readonly isPhone: boolean;
  /** A phone that is held either way. */
  readonly isHandheld: boolean;
  readonly isNarrow: boolean;
  readonly isShort: boolean;
  /** A phone with its keyboard up. */
  readonly hasKeyboard: boolean;
  /** The drawer is docked under the stage instead of sharing the column. */
  readonly isDocked: boolean;
  /** The time bar has room for the closed drawer's tabs. */
  readonly isWide: boolean;
  /** The column is a sheet below the stage. */
  readonly isStacked: boolean;
  /** The height left above an on-screen keyboard that covers the page without resizing it, as on iOS; otherwise 0. */
  readonly heightAboveKeyboard: number;
}

/** Browser toolbars cover less than this many pixels. */
const MIN_KEYBOARD_HEIGHT = 150;

let heightAboveKeyboard = 0;

function watchKeyboard(listener: () => void): () => void {
  const viewport = window.visualViewport;
  const measure = (): void => {
    // Pinch zoom also shrinks the visual viewport, by its scale.
    const height = Math.round(viewport!.height * viewport!.scale);
    heightAboveKeyboard = innerHeight - height > MIN_KEYBOARD_HEIGHT ? height : 0;
    // The browser scrolls the focused field into view, but the page is about to fit above the keyboard.
    if (heightAboveKeyboard > 0) scrollTo(0, 0);
    listener();
  };
  viewport?.addEventListener('resize', measure);
  return () => viewport?.removeEventListener('resize', measure);
}

/** The facts about the window that decide the page's layout. An embedded page has no bars that take its height. */
export function useScreen(embed?: Embed): Screen {
  const isPhone = useBreakpoint('phone');
  const isHandheld = useIsHandheld();
  const isNarrow = useBreakpoint('narrow');
  const isMedium = useBreakpoint('medium');
  const isShort = useBreakpoint('short');
  const isShrunk = useBreakpoint('keyboard');
  const height = useSyncExternalStore(watchKeyboard, () => heightAboveKeyboard);
  const isStacked = isPhone || (isNarrow && !isShort && embed?.panel === undefined);
  return {
    isPhone,
    isHandheld,
    isNarrow,
    isShort: isShort || (isPhone && height > 0),
    hasKeyboard: isPhone && (isShrunk || height > 0),
    isDocked: embed ? !isStacked : !isNarrow && !isShort,
    isWide: !isMedium && !isShort,
    isStacked,
    heightAboveKeyboard: height,
  };
}
