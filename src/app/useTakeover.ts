import { useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { runFault } from './kit/faults/index.ts';
import { isStill, store } from './state/index.ts';

/** The buttons that the first screen asks the user to click. */
const OFFERED = '.guide button, .pull-hint';

/** These change their places in steps as the stage grows, which the picture only approximates. */
const STEPPED = ['.pod__place', '.node-card__footer:has(> .pull-hint)'];
const PLACE = ['left', 'top', 'width', 'height', 'marginLeft', 'marginTop'] as const;
const GLIDE_MS = 240;

/** Returns a function that lets the page's elements glide from where the picture has them, if that is elsewhere. */
function prepareGlide(picture: Element, selector: string): () => void {
  const shown = [...picture.querySelectorAll(selector)].filter((one) => one.getClientRects().length > 0);
  const places = shown.map((one) => Object.fromEntries(PLACE.map((name) => [name, getComputedStyle(one)[name]])));
  return () =>
    document.querySelectorAll<HTMLElement>(selector).forEach((element, index) => {
      const from = places[index];
      if (from && PLACE.some((name) => Math.abs(parseFloat(from[name]!) - parseFloat(element.style[name])) > 2))
        element.animate([{ ...from, offset: 0 }], { duration: GLIDE_MS, easing: 'ease-out' });
    });
}

/** Powers off the nodes that are dragged in the picture. The session holds these commands until it has a cluster. */
function followDrags(): (() => void) | undefined {
  const picture = document.getElementById('first-picture');
  if (!picture) return undefined;
  const send = (): void => {
    for (const name of picture.querySelectorAll('[data-used] .node-card__name:not([data-sent])')) {
      name.toggleAttribute('data-sent');
      runFault({ fault: 'power-off', target: name.textContent });
    }
  };
  const observer = new MutationObserver(send);
  observer.observe(picture, { subtree: true, attributeFilter: ['data-used'] });
  send();
  return () => observer.disconnect();
}

function removePicture(): void {
  const picture = document.getElementById('first-picture');
  if (!picture) return;
  // The page couldn't continue a gesture that began on the picture, so the picture stays until it ends.
  if (document.documentElement.dataset['picture'] === 'held') return void requestAnimationFrame(removePicture);
  const label = picture.querySelector<HTMLElement>('button[data-used]')?.innerText;
  const glides = isStill() ? [] : STEPPED.map((selector) => prepareGlide(picture, selector));
  picture.remove();
  requestAnimationFrame(() => {
    for (const glide of glides) glide();
    if (!store().playback.getState().ready) return;
    if (label)
      [...document.querySelectorAll<HTMLElement>(OFFERED)].find(({ innerText }) => innerText === label)?.click();
  });
}

/**
 * Removes the static picture in index.html once the page has a cluster or a notice to show. A click or a drag on the
 * picture then takes effect.
 */
export function useTakeover(): void {
  const isReady = useStore(store().playback, ({ ready }) => ready);
  const hasNotice = useStore(store().notices, ({ notices }) => notices.some(({ key }) => key !== 'download-slow'));
  useLayoutEffect(followDrags, []);
  useLayoutEffect(() => {
    const isUnwanted = (document.documentElement.dataset['picture'] ?? 'hidden') === 'hidden';
    if (isReady || hasNotice || isUnwanted) removePicture();
  }, [isReady, hasNotice]);
}
