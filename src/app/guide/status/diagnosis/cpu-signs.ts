import type { ContainerReading, LoadReading, ProbeReading } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { recordingOf } from '../../../../world/recording.ts';
import { loadKeyOf } from '../../../state/queries/traffic.ts';
import type { Moment } from './signs.ts';

/** Whether the pod at `ip` was busy while a request waited in it. */
export function wasBusy(
  { world }: Pick<Moment, 'world'>,
  { ip, askedUs }: { readonly ip: string | undefined; readonly askedUs: number },
): boolean {
  const pod = world.ownPods.keys('').find((key) => world.object(key)!.object['status']?.podIP === ip) ?? '';
  return !!recordingOf(world)
    .versions<LoadReading>('readings', loadKeyOf(pod), askedUs + 2 * SECOND_US)
    .at(-1)?.record;
}

/** The shortage of CPU time that made a probe fail. */
export type CpuShortage = NonNullable<ProbeReading['cpu']> & {
  readonly probe: string;
  /** Whether the container hadn't opened any port yet. */
  readonly isStarting: boolean;
};

/** Pods that fail their readiness probe get no traffic, and the last probes before they recover find no shortage. */
const RECENT_FAILURES = 3;

/**
 * Blames the CPU only if a container was short of it when a probe failed, and the probe timed out or the server hadn't
 * started. A busy container can have a wrong port or path too. `key` is the pod's, and `message` its latest warning.
 */
export function cpuShortageOf(
  { world, atUs }: Pick<Moment, 'world' | 'atUs'>,
  key: string,
  container: string,
  message: string,
): CpuShortage | undefined {
  const probe = /^(Liveness|Readiness|Startup) probe/.exec(message)?.[1]?.toLowerCase();
  if (!probe) return undefined;
  const recording = recordingOf(world);
  const failure = recording
    .versions<ProbeReading>('readings', `${key}/${container}/${probe}`, atUs)
    .filter(({ record }) => record?.passed === false)
    .slice(-RECENT_FAILURES)
    .findLast(({ record }) => record!.cpu);
  if (!failure) return undefined;
  const runs = recording.versions<ContainerReading>('readings', `${key}/${container}`, atUs);
  const attempt = runs.findLast((run) => run.atUs <= failure.atUs)?.record?.attempt;
  const isStarting = runs.findLast(({ record }) => record?.attempt === attempt)?.record?.ports.length === 0;
  return isStarting || /deadline exceeded|timeout|timed out/i.test(message)
    ? { ...failure.record!.cpu!, probe, isStarting }
    : undefined;
}
