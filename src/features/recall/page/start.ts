// Opens a round's cluster.
import type { SessionFile, Topology } from '../../../protocol/index.ts';
import { closePane } from '../../../app/shell/column/panes.ts';
import { whenThere } from '../../../app/shell/links/arrival.ts';
import { partsOf, refuseName } from '../../../app/shell/links/link-name.ts';
import { enterOpenCluster } from '../../../app/state/activities/activity-switch.ts';
import { navigate, SCRIPTED, store, type Activity } from '../../../app/state/index.ts';
import { noteVisit } from '../../../app/state/navigation/cluster-visit.ts';
import { lastAction } from '../../../app/state/queries/actions.ts';
import type { Asked } from '../../../app/state/session/link-request.ts';
import { startSession, whenLoaded } from '../../../app/state/time/waiting.ts';
import { NEW_ATTEMPT, type Attempt } from '../logic/attempt.ts';
import { chainOf, type Chain } from '../logic/chain.ts';
import { ACTION_US, ROUND_IDS, roundOf, sessionOf, type Round, type RoundId } from '../logic/rounds.ts';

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

/** Starts a round with new names and nodes. */
export async function startRound(id: RoundId, review?: ReviewPlace): Promise<void> {
  const round = newRound(id);
  const session = sessionOf(round);
  if (store().activity.current.kind === 'sandbox') noteVisit(store(), session);
  if (await openPrepared(session)) begin(round, review);
}

/** Opens a round's cluster again, after the learner has changed it. */
export async function resumeRound({ round, review }: Activity<'recall'>, attempt: Attempt): Promise<void> {
  if (await openPrepared(sessionOf(round))) begin(round, review, attempt);
}

/** The session for `#recall=scale-up`. */
export function linkedSession(opens: string): SessionFile | undefined {
  const id = ROUND_IDS.find((one) => one === partsOf(opens).name);
  return id ? sessionOf(newRound(id)) : refuseName(opens);
}

/** A link with a time shows the round's cluster at that time instead. */
export function startOnArrival({ at }: Asked, before: Topology | null): void {
  if (typeof at === 'number') return;
  whenThere(before, () => {
    const round = roundOf(store().session.file);
    if (round) begin(round);
  });
}
