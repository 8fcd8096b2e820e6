import type { SessionFile } from '../../../protocol/index.ts';
import { partsOf, refuseName } from '../../../app/shell/links/link-name.ts';
import type { Asked } from '../../../app/state/session/link-request.ts';
import { readyStories } from './ready.ts';
import { openWhenLoaded } from './start-ready.ts';

const storyIn = (opens: string) => readyStories.find(({ id }) => id === partsOf(opens).name);

/** The session for `#story=birth`. */
export const storySession = (opens: string): SessionFile | undefined => storyIn(opens)?.session ?? refuseName(opens);

/** A link with a time shows the story's cluster at that time instead. */
export function openStoryOnArrival({ opens, at }: Asked): void {
  const story = storyIn(opens);
  if (story && typeof at !== 'number') openWhenLoaded(story);
}
