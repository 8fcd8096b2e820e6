import * as z from 'zod/mini';
import { MAX_FUTURES } from './excess.ts';
import { type Checked, instant, list, refused, take, type Taken, text } from './schema.ts';
import { commandLog as log, ownBookmark } from './slide-file.ts';
import { topology } from './topology-file.ts';

/** One line of the command log. Carried out when everything due at `atUs` has happened. */
export type LoggedCommand = Taken<typeof log>[number];

export const future = z.object({ toUs: instant, commands: log });
/** A future that was left: its whole log, and how far it had come. */
export type Future = Taken<typeof future>;

const engine = z.object({ name: text(), version: text() });
/** What made a session, such as `kubeglass` `0.1.0`. */
export type Engine = Taken<typeof engine>;

const arrival = z.object({ atUs: instant, stateHash: text() });
/** What all objects of a cluster were at an instant, when everything due until then had happened: the `stateHash` of a `hash` answer. */
export type Arrival = Taken<typeof arrival>;

export const naming = z.enum(['asked', 'drawn']);
/**
 * Where the chance in names, addresses and identifiers comes from. `asked`: from the seed, from what they are for and how many of that there were, so
 * that nothing else in the log or in a corrected simulation moves them. `drawn`: in the order in which they were made, as the first release did.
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

export const sessionFile = z.object({
  version,
  seed: text(),
  /** Files without it were made when there was only `drawn`. */
  naming: z._default(naming, 'drawn'),
  topology,
  commands: log,
  /** Where the run stood when it was saved. */
  playheadUs: instant,
  /** What a person marked, in the order in which it is shown. It changes nothing in the run. */
  bookmarks: z.optional(list(ownBookmark, 500)),
  /** Futures that were left. Each can be run again, as it has the same seed, naming and topology. */
  futures: z.optional(list(future, MAX_FUTURES)),
  /** What made it. Kubeglass wrote neither this nor `arrivesAt` at first. */
  engine: z.optional(engine),
  /** What the run came to there. Another engine may come to something else. */
  arrivesAt: z.optional(arrival),
});
/** All that a run depends on: replay it and get the same run. A share link is this, compressed. */
export type SessionFile = Taken<typeof sessionFile>;

/** Takes nothing on trust: saved sessions and share links may come from anywhere. Names the first field that is wrong, and those that are unknown. */
export const parseSessionFile = (value: unknown): Checked<SessionFile> => take(sessionFile, value, 'session');
