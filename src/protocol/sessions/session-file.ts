import * as z from 'zod/mini';
import { MAX_BRANCHES } from './excess.ts';
import { withRevision } from './revision.ts';
import { type Checked, instant, list, refused, take, type Taken, text } from '../validation/schema.ts';
import { commandLog as log, ownBookmark, revision } from '../teaching/slide-file.ts';
import { topology } from '../scenarios/topology-file.ts';

/** One entry of the command log. It runs after all events that are due at `atUs`. */
export type LoggedCommand = Taken<typeof log>[number];

export const future = z.object({ toUs: instant, commands: log });
/** An abandoned branch of a session: its whole log, and how far it had run. */
export type SavedBranch = Taken<typeof future>;

const engine = z.object({ name: text(), version: text(), build: z.optional(text(40)) });
/** The program that created a session, such as `kubeglass` `0.1.0`. */
export type Engine = Taken<typeof engine>;

const arrival = z.object({ atUs: instant, stateHash: text(), objects: z.optional(z.record(text(600), text(80))) });
/**
 * The cluster at one time, after all events due by then: the `stateHash` of a `hash` answer, and a `Summary` of its
 * main objects. Releases before 7c079287 wrote no summary.
 */
export type Arrival = Taken<typeof arrival>;

export const naming = z.enum(['asked', 'drawn']);
/**
 * How random names, addresses and IDs are generated. With `asked`, each depends only on the seed, its purpose and a
 * counter for that purpose, so other commands and fixes to the simulation don't change it. With `drawn`, they're drawn
 * in creation order, as in the first release.
 */
export type Naming = Taken<typeof naming>;

const version = z.pipe(
  z.unknown().check(
    refused((given) => {
      if (given === 1) return undefined;
      return { at: [], code: typeof given === 'number' && given > 1 ? 'newer' : 'version', limit: '1' };
    }),
  ),
  z.literal(1),
);

const sessionFields = z.object({
  version,
  seed: text(),
  /** Files without this field were saved when only `drawn` existed. */
  naming: z._default(naming, 'drawn'),
  /** The revision of the simulation's rules that the session replays under. Releases before 7c079287 omit it. */
  revision: z.optional(revision),
  topology,
  commands: log,
  /** The virtual time at which the session was saved. */
  playheadUs: instant,
  /** The user's bookmarks, in display order. They don't affect the run. */
  bookmarks: z.optional(list(ownBookmark, 500)),
  /** Abandoned branches. Each can be replayed, because it has the same seed, naming, revision and topology. */
  futures: z.optional(list(future, MAX_BRANCHES)),
  /** The program that saved the file. Early versions wrote neither this nor `arrivesAt`. */
  engine: z.optional(engine),
  /** The state that the run had reached when it was saved. Another engine may reach a different state. */
  arrivesAt: z.optional(arrival),
});
export const sessionFile = z.pipe(
  sessionFields,
  z.transform((fields: z.output<typeof sessionFields>) => withRevision(fields)),
);
/** Everything that a run depends on, so replaying it gives the same run. A share link contains this, compressed. */
export type SessionFile = Taken<typeof sessionFile>;

/**
 * Validates a session file, which is untrusted because saved sessions and share links can come from anywhere. Reports
 * the first invalid field and any unknown fields.
 */
export const parseSessionFile = (value: unknown): Checked<SessionFile> => take(sessionFile, value, 'session');
