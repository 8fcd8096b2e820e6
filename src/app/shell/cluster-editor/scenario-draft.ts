import type { Topology } from '../../../protocol/index.ts';

/** A scenario that's still being edited. Any field may be missing or invalid. */
export interface ScenarioDraft {
  readonly name?: unknown;
  readonly kubernetesVersion?: unknown;
  readonly seed?: unknown;
  readonly nodes?: unknown;
  readonly hollow?: unknown;
  readonly runtime?: unknown;
  readonly proxyMode?: unknown;
  readonly ipvsScheduler?: unknown;
  readonly networkPlugin?: unknown;
  readonly storage?: unknown;
  readonly metrics?: unknown;
  readonly cloud?: unknown;
  readonly autoscaler?: { readonly min?: unknown; readonly max?: unknown };
  readonly dns?: unknown;
  readonly ingress?: unknown;
  readonly gateway?: unknown;
  readonly controlPlane?: Partial<Topology['controlPlane']>;
}

export const shown = (value: unknown): string => (value === undefined || value === null ? '' : String(value));
