// Opens a round's cluster.
import type { SessionFile, Topology } from '../../../protocol/index.ts';
import { closePane } from '../../../app/shell/column/panes.ts';
import { whenThere } from '../../../app/shell/links/arrival.ts';
import { partsOf, refuseName } from '../../../app/shell/links/link-name.ts';
import { enterOpenCluster, leaveActivity } from '../../../app/state/activities/activity-switch.ts';
import { keep, kept, navigate, SCRIPTED, store, type Activity } from '../../../app/state/index.ts';
import { lastAction } from '../../../app/state/queries/actions.ts';
import { startSession, whenLoaded } from '../../../app/state/time/waiting.ts';
import { NEW_ATTEMPT, type Attempt } from '../logic/attempt.ts';
import { chainOf, type Chain } from '../logic/chain.ts';
import { ACTION_US, roundNamed, roundOf, sessionOf, type Round, type RoundId } from '../logic/rounds.ts';

/** The keys of a review's questions and rounds, and the index of the one that is open. */
export interface ReviewPlace {
  readonly keys: readonly string[];
  readonly at: number;
}

declare module '../../../app/state/activities/activity.ts' {
  interface ActivityKinds {
    /** A round of "Who acts next?". It has already happened in the open cluster, whose past the stage shows. */
    recall: {
      readonly round: Round;
      readonly chain: Chain;
      /** Where the learner starts, and the branch on which the chain happened. */
      readonly attempt: Attempt;
      readonly branch: number;
      readonly review: ReviewPlace | undefined;
    };
  }
}

const SEEDS = 1_000_000;

const newRound = (id: RoundId): Round => ({ id, seed: Math.floor(Math.random() * SEEDS) });

/** Opens a session that is kept only if the user works in it. Resolves to whether it has loaded and is still open. */
export async function openPrepared(session: SessionFile): Promise<boolean> {
  if (!(await startSession(store(), session, { origin: 'story', paused: true }))) return false;
  await whenLoaded(store());
  return store().session.file.seed === session.seed;
}

/** Enters an activity in the open cluster, with nothing in front of the stage. */
export function enter(activity: Activity): void {
  enterOpenCluster(store(), activity);
  // Leaving leads back to the user's cluster, and the notice would move the answers.
  store().forget(({ key }) => key === 'session-kept');
  closePane('rail');
  closePane('drawer');
  navigate({ mode: 'stage', view: 'cluster' }, SCRIPTED);
}

/** Call this before the loaded cluster is painted, because its present shows how the round ends. */
function begin(round: Round, review?: ReviewPlace, attempt = NEW_ATTEMPT): void {
  const { world, marks, playback } = store();
  const action = lastAction(world)!;
  const chain = chainOf(action, marks.between(action.atUs, Infinity));
  store().clock({ type: 'pause' });
  store().seek(ACTION_US - 1);
  enter({ kind: 'recall', round, chain, attempt, branch: playback.getState().branch, review });
}

/** With an `attempt`, the learner goes on after changing the round's cluster. */
export async function openRound(round: Round, review?: ReviewPlace, attempt?: Attempt): Promise<void> {
  if (await openPrepared(sessionOf(round))) begin(round, review, attempt);
}

/** Starts a round with new names and nodes. */
export const startRound = (id: RoundId, review?: ReviewPlace): Promise<void> => openRound(newRound(id), review);

/** What the browser's Back and Forward buttons lead to. A review's question can't be opened again. */
export async function moveToRound(name: string | undefined): Promise<void> {
  const id = roundNamed(name);
  if (id) await startRound(id);
  else if (/^(recall|review)$/.test(store().activity.current.kind)) await leaveActivity(store());
}

/** The session for `#recall=scale-up`. */
export function linkedSession(opens: string): SessionFile | undefined {
  const id = roundNamed(partsOf(opens).name);
  return id ? sessionOf(newRound(id)) : refuseName(opens);
}

type Place = Pick<Activity<'recall'>, 'round' | 'review' | 'attempt'>;

/** Notes how far the learner is, for a reload of this tab. */
export const keepPlace = (place: Place): void => void keep('kubeglass.round', JSON.stringify(place), 'tab');

/** Starts or continues the round of the cluster that a link or a reload opens in place of `before`. */
export function startOnArrival(before: Topology | null): void {
  whenThere(before, () => {
    const { file } = store().session;
    const round = roundOf(file);
    if (!round) return;
    const place = JSON.parse(kept('kubeglass.round', 'tab') ?? '{}') as Partial<Place>;
    const { review, attempt }: Partial<Place> =
      place.round?.id === round.id && place.round.seed === round.seed ? place : {};
    // A command in the past leaves another future behind.
    if (!file.futures?.length && file.commands.length === sessionOf(round).commands.length)
      begin(round, review, attempt);
    else void openRound(round, review, attempt);
  });
}
