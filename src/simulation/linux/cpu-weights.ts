import { groupBy } from '../../protocol/collections.ts';
import type { LinuxProcess } from './process.ts';

/**
 * The `cpu.weight` of a CPU request: 1 without one, and 39 for one CPU. Source: kubernetes v1.32 pkg/kubelet/cm,
 * MilliCPUToShares and getCPUWeight.
 */
export function cpuWeight(requestMillicores: number): number {
  const shares = Math.min(262_144, Math.max(2, Math.floor((requestMillicores * 1_024) / 1_000)));
  return 1 + Math.floor(((shares - 2) * 9_999) / 262_142);
}

/** A cgroup, or the threads in one. Amounts are in millicores. */
export interface Claim {
  readonly weight: number;
  /** The most that it can use: its limit, or what its threads want. */
  most: number;
  readonly children?: readonly Claim[];
  /** Set by `divide`. */
  granted: number;
}

const wantOf = ({ most, children }: Claim): number =>
  Math.min(most, children?.reduce((sum, child) => sum + wantOf(child), 0) ?? most);

/** Divides CPU time by weight, at every level. What a claim can't use goes to its siblings. */
export function divide(millicores: number, claims: readonly Claim[]): void {
  let [left, weights] = [millicores, claims.reduce((sum, { weight }) => sum + weight, 0)];
  const wants = claims.map((claim) => ({ claim, want: wantOf(claim) }));
  for (const { claim, want } of wants.sort((a, b) => a.want / a.claim.weight - b.want / b.claim.weight)) {
    claim.granted = Math.min(want, (left * claim.weight) / weights);
    [left, weights] = [left - claim.granted, weights - claim.weight];
    if (claim.children) divide(claim.granted, claim.children);
  }
}

const group = (requestMillicores: number, children: readonly Claim[], most = Infinity): Claim => ({
  weight: cpuWeight(requestMillicores),
  most,
  children,
  granted: 0,
});

/**
 * Arranges the busy containers' claims as the kubelet does: Guaranteed pods beside one cgroup for the Burstable pods and
 * one for the BestEffort pods. Idle containers count toward their parents' weights. Source: kubernetes v1.32
 * pkg/kubelet/cm/qos_container_manager_linux.go.
 */
export function kubepods(processes: readonly LinuxProcess[], claims: ReadonlyMap<LinuxProcess, Claim>): Claim[] {
  const pods = groupBy(processes, ({ options: { cgroup } }) => cgroup.slice(0, cgroup.lastIndexOf('/')));
  const classes: Record<string, Claim[]> = { Guaranteed: [], Burstable: [], BestEffort: [] };
  let burstable = 0;
  for (const containers of pods.values()) {
    const { qosClass = 'BestEffort', podRequestMillicores, podLimitMillicores } = containers[0].options.cpuShare ?? {};
    const request =
      podRequestMillicores ??
      containers.reduce((sum, { options }) => sum + (options.cpuShare?.requestMillicores ?? 0), 0);
    const busy = containers.flatMap((process) => claims.get(process) ?? []);
    if (qosClass === 'Burstable') burstable += request;
    if (busy.length > 0) classes[qosClass].push(group(request, busy, podLimitMillicores));
  }
  return [...classes.Guaranteed, group(burstable, classes.Burstable), group(0, classes.BestEffort)];
}
