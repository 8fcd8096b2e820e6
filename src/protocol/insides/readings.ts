// Measurements that components make and no API object stores. The `readings` table has the latest of each, keyed by
// `about/part`, until the object that it is about is deleted.
import type { ProbeType } from './kubelet.ts';
import type { CallsReading } from './calls.ts';
import type { LookupsReading } from './lookups.ts';

interface Subject {
  /** The key of the object that it is about, and that object's UID on its node or in the API. */
  readonly about: string;
  readonly uid: string;
  /** Tells the readings of one object apart. */
  readonly part: string;
}

/** A container's main process. It's reported when it starts, hangs or exits, and when its memory use changes. */
export interface ContainerReading extends Subject {
  readonly type: 'container';
  readonly container: string;
  /** The number of restarts before this run. */
  readonly attempt: number;
  readonly startedAtUs: number;
  readonly hangs: boolean;
  /** Above the container's limit, this is what it tried to use. */
  readonly memoryBytes: number;
  /** Whether its server is still computing its start. Reported only for a start that may be long. */
  readonly isStarting?: boolean;
  /** Set if a placeholder runs, because Kubeglass doesn't know the image. */
  readonly isUnknownImage?: boolean;
  readonly ports: readonly number[];
  readonly exit?: { readonly code: number; readonly reason: string };
  /**
   * After an exit, the start of the last message in its log, or '' if there is none. Viewers who may not
   * read Secrets don't get it.
   */
  readonly lastLogLine?: string;
  /** After an exit, the last lines of its log, for the same viewers. */
  readonly logTail?: readonly string[];
}

/** One run of a probe. */
export interface ProbeReading extends Subject {
  readonly type: 'probe';
  readonly container: string;
  readonly probe: ProbeType;
  readonly passed: boolean;
  /** How long the kubelet waited for the result. */
  readonly tookUs: number;
  /** How many runs in a row had this result. */
  readonly inARow: number;
  /** Set if it failed while the container waited for CPU time: at its limit, behind others, or with the whole node. */
  readonly cpu?: { readonly cause: 'throttled' | 'contended' | 'overloaded'; readonly millicores: number } | undefined;
}

/** One calculation of the HPA controller, for the metric that asks for the most replicas. */
export interface AutoscalerReading extends Subject, AutoscalerMath {
  readonly type: 'autoscaler';
  readonly current: number;
  /** The formula's result. `replicas` is what remains of it after stabilization and limits. */
  readonly recommended: number;
  readonly replicas: number;
  /** The reason of the ScalingLimited condition, such as `TooManyReplicas`. */
  readonly limit: string;
  /** The scale-down stabilization window that keeps the current replicas, if one does. */
  readonly window?: { readonly fromUs: number; readonly toUs: number };
  /** The highest result in that window, which the HPA used instead of `recommended`. */
  readonly highest?: number;
}

/** The HPA's formula is `ceil(pods × value ÷ target)`. Amounts are in thousandths of a core or of a byte. */
export interface AutoscalerMath {
  readonly resource: string;
  readonly unit: 'percent' | 'amount';
  readonly pods: number;
  /** The average of the measured pods. `value` also includes what is assumed for pods without metrics. */
  readonly measured: number;
  readonly value: number;
  readonly target: number;
}

/** The next times at which a CronJob is due. */
export interface ScheduleReading extends Subject {
  readonly type: 'schedule';
  readonly dueUs: readonly number[];
}

/** The CPU use and the queue of a pod's busiest server, about once a second. An idle pod has none. */
export interface LoadReading extends Subject {
  readonly type: 'load';
  /** No container can have this name. */
  readonly part: '@load';
  readonly millicores: number;
  /** What its use is compared with: its limit, or else its request, or else one CPU. */
  readonly basis: 'limit' | 'request' | 'core';
  readonly basisMillicores: number;
  /** The requests that wait for CPU time. */
  readonly waiting: number;
  /** How long the last of them has to wait. Absent if there are none. */
  readonly waitUs?: number;
  /** Whether they wait because of a CPU limit. Otherwise the node has no more CPU time for them. */
  readonly isThrottled: boolean;
}

/** A pod's latest request to the API server with one verb and resource. What doesn't apply is ''. */
export interface ApiRequestReading extends Subject {
  readonly type: 'api-request';
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly name: string;
  readonly subresource: string;
  /** The response's HTTP status, and the reason of a failure, such as `Forbidden`. */
  readonly code: number;
  readonly reason: string;
  readonly atUs: number;
}

/** Where the stage draws a node's pods. The node's name is '' for the pods without one. */
export interface SlotsReading extends Subject {
  readonly type: 'slots';
  /** The key of the pod in each slot. A pod that has left stays listed until its slot is reused or its gap closes. */
  readonly pods: readonly string[];
  /** The number of slots to make room for. */
  readonly room: number;
}

export type Reading =
  | SlotsReading
  | ApiRequestReading
  | LoadReading
  | CallsReading
  | LookupsReading
  | ContainerReading
  | ProbeReading
  | AutoscalerReading
  | ScheduleReading;
