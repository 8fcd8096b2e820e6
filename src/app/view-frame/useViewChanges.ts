import { useEffect, type RefObject } from 'react';
import { isStill, useAppStore } from '../state/index.ts';
import { lazyModule } from '../ui/lazy.tsx';
import { podPlaces } from './pod-places.ts';

const glide = lazyModule(() => import('./glide.ts'), { skipsText: true });

/** When the view changes, glides the pods to their new places, and keeps the focus on the stage. */
export function useViewChanges(section: RefObject<HTMLElement | null>): void {
  const { view } = useAppStore();
  useEffect(
    () =>
      // Subscribers run before React renders, so the old view is still on the screen.
      view.subscribe(({ name }, before) => {
        const stage = section.current;
        if (!stage || name === before.name) return;
        if (stage.querySelector('figure')?.contains(document.activeElement)) stage.focus({ preventScroll: true });
        if (isStill()) return;
        const places = podPlaces(stage);
        glide.load().then(
          ({ glidePods }) => glidePods(stage, places),
          () => undefined,
        );
      }),
    [view, section],
  );
}
