import type { ContainerStateTerminated, ContainerStatus, Pod } from 'kubernetes-types/core/v1.d.ts';
import { append } from '../protocol/collections.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import type { ContainerReading } from '../protocol/index.ts';
import { parseTime } from '../protocol/time.ts';
import { unfinishedInitsOf } from './containers.ts';

/** A Warning event. */
export interface Warning {
  readonly reason: string;
  readonly message: string;
  readonly atUs: number;
}

/** What is known about a pod besides its object. */
export interface PodContext {
  /** Its Warning events, newest first. */
  readonly warnings?: readonly Warning[] | undefined;
  /** The virtual time. Without it, every exit counts as recent. */
  readonly atUs?: number;
  readonly readingOf?: (container: string) => ContainerReading | undefined;
  /** Whether the kubelet recently killed the troubled container because of a probe. */
  readonly isKilledByProbe?: (container: ContainerSigns | undefined) => boolean;
}

export interface ContainerSigns {
  readonly status: ContainerStatus;
  /** Why it's waiting, such as `ImagePullBackOff`. */
  readonly waiting: string | undefined;
  /** How it last ended, and whether it has run for a minute since. */
  readonly exit: ContainerStateTerminated | undefined;
  readonly isSteady: boolean;
  readonly hangs: boolean;
}

export interface NotReady {
  /** Init containers come first. Those that have succeeded are left out. */
  readonly containers: readonly ContainerSigns[];
  /** The container that is most likely to be the trouble. In a Ready pod, one that hangs or has restarted. */
  readonly troubled: ContainerSigns | undefined;
  /** The latest Warning event that still applies. */
  readonly warning: Warning | undefined;
  readonly isUnschedulable: boolean;
  /** The cause in Kubernetes' own words, if it reports one. */
  readonly message: string | undefined;
  /** How far the pod has come, such as `ContainerCreating`. Use it if there is no `message`. */
  readonly progress: string;
}

/** A container that has restarted counts as troubled for this long, so that a slow crash loop doesn't look healthy. */
const RESTARTED_US = 60_000_000;

/** The Warning events by the UID of the object that they are about, newest first. */
export function warningsByObject(events: readonly KubeObject[]): ReadonlyMap<string, readonly Warning[]> {
  const byObject = new Map<string, Warning[]>();
  for (const { type, reason, message, involvedObject, lastTimestamp, eventTime } of events) {
    if (type !== 'Warning') continue;
    append(byObject, involvedObject?.uid, { reason, message, atUs: parseTime(lastTimestamp ?? eventTime) });
  }
  for (const warnings of byObject.values()) warnings.sort((a, b) => b.atUs - a.atUs);
  return byObject;
}

function containerSigns(status: ContainerStatus, { atUs, readingOf }: PodContext): ContainerSigns {
  const { hangs = false, exit } = readingOf?.(status.name) ?? {};
  const ended = status.state?.terminated ?? status.lastState?.terminated;
  return {
    status,
    waiting: status.state?.waiting?.reason,
    // After a reboot, every container has ended for an unknown reason.
    exit: ended?.reason?.endsWith('Unknown') ? undefined : ended,
    isSteady: atUs !== undefined && atUs - parseTime(status.state?.running?.startedAt) > RESTARTED_US,
    hangs: hangs && !exit,
  };
}

/** Whether a warning is about a probe whose failures make the kubelet restart the container. */
export const isFatalProbe = ({ message }: Warning): boolean => /^(Liveness|Startup)/.test(message);

function relevantWarning(
  troubled: ContainerSigns | undefined,
  { warnings, isKilledByProbe }: PodContext,
): Warning | undefined {
  if (!warnings?.length) return undefined;
  if (isKilledByProbe?.(troubled)) return warnings.find(isFatalProbe);
  const startedUs = parseTime(troubled?.status.state?.running?.startedAt) || 0;
  return warnings.find(({ atUs, reason }) => atUs >= startedUs && reason !== 'FailedScheduling');
}

/** Why a container is waiting. The message of a back-off doesn't say why. */
function waitingMessage(status: ContainerStatus | undefined, warnings: readonly Warning[] = []): string | undefined {
  const { reason = '', message } = status?.state?.waiting ?? {};
  if (reason === 'CrashLoopBackOff') return status?.lastState?.terminated?.message;
  const pull = reason.includes('Image') ? warnings.find((one) => one.message.startsWith('Failed to pull')) : undefined;
  return pull?.message ?? message;
}

function progressOf(
  { conditions = [], phase = '' }: NonNullable<Pod['status']>,
  all: readonly ContainerStatus[],
): string {
  const waiting = all.find(({ state }) => state?.waiting)?.state?.waiting;
  const condition = conditions.find(({ status, message }) => status === 'False' && message);
  return waiting?.message ?? waiting?.reason ?? condition?.message ?? phase;
}

/** Explains why a pod isn't Ready. It doesn't check whether the pod is Ready, finished or being deleted. */
export function whyNotReady({ spec, status = {} }: Pick<Pod, 'spec' | 'status'>, context: PodContext = {}): NotReady {
  const statuses = [...unfinishedInitsOf(status), ...(status.containerStatuses ?? [])];
  const containers = statuses.map((one) => containerSigns(one, context));
  const isDone = (one: ContainerSigns): boolean =>
    spec?.restartPolicy !== 'Always' && one.status.state?.terminated?.exitCode === 0;
  const troubled =
    containers.find(({ hangs }) => hangs) ??
    containers.find((one) => !one.status.ready && !isDone(one)) ??
    containers.find((one) => !one.status.ready) ??
    containers.find(({ exit, isSteady }) => exit && !isSteady) ??
    containers.find(({ exit }) => exit);
  const warning = relevantWarning(troubled, context);
  const scheduled = status.conditions?.find(({ type }) => type === 'PodScheduled');
  const isUnschedulable = scheduled?.reason === 'Unschedulable' && !spec?.nodeName;
  return {
    containers,
    troubled,
    warning,
    isUnschedulable,
    message: isUnschedulable
      ? scheduled.message
      : (status.message ?? waitingMessage(troubled?.status, context.warnings) ?? warning?.message),
    progress: progressOf(status, statuses),
  };
}
