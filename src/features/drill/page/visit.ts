import { createStore } from 'zustand/vanilla';
import type { FailureOutcome } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { pageState, setPage, store, type PlaybackState } from '../../../app/state/index.ts';
import { breakpoints } from '../../../app/ui/breakpoints.ts';

/** The user's cluster, as it was when the stage switched to a failure. */
interface OwnCluster {
  readonly session: SessionFile;
  /** The ID that it's saved under. Undefined for a served cluster. */
  readonly place: string | undefined;
  readonly wasPlaying: boolean;
  readonly lesson: string | null;
}

/** A failure that the stage shows. It has a session of its own, so the user's cluster isn't changed. */
interface Visit {
  readonly outcome: FailureOutcome;
  readonly place: string;
  readonly own: OwnCluster;
}

export const visit = createStore<Visit | undefined>()(() => undefined);

/** Resolves once no session is starting or replaying. */
export function whenLoaded(): Promise<void> {
  const { playback } = store();
  const isLoaded = ({ ready, progress }: PlaybackState): boolean => ready && !progress;
  return new Promise((resolve) => {
    if (isLoaded(playback.getState())) return resolve();
    const stop = playback.subscribe((state) => void (isLoaded(state) && (stop(), resolve())));
  });
}

/** The user's cluster at the present, even while the stage shows a failure. */
export const ownSession = async (): Promise<SessionFile> => visit.getState()?.own.session ?? store().session.whole();

/** Starts a session and resolves to whether it opened. The user can cancel, or open something else first. */
async function open(next: SessionFile, options: { place?: string; origin?: 'story'; paused: boolean }) {
  const { session, playback } = store();
  const { topology } = playback.getState();
  session.start(next, options);
  await whenLoaded();
  const { seed, commands } = session.file;
  return playback.getState().topology !== topology && seed === next.seed && commands.length === logOf(next).length;
}

const logOf = ({ commands, playheadUs }: SessionFile) => commands.filter(({ atUs }) => atUs <= playheadUs);

let stopWatching = (): void => {};

function setVisit(next: Visit | undefined): void {
  stopWatching();
  visit.setState(next, true);
  setPage({ showsFailure: next !== undefined });
  const { playback, session } = store();
  if (next) stopWatching = playback.subscribe(() => void (session.saved.present === next.place || setVisit(undefined)));
}

/** Shows a failure of the drill on `base`, paused. With `service`, shows the worst moment for that Service. */
export async function showFailure(
  base: SessionFile,
  outcome: FailureOutcome,
  service: string | undefined,
  wasPlaying: boolean,
): Promise<void> {
  const { session, selection, notices, settings } = store();
  const earlier = visit.getState();
  const own = earlier?.own ?? {
    session: await session.whole(),
    place: session.isServed ? undefined : session.saved.present,
    wasPlaying,
    lesson: pageState.getState().lesson,
  };
  const { run, atUs } = service ? outcome.services[service]! : { run: 0, atUs: outcome.atUs };
  const failed = { ...base, commands: [...logOf(base), ...outcome.runs[run]!], playheadUs: atUs };
  setPage({ dialog: null, lesson: null, mode: 'stage' });
  // The guide explains what has happened, and the Break panel would hide it.
  settings.getState().change({ railTab: '' });
  // Like a story's, this session is private on a server, and is kept only if the user works in it.
  if (!(await open({ ...failed, commands: logOf(failed) }, { origin: 'story', paused: true }))) return;
  setVisit({ outcome, place: session.saved.present, own });
  // The bar above the stage offers the way back to the user's cluster, but not to their work in an earlier failure.
  if (!earlier)
    for (const { id, key } of notices.getState().notices) if (key === 'session-kept') notices.getState().dismiss(id);
  const key = service ? `services/${service}` : outcome.kind === 'zone' ? undefined : `nodes/${outcome.target}`;
  // On a narrow screen, the inspector would cover the stage.
  if (key && !matchMedia(breakpoints.narrow).matches) selection.getState().select({ kind: 'object', key }, 'overview');
}

/** Goes back from a failure to the user's cluster. Resolves to whether the stage now shows that cluster. */
export async function leaveFailure(): Promise<boolean> {
  const own = visit.getState()?.own;
  if (!own) return true;
  if (own.place === undefined) await store().open('');
  else if (!(await open(own.session, { place: own.place, paused: !own.wasPlaying }))) return false;
  setVisit(undefined);
  setPage({ lesson: own.lesson });
  return true;
}

/**
 * Moves the user's cluster on to `next`, whose log must start with the cluster's own. Its slides and other branches
 * stay. Resolves to false if that didn't happen.
 */
export async function continueOwnCluster({ commands, playheadUs }: SessionFile): Promise<boolean> {
  const { arrivesAt, ...own } = await ownSession();
  const place = visit.getState()?.own.place ?? store().session.saved.present;
  return open({ ...own, commands, playheadUs }, { place, paused: true });
}

/** Whether the user's cluster is run by a server or by a lesson, which must see each command as it's given. */
export function isOwnClusterManaged(): boolean {
  const own = visit.getState()?.own;
  return own ? !own.place || own.lesson !== null : store().session.isServed || pageState.getState().lesson !== null;
}
