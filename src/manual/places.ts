// The manual's history. It scrolls by itself, because on Back a browser would scroll to the fragment's heading.

/** A history entry has a state once it has been shown. `top` is its scroll position in pixels, kept for a reload. */
type Entry = { readonly top?: number } | null;

/** Safari throws an error if the history is written too often. */
const SAVE_DELAY_MS = 200;
/** Scroll positions by fragment. They aren't read on `scroll` events, which may come after the URL has changed. */
const positions = new Map<string, number>();
/** The fragment of the place on the screen. */
let shown: string | undefined;

/** Remembers the position in the place on the screen. Returns the position at which the URL's place was left. */
function changePlace(): number | undefined {
  if (shown !== undefined) positions.set(shown, scrollY);
  shown = location.hash;
  return positions.get(shown) ?? (history.state as Entry)?.top;
}

/** Changes the URL to `fragment`, which starts with `#`. Returns the position at which that place was left, if any. */
export function moveTo(fragment: string, method: 'pushState' | 'replaceState'): number | undefined {
  history[method]({}, '', fragment);
  return changePlace();
}

/**
 * Calls `show` now, and whenever a link or the history leads to a place. `show` gets the position to restore after
 * Back, Forward or a reload, and otherwise undefined.
 */
export function followPlaces(show: (top: number | undefined) => void): void {
  const showEntry = (): void => {
    const top = changePlace();
    if (history.state) return show(top);
    history.replaceState({}, '');
    show(undefined);
  };
  history.scrollRestoration = 'manual';
  addEventListener('popstate', showEntry);
  // Firefox would scroll to a link's heading before `popstate`, and the position would be lost.
  addEventListener('click', (event) => {
    const fragment = (event.target as Element).closest('a[href^="#"]')?.getAttribute('href');
    if (!fragment || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    moveTo(fragment, fragment === location.hash ? 'replaceState' : 'pushState');
    show(undefined);
  });
  let saving: ReturnType<typeof setTimeout> | undefined;
  addEventListener('scroll', () => {
    clearTimeout(saving);
    saving = setTimeout(() => history.replaceState({ top: scrollY } satisfies Entry, ''), SAVE_DELAY_MS);
  });
  // After a reload, Firefox and Safari scroll to the fragment's heading just after `load`.
  const top = (history.state as Entry)?.top;
  if (top !== undefined) addEventListener('load', () => setTimeout(() => scrollTo({ top })));
  showEntry();
}
