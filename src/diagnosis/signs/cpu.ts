import type { ContainerReading, ProbeReading } from '../../protocol/index.ts';
import { recordingOf } from '../../world/recording.ts';
import type { Moment } from './signs.ts';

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
  { world, atUs }: Moment,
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
