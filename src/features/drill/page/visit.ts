import type { FailureOutcome } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { hasLesson, setPage, store } from '../../../app/state/index.ts';
import { breakpoints } from '../../../app/ui/breakpoints.ts';
import { enterActivity, leaveActivity } from '../../../app/state/activity-switch.ts';
import { startSession } from '../../../app/state/waiting.ts';

declare module '../../../app/state/activity.ts' {
  interface ActivityKinds {
    /** The stage shows a failure from the report. It has a session of its own, so the user's cluster isn't changed. */
    drill: { readonly outcome: FailureOutcome };
  }
}

export const showsFailure = (): boolean => store().activity.current.kind === 'drill';

/** What the stage showed before the failure. Undefined if it doesn't show one. */
const beforeFailure = () => (showsFailure() ? store().activity.entry?.outer : undefined);

/** The user's cluster at the present, even while the stage shows a failure. */
export const ownSession = async (): Promise<SessionFile> => beforeFailure()?.cluster.session ?? store().session.whole();

const logOf = ({ commands, playheadUs }: SessionFile) => commands.filter(({ atUs }) => atUs <= playheadUs);

/** Shows a failure of the drill on `base`, paused. With `service`, shows the worst moment for that Service. */
export async function showFailure(
  base: SessionFile,
  outcome: FailureOutcome,
  service: string | undefined,
  wasPlaying: boolean,
): Promise<void> {
  const { selection, notices, settings } = store();
  const earlier = showsFailure();
  const { run, atUs } = service ? outcome.services[service]! : { run: 0, atUs: outcome.atUs };
  const failed = { ...base, commands: [...logOf(base), ...outcome.runs[run]!], playheadUs: atUs };
  setPage({ dialog: null, mode: 'stage' });
  // The guide explains what has happened, and the Break panel would hide it.
  settings.getState().change({ railTab: '' });
  const session = { ...failed, commands: logOf(failed) };
  const options = { paused: true, nested: { wasPlaying } };
  if (!(await enterActivity(store(), { kind: 'drill', outcome }, session, options))) return;
  // The bar above the stage offers the way back to the user's cluster, but not to their work in an earlier failure.
  if (!earlier)
    for (const { id, key } of notices.getState().notices) if (key === 'session-kept') notices.getState().dismiss(id);
  const key = service ? `services/${service}` : outcome.kind === 'zone' ? undefined : `nodes/${outcome.target}`;
  // On a narrow screen, the inspector would cover the stage.
  if (key && !matchMedia(breakpoints.narrow).matches) selection.getState().select({ kind: 'object', key }, 'overview');
}

/** Goes back from a failure to the user's cluster. Resolves to whether the stage now shows that cluster. */
export const leaveFailure = async (): Promise<boolean> => !showsFailure() || leaveActivity(store());

/**
 * Moves the user's cluster on to `next`, whose log must start with the cluster's own. Its slides and other branches
 * stay. Resolves to false if that didn't happen.
 */
export async function continueOwnCluster({ commands, playheadUs }: SessionFile): Promise<boolean> {
  const { arrivesAt, ...own } = await ownSession();
  const place = beforeFailure()?.cluster.place ?? store().session.saved.present;
  return startSession(store(), { ...own, commands, playheadUs }, { place, paused: true });
}

/** Whether the user's cluster is run by a server or by a lesson, which must see each command as it's given. */
export function isOwnClusterManaged(): boolean {
  const { activity, session } = store();
  const before = beforeFailure();
  if (!before) return session.isServed || hasLesson(activity.current);
  return !before.cluster.place || before.entry?.activity.lesson !== undefined;
}
