import { store, type StoryRef } from '../../../app/state/index.ts';
import type { LoadedStory } from './build.ts';
import { loadStory } from './load.ts';

/** After this much virtual time there may be something newer to show, such as another request. */
const FRESH_US = 10_000_000;

interface Prefetched {
  readonly ref: StoryRef;
  readonly atUs: number;
  /** The story's object at that time. If it has changed, the story may have more steps. */
  readonly subject: unknown;
  readonly story: Promise<LoadedStory>;
  readonly controller: AbortController;
}

let prefetched: Prefetched | undefined;

const nowUs = (): number => store().playback.getState().nowUs;

const isPrefetched = ({ id, about }: StoryRef): boolean =>
  prefetched?.ref.id === id &&
  prefetched.ref.about === about &&
  prefetched.subject === store().world.object(about) &&
  nowUs() < prefetched.atUs + FRESH_US;

/** Starts loading a story that the user is about to open, and cancels the previous one. */
export function prefetchStory(ref: StoryRef): void {
  if (isPrefetched(ref)) return;
  prefetched?.controller.abort();
  const controller = new AbortController();
  const story = loadStory(store(), ref, controller.signal);
  // An error is reported when the story is opened.
  story.catch(() => undefined);
  prefetched = { ref, atUs: nowUs(), subject: store().world.object(ref.about), story, controller };
}

/** Loads a story, or takes it from the prefetch. */
export function takeStory(ref: StoryRef, signal: AbortSignal): Promise<LoadedStory> {
  if (!isPrefetched(ref)) return loadStory(store(), ref, signal);
  const { story } = prefetched!;
  prefetched = undefined;
  return story;
}
