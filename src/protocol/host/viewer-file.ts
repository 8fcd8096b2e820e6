import * as z from 'zod/mini';
import { clockCommand, visibleCommand } from '../commands/commands.ts';
import type { PaceMessage } from './pacing.ts';
import { MAX_COMMAND_LENGTH } from '../sessions/excess.ts';
import { type Checked, instant, list, take, type Taken, text, whole } from '../validation/schema.ts';
import { future, sessionFile } from '../sessions/session-file.ts';

const id = whole(0, 2 ** 52);
/** Long enough for a key such as `pods/default/web` with names of the maximum length. */
const objectKey = text(600);
const objectKeys = list(objectKey, 1_000);
const manifest = text(MAX_COMMAND_LENGTH);

const question = z.discriminatedUnion('about', [
  /** The chain of spans from this one back to its root cause. */
  z.object({ about: z.literal('chain'), span: id }),
  /** The same chain, plus everything else that the root cause led to. */
  z.object({ about: z.literal('story'), span: id }),
  /** All messages about an object since it was last created, by its key. */
  z.object({ about: z.literal('said'), object: objectKey }),
  /** The writes and decisions in a period. For the object keys in `whole`, also reads and notifications. */
  z.object({ about: z.literal('done'), fromUs: instant, toUs: instant, whole: z.optional(objectKeys) }),
  /** The messages in a period, as JSON for chrome://tracing and ui.perfetto.dev. */
  z.object({ about: z.literal('trace'), fromUs: instant, toUs: instant }),
  /** A component's details on a topic. */
  z.object({ about: z.literal('details'), actor: text(), topic: text() }),
  z.object({ about: z.literal('session') }),
  /** Which Secrets the run has stored so far. */
  z.object({ about: z.literal('secrets') }),
  /** The run's current state hash, for saving a session. */
  z.object({ about: z.literal('arrival') }),
  /** Completions for the line up to `cursor`. */
  z.object({
    about: z.literal('completions'),
    terminal: text(40),
    line: text(100_000),
    cursor: whole(0, 100_000),
  }),
  /** The files on the user's machine, including the examples. */
  z.object({ about: z.literal('files') }),
  /** The fields that are allowed under a path of field names in this kind. The path omits list indexes. */
  z.object({ about: z.literal('schema'), apiVersion: text(), kind: text(), path: list(text(), 64) }),
  /** The types that the server serves. */
  z.object({ about: z.literal('kinds') }),
  /** The problems in a manifest that can be found without the API server. */
  z.object({ about: z.literal('problems'), manifest }),
  /**
   * What applying a manifest would change: the current and desired state of its objects, limited to the fields in the
   * manifest or in the last applied configuration.
   */
  z.object({ about: z.literal('live'), manifest }),
  /** What the simulation ignores in the object with this key. */
  z.object({ about: z.literal('notes'), object: text() }),
  z.object({ about: z.literal('hash') }),
]);
/** The queries that a viewer can make about the simulation's internal state. */
export type Question = Taken<typeof question>;

const viewerMessage = z.discriminatedUnion('type', [
  /** `traceFromUs` asks a worker for traced heartbeats from that virtual time on. */
  z.object({ type: z.literal('start'), session: sessionFile, traceFromUs: z.optional(instant) }),
  z.object({ type: z.literal('command'), id, command: visibleCommand }),
  z.object({ type: z.literal('clock'), command: clockCommand }),
  /** Acknowledges that a frame was shown, so that the host can send the next one. */
  z.object({ type: z.literal('ack'), seq: id }),
  /** Tells a server to hold its frames back, or to go on. */
  z.object({ type: z.literal('frames'), on: z.boolean() }),
  /**
   * Rewinds to `atUs` by replay and continues from there, dropping the log's later commands. With `future`, whose log
   * must be the same up to `atUs`, it continues with that log to its end. `resend` means that the viewer no longer has
   * the state at `atUs` and needs everything from the beginning.
   */
  z.object({
    type: z.literal('branch'),
    atUs: instant,
    future: z.optional(future),
    resend: z.optional(z.boolean()),
  }),
  z.object({ type: z.literal('ask'), id, question }),
  /**
   * Replaces the set of objects for which a large cluster's viewer gets full records. Smaller clusters always send full
   * records.
   */
  z.object({ type: z.literal('look'), look: objectKeys }),
  z.object({ type: z.literal('cancel') }),
  /** The viewer has seen a replay's last `progress`, and hasn't canceled it. Only a worker waits for this. */
  z.object({ type: z.literal('proceed') }),
]);
/** The messages from a viewer to a host. `id` is returned with the answer. */
/** Only a worker takes a `PaceMessage`, because a served cluster's clock is shared. */
export type ViewerMessage = Taken<typeof viewerMessage> | PaceMessage;

/** Validates a message received from a viewer. Reports the first invalid field. */
export const parseViewerMessage = (value: unknown): Checked<ViewerMessage> => take(viewerMessage, value, 'message');
