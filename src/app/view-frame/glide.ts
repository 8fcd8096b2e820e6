import { podPlaces, type PodPlace } from './pod-places.ts';

const GLIDE_MS = 450;
/** How long the next view may take to load and draw its pods. After that, they don't glide. */
const WAIT_MS = 700;

const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);

/** The pods' places in the new view, once they are the same in two frames. */
async function settledPlaces(stage: HTMLElement, old: ReadonlyMap<string, PodPlace>) {
  const endMs = performance.now() + WAIT_MS;
  let before = '';
  while ((await nextFrame()) < endMs) {
    const places = [...podPlaces(stage)].filter(([key, { element }]) => old.get(key)?.element !== element);
    const now = JSON.stringify(places.map(([, { box }]) => box));
    const isDrawn = places.length > 0 || stage.querySelector('.picture, .empty-view') !== null;
    if (isDrawn && now === before) return new Map(places);
    before = now;
  }
  return new Map<string, PodPlace>();
}

/** Moves a copy of each pod from its place in the previous view to its place in the current one. */
export async function glidePods(stage: HTMLElement, from: ReadonlyMap<string, PodPlace>): Promise<void> {
  stage.querySelector('.stage__gliding')?.remove();
  const layer = Object.assign(document.createElement('div'), { className: 'stage__gliding' });
  stage.append(layer);
  const to = await settledPlaces(stage, from);
  if (!layer.isConnected) return;
  // A copy is only a colored box, so it's drawn only while it moves.
  for (const [key, { box, color }] of from) {
    const place = to.get(key);
    if (!place) continue;
    const copy = layer.appendChild(document.createElement('i'));
    Object.assign(copy.style, box, { background: color });
    const timing = { duration: GLIDE_MS, easing: 'ease-in-out', fill: 'forwards' } as const;
    copy.animate({ ...place.box, opacity: [1, 1, 0.4] }, timing);
    place.element.animate({ opacity: [0, 0, 0, 1] }, GLIDE_MS);
  }
  setTimeout(() => layer.remove(), GLIDE_MS);
}
