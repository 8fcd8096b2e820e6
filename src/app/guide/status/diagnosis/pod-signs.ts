import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { ContainerReading, ObjectRecord } from '../../../../protocol/index.ts';
import { whyNotReady, type ContainerSigns, type Warning } from '../../../../read-cluster/not-ready.ts';
import { conditionOf, createdUs, isReady, keyOf, objectsOf, splitObjectKey } from '../../../../read-cluster/objects.ts';
import { workloadKeyOf } from '../../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import { parseSchedulerMessage } from '../../../../read-cluster/scheduler-message.ts';
import { parseTime, SECOND_US } from '../../../../protocol/time.ts';
import { specOf } from '../../../../read-cluster/containers.ts';
import { shortPodName } from '../../../kit/names/pod-names.ts';
import type { World } from '../../../state/index.ts';
import { recordingOf } from '../../../../world/recording.ts';
import { obstaclesIn, withNodeHealth, type Obstacle } from '../obstacles.ts';
import { cpuShortageOf, type CpuShortage } from './cpu-signs.ts';
import { namesOf, type Moment, type Signs } from './signs.ts';

export interface PodSigns extends Signs {
  readonly pod: ObjectRecord;
  readonly isReady: boolean;
  /** How long it has not been Ready since its container started, or how long ago its deletion was due. */
  readonly waitedUs: number;
  /** The scheduler's reasons, most common first. Undefined unless it found no node. */
  readonly obstacles: readonly Obstacle[] | undefined;
  /** Whether the cluster has no node for ordinary pods. */
  readonly hasNoNodes: boolean;
  /** Why its troubled container is waiting, such as `ImagePullBackOff`, or ''. */
  readonly waiting: string;
  /** How that container ended, if it did recently. */
  readonly exit: { readonly exitCode: number; readonly reason?: string } | undefined;
  readonly restarts: number;
  readonly hangs: boolean;
  /** Whether the kubelet recently killed a container because of a probe. */
  readonly isKilled: boolean;
  /** The reason of its latest Warning event that still applies, or ''. */
  readonly warning: string;
  readonly cpu: CpuShortage | undefined;
  readonly isUnknownImage: boolean;
}

export const readingOf = (world: World, pod: ObjectRecord, container: string): ContainerReading | undefined =>
  world.get('readings', `${keyOf(pod)}/${container}`) as ContainerReading | undefined;

/** The last log line of the troubled container's latest run that has ended. '' if it logged nothing. */
export function lastLogLineOf(world: World, { key, exit, values }: PodSigns, atUs: number): string | undefined {
  const ended = recordingOf(world)
    .versions<ContainerReading>('readings', `${key}/${values['container']}`, atUs)
    .findLast(({ record }) => !record || record.exit)?.record;
  return exit && ended?.exit?.code === exit.exitCode ? ended.lastLogLine : undefined;
}

/** The first of the pod's claims that is missing or has no volume. */
function unboundClaim(world: World, { object: { metadata, spec } }: ObjectRecord): string | undefined {
  const volumes: readonly { persistentVolumeClaim?: { claimName: string } }[] = spec.volumes ?? [];
  return volumes
    .flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])
    .find(
      (name) =>
        world.object(`persistentvolumeclaims/${metadata.namespace}/${name}`)?.object['status']?.phase !== 'Bound',
    );
}

/** The probe that made the kubelet kill a container just now, or just before the `troubled` one ended. */
function killingProbe(
  { marks, atUs }: Pick<Moment, 'marks' | 'atUs'>,
  key: string,
  troubled: ContainerSigns | undefined,
): string | undefined {
  const killing = marks.about(key).findLast((mark) => mark.method === 'kubelet.killing' && mark.atUs <= atUs);
  if (!killing) return undefined;
  const endedUs = parseTime(troubled?.exit?.finishedAt) || atUs;
  const graceUs = (Number(killing.params['gracePeriodSeconds']) + 5) * SECOND_US;
  const [, probe] = /(liveness|startup) probe/i.exec(String(killing.params['reason'])) ?? [];
  return endedUs < killing.atUs + graceUs ? probe?.toLowerCase() : undefined;
}

const controlPlaneNodes = (world: World): number =>
  [...world.machinesByRole.keys('control-plane')].filter(
    (name) => world.object(`nodes/${name}`)?.object.spec?.taints?.length,
  ).length;

function obstaclesOf(world: World, message = ''): readonly Obstacle[] {
  const nodes = objectsOf(world, 'nodes').map(({ object }) => object['spec'] ?? {});
  return withNodeHealth(obstaclesIn(message, controlPlaneNodes(world)), nodes);
}

/** Returns what is recorded about a pod, or undefined if it's healthy or has completed. */
export function podSigns(
  { world, marks, atUs }: Moment,
  pod: ObjectRecord,
  warnings: readonly Warning[],
  unknownImages: readonly string[],
): PodSigns | undefined {
  const { metadata, spec, status: podStatus = {} } = pod.object;
  const key = keyOf(pod);
  const { troubled, warning, isUnschedulable, message } = whyNotReady(
    { spec, status: podStatus },
    {
      warnings,
      atUs,
      readingOf: (name) => readingOf(world, pod, name),
      isKilledByProbe: (one) => killingProbe({ marks, atUs }, key, one) !== undefined,
    },
  );
  const { status, exit, waiting = '', hangs = false } = troubled ?? {};
  const ready = isReady(pod);
  const isEvicted = podStatus.reason === 'Evicted';
  if (!metadata.deletionTimestamp && !isEvicted && (podStatus.phase === 'Succeeded' || (ready && !status)))
    return undefined;
  const container: Partial<Container> = status ? specOf(pod, status) : {};
  const changedUs = parseTime(conditionOf(pod, 'Ready')?.lastTransitionTime) || createdUs(pod);
  const startedUs = parseTime(status?.state?.running?.startedAt) || 0;
  const killedBy = killingProbe({ marks, atUs }, key, troubled);
  const root = workloadKeyOf(world, pod);
  const probe = container.livenessProbe ? 'liveness' : container.readinessProbe ? 'readiness' : undefined;
  const faultUs = hangs ? marks.about(`${metadata.namespace}/${metadata.name}/${status!.name}`).at(-1)?.atUs : 0;
  // Timestamps are whole seconds, which can't tell which of two pods is newer.
  const firstUs = marks.about(key).find((mark) => mark.atUs >= createdUs(pod))?.atUs ?? createdUs(pod);
  return {
    key,
    pod,
    group: isEvicted ? nodeNameOf(pod) : root,
    sinceUs: faultUs || (status?.restartCount === 1 || podStatus.phase === 'Failed' ? changedUs : firstUs),
    isReady: ready,
    waitedUs:
      atUs - (metadata.deletionTimestamp ? parseTime(metadata.deletionTimestamp) : Math.max(changedUs, startedUs)),
    obstacles: isUnschedulable ? obstaclesOf(world, message) : undefined,
    hasNoNodes: world.byResource.keys('nodes').length === controlPlaneNodes(world),
    waiting,
    exit,
    restarts: status?.restartCount ?? 0,
    hangs,
    isKilled: killedBy !== undefined,
    cpu: status && warning && cpuShortageOf({ world, atUs }, key, status.name, warning.message),
    warning: warning?.reason ?? '',
    isUnknownImage: unknownImages.includes(container.image ?? ''),
    detail: isUnschedulable ? message && parseSchedulerMessage(message).summary : message,
    values: {
      ...namesOf(pod),
      pod: shortPodName(metadata.name!),
      app: splitObjectKey(root).name,
      node: nodeNameOf(pod),
      status: pod.pod?.status,
      container: status?.name,
      image: container.image,
      limit: container.resources?.limits?.['memory'],
      code: exit?.exitCode,
      previous: status?.state?.running ? ' --previous' : '',
      claim: podStatus.phase === 'Pending' ? unboundClaim(world, pod) : undefined,
      scheduler: spec.schedulerName,
      probe: killedBy ?? probe,
    },
  };
}
