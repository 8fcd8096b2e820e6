import type { MessageRecord } from './records.ts';

/** What an action is, judged by its effect. `change` is any other write to the API, and `fault` any other fault. */
export type ActionKind =
  | 'scale'
  | 'delete-pod'
  | 'create'
  | 'expose'
  | 'rollout'
  | 'rollback'
  | 'delete'
  | 'autoscale'
  | 'cordon'
  | 'drain'
  | 'remove-node'
  | 'import'
  | 'change'
  | 'add-node'
  | 'node-failure'
  | 'node-repair'
  | 'stop'
  | 'start'
  | 'load'
  | 'fault';

export type StepKind =
  /** The action itself: a write to the API, a fault, or a new rate of requests. */
  | 'stored'
  | 'fault'
  | 'traffic'
  /** A Deployment's ReplicaSet was created or resized. */
  | 'replicaset'
  /** A pod's life. `attached`: its disk was attached to its node. `stuck`: its image can't be pulled, or its container keeps exiting. */
  | 'created'
  | 'scheduled'
  | 'attached'
  | 'started'
  | 'ready'
  | 'stuck'
  | 'finished'
  | 'deleted'
  | 'evicted'
  | 'stopped'
  | 'removed'
  /** Pods were added to a Service's endpoints or taken out, their ports changed, kube-proxy followed, or a load balancer got an address. */
  | 'listed'
  | 'unlisted'
  | 'relisted'
  | 'rules'
  | 'balancer'
  /** A node's life. `requested`: the cluster autoscaler asked for nodes. `reported`: the first heartbeat after a repair. */
  | 'requested'
  | 'registered'
  | 'reported'
  | 'node-ready'
  | 'not-ready'
  | 'tainted'
  | 'untainted'
  | 'node-deleted'
  | 'collected'
  | 'machine-deleted'
  /** A process's life. `candidate`: it found another holder in its Lease. `serving`: the first write that was stored after it. */
  | 'booted'
  | 'candidate'
  | 'lease-expired'
  | 'lost-lease'
  | 'leader'
  | 'serving'
  /** What ended with a control plane machine's power, and what went on. `verb` says which part. */
  | 'halted'
  | 'unaffected'
  /** The effects of load. */
  | 'spread'
  | 'busy'
  | 'queued'
  | 'timed-out'
  | 'measured'
  | 'rescaled'
  | 'caught-up';

export type ActionParams = Readonly<Record<string, string | number | boolean>>;

/** One thing that an actor did because of an action. Equal steps are one step, with a `count`. */
export interface ActionStep {
  readonly kind: StepKind;
  /** Actor IDs, in the order in which they first did it. */
  readonly actors: readonly string[];
  /** When it first and last happened, in virtual µs. */
  readonly atUs: number;
  readonly untilUs: number;
  /** The keys of the first few of the `count` objects that it was done to. */
  readonly objects: readonly string[];
  readonly count: number;
  /** The keys of other objects that it involves, such as a pod's node or Service. */
  readonly related: readonly string[];
  readonly params: ActionParams;
  /** Copies of the messages that led to its first occurrence, oldest first. */
  readonly messages: readonly MessageRecord[];
}

export type WaitKind =
  | 'controller'
  | 'schedule'
  | 'attach'
  | 'start'
  | 'ready'
  | 'finish'
  | 'stop'
  | 'confirm'
  | 'endpoints'
  | 'rules'
  | 'balancer'
  | 'budget'
  | 'collect'
  | 'shutdown'
  | 'notice'
  | 'evict'
  | 'boot'
  | 'report'
  | 'untaint'
  | 'lease'
  | 'serving'
  | 'repair'
  | 'requests'
  | 'measure'
  | 'overload'
  | 'metrics'
  | 'stabilization';

/**
 * Why a step can't happen: a component, the pod's `node` or its container `runtime` is down, the pod fits nowhere, its
 * image can't be pulled, its container keeps exiting or can't be created, or the API server refuses to create it.
 * After a node's failure, the end of its pod is `unconfirmed`, it still has a `disk`, evictions are `paused`, or the
 * failure is `tolerated` for good.
 */
export type ActionObstacle =
  | 'kube-apiserver'
  | 'etcd'
  | 'kube-scheduler'
  | 'kube-controller-manager'
  | 'node'
  | 'runtime'
  | 'unschedulable'
  | 'image'
  | 'crash'
  | 'config'
  | 'refused'
  | 'unconfirmed'
  | 'disk'
  | 'paused'
  | 'tolerated';

/** The step that an open action needs next. */
export interface ActionWait {
  readonly kind: WaitKind;
  /** The keys of the first few of the `count` objects that wait. */
  readonly objects: readonly string[];
  readonly count: number;
  readonly obstacle?: ActionObstacle;
  /** When a timer ends the wait, in virtual µs. */
  readonly dueUs?: number;
}

/**
 * A node's pod: a Job `gaveUp` on it, its replacement has `kept` or `emptied` its data or has to `rerun` a Job's work,
 * or it stays there as a `daemon`.
 */
export type Fate = 'gaveUp' | 'emptied' | 'kept' | 'rerun' | 'daemon';

export interface ActionResult {
  /**
   * - `done`: its objects settled.
   * - `failed`: Kubernetes or kubectl gave up, or the new pods were deleted before they were Ready.
   * - `repaired`: the fault ended first.
   * - `superseded`: a later action took over its objects.
   * - `dropped`: too many later actions are open to follow this one too.
   */
  readonly outcome: 'done' | 'failed' | 'repaired' | 'superseded' | 'dropped';
  /** When the last thing that belongs to it happened, in virtual µs. */
  readonly atUs: number;
  /** What it still waited for, if it was superseded or dropped. */
  readonly wait?: ActionWait;
  /** The Ready pods of its workloads, or the pods on its nodes. */
  readonly pods: number;
  /** The pods that were created for it and became Ready. */
  readonly newPods: number;
  /** The keys of the first few lost pods that had no controller. */
  readonly unreplaced: readonly string[];
  /** The key of the first object with each fate. */
  readonly fates: Readonly<Partial<Record<Fate, string>>>;
}

/** The users' requests that ended between an action and the closing of its record. */
export interface ActionRequests {
  readonly answered: number;
  readonly failed: number;
  /** When the first failed request was sent, and when the last failure was counted, in virtual µs. */
  readonly firstFailedUs?: number;
  readonly lastFailedUs?: number;
  /** Whether another action's fault or overload lasted into that time. */
  readonly isShared: boolean;
}

/** A pod that an action deleted or evicted from a node. */
export interface LostPod {
  readonly key: string;
  readonly node: string;
  /** The key of the new pod, if its workload lost exactly this one and got exactly that one. */
  readonly replacement?: string;
}

/**
 * What one command or fault caused. A command that changed nothing has no record. It closes when its steps and the
 * requests that were under way have ended, and then never changes. It gets its `result` at that time, except for a
 * `fault` or a `node-repair`, which gets it after its last step.
 */
export interface ActionRecord {
  /** Counts up from 1. It's also the key in the `actions` table. */
  readonly id: number;
  readonly atUs: number;
  readonly kind: ActionKind;
  /** The keys of the first few of its `count` objects, or actor IDs. The first is the main one. */
  readonly subjects: readonly string[];
  readonly count: number;
  readonly params: ActionParams;
  /** The user's kubectl or helm command that caused it. Absent for a storm's or a lesson's, or if it isn't certain. */
  readonly line?: string;
  /** In the order in which they first happened. */
  readonly steps: readonly ActionStep[];
  /** The first few. Absent if there are none. */
  readonly lost?: readonly LostPod[];
  /** Whether steps were left out because another action could have caused them too. */
  readonly isShared: boolean;
  readonly wait?: ActionWait;
  readonly result?: ActionResult;
  readonly closedUs?: number;
  /** Set on closing, if there were any. */
  readonly requests?: ActionRequests;
}
