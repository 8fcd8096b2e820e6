import type { SessionFile } from '../../protocol/index.ts';
import type { PageSurroundings } from './session/index.ts';
import type { SlidePlayer } from './activities/deck.ts';
import type { ServerFeed } from './activities/server-feed.ts';
import type { Store } from './store.ts';
import type { Settings, KeyValueStorage } from './storage/settings.ts';

/** The store's dependencies and options. */
export interface StoreOptions extends PageSurroundings {
  /** Like `connect`, for a simulation that isn't shown: its messages don't wait for the screen's frames. */
  readonly connectUnseen?: PageSurroundings['connect'];
  readonly storage?: KeyValueStorage;
  readonly languages?: readonly string[];
  /** Settings from the URL, such as the language. They override the user's settings and aren't saved. */
  readonly wishes?: Partial<Settings>;
  /** Returns the number of setup commands at the start of a session's log, which can't be undone. */
  readonly givenBefore?: (session: SessionFile) => number;
  /** Prepares a session that the user is likely to start. */
  readonly prefetch?: (session: SessionFile) => void;
  /** Downloads the code that shows slides. It must resolve to the same player each time for one store. */
  readonly loadSlidePlayer?: (store: Store) => Promise<SlidePlayer>;
  /** Starts a simulation worker for grading. The caller must terminate it. */
  readonly openWorker?: () => Worker;
  /** The page is a stage inside another site's page. It doesn't save sessions or the position in a lesson. */
  readonly embedded?: boolean;
  /** The class and the slides of the server that `attach` connects to. */
  readonly feed?: ServerFeed | undefined;
  /** The main store, if this one shows a branch for comparison. */
  readonly beside?: Store;
}
