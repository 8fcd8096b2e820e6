import { harmedIn } from '../logic/problems.ts';
import type { FailureOutcome } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { isStill, navigate, store } from '../../../app/state/index.ts';
import { watchFrom } from '../../../app/kit/failures/watch-from.ts';
import { enterActivity, leaveActivity } from '../../../app/state/activities/activity-switch.ts';
import { whenLoaded } from '../../../app/state/time/waiting.ts';

declare module '../../../app/state/activities/activity.ts' {
  interface ActivityKinds {
    /** The stage shows a failure from the report. It has a session of its own, so the user's cluster isn't changed. */
    drill: { readonly outcome: FailureOutcome; readonly workload: string | undefined };
  }
}

export const showsFailure = (): boolean => store().activity.current.kind === 'drill';

/** What the stage showed before the failure. Undefined if it doesn't show one. */
const beforeFailure = () => (showsFailure() ? store().activity.entry?.outer : undefined);

/** The user's cluster at the present, even while the stage shows a failure. */
export const ownSession = async (): Promise<SessionFile> => beforeFailure()?.cluster.session ?? store().session.whole();

const logOf = ({ commands, playheadUs }: SessionFile) => commands.filter(({ atUs }) => atUs <= playheadUs);

/** How long after the last pod is marked not Ready its workload and endpoints have caught up. A drain recovers quickly. */
const SETTLE_US = { node: 2_000_000, zone: 2_000_000, drain: 300_000 } as const;

/** The run and the time that show the harm to `workload`, or else to all of them. Without any, the failure's end. */
function worstMoment(outcome: FailureOutcome, workload: string | undefined): { run: number; atUs: number } {
  const { kind, workloads } = outcome;
  const harms = harmedIn(outcome).map((id) => workloads[id]!.harm!);
  const harm = workload === undefined ? harms[0] : workloads[workload]?.harm;
  if (!harm) return { run: 0, atUs: outcome.atUs };
  // The nodes of a zone are marked NotReady one after the other.
  const together = harms.filter(
    ({ run, atUs }) => kind !== 'drain' && run === harm.run && atUs < harm.atUs + 30_000_000,
  );
  return { run: harm.run, atUs: Math.max(harm.atUs, ...together.map(({ atUs }) => atUs)) + SETTLE_US[kind] };
}

/** Plays the failure that the stage has open from its start. */
export const playFailure = ({ startUs }: FailureOutcome): void => watchFrom(startUs);

/** Opens a failure of the drill on `base` in the App view, at its worst moment. */
export async function showFailure(
  base: SessionFile,
  outcome: FailureOutcome,
  workload: string | undefined,
  wasPlaying: boolean,
): Promise<void> {
  const { notices, replay } = store();
  const earlier = showsFailure();
  const { run, atUs } = worstMoment(outcome, workload);
  const failed = { ...base, commands: [...logOf(base), ...outcome.runs[run]!], playheadUs: atUs };
  const session = { ...failed, commands: logOf(failed) };
  const options = { paused: true, nested: { wasPlaying } };
  replay.pause();
  if (!(await enterActivity(store(), { kind: 'drill', outcome, workload }, session, options))) return;
  // The guide offers the way back to the user's cluster, but not to their work in an earlier failure.
  if (!earlier)
    for (const { id, key } of notices.getState().notices) if (key === 'session-kept') notices.getState().dismiss(id);
  const [namespace, kind, name] = workload?.split('/') ?? [];
  navigate({ mode: 'stage', view: 'app', subject: kind && `${kind.toLowerCase()}s/${namespace}/${name}` });
}

/** Plays a failure once it has loaded, unless the user has moved on or prefers reduced motion. */
export async function playWhenLoaded(outcome: FailureOutcome): Promise<void> {
  await whenLoaded(store());
  const { current } = store().activity;
  if (current.kind === 'drill' && current.outcome === outcome && !isStill()) playFailure(outcome);
}

/** Goes back from a failure to the user's cluster. Resolves to whether the stage now shows that cluster. */
export const leaveFailure = async (): Promise<boolean> => !showsFailure() || leaveActivity(store());
