import type { ElectionTimings } from '../../client-go/index.ts';
import type { Actor } from '../../engine/index.ts';

/** An entry in a profile's plugin list, as in KubeSchedulerConfiguration. */
interface PluginSetEntry {
  readonly name: string;
  readonly weight?: number;
}

export interface PluginSet {
  readonly enabled?: readonly PluginSetEntry[];
  readonly disabled?: readonly PluginSetEntry[];
}

export interface SchedulerProfile {
  readonly schedulerName?: string;
  readonly percentageOfNodesToScore?: number;
  /** By extension point: `multiPoint` for all of them, `filter`, `score` … `*` disables all. */
  readonly plugins?: Readonly<Record<string, PluginSet>>;
  readonly pluginConfig?: readonly { readonly name: string; readonly args?: unknown }[];
}

/** The supported subset of kubescheduler.config.k8s.io/v1 KubeSchedulerConfiguration. */
export interface KubeSchedulerConfiguration {
  readonly percentageOfNodesToScore?: number;
  readonly podInitialBackoffSeconds?: number;
  readonly podMaxBackoffSeconds?: number;
  readonly profiles?: readonly SchedulerProfile[];
  readonly leaderElection?: { readonly leaderElect?: boolean };
  readonly clientConnection?: { readonly qps?: number; readonly burst?: number };
}

export interface KubeSchedulerOptions {
  readonly server: () => Actor;
  /** Defaults to the configuration's value, or else true. */
  readonly leaderElect?: boolean;
  /** --leader-elect-lease-duration, --leader-elect-renew-deadline and --leader-elect-retry-period. */
  readonly election?: ElectionTimings;
  readonly config?: KubeSchedulerConfiguration;
  /** How the process ends when the lease is lost. Default: it crashes. */
  readonly exit?: (self: Actor) => void;
}

export const DEFAULT_SCHEDULER_NAME = 'default-scheduler';
