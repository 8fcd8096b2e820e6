import type { ActionRecord } from './actions.ts';
import type { Timings } from '../scenarios/timings.ts';
import type { HostRecord } from '../insides/kubelet.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import type { InspectionOf, Inspections, Reading } from '../insides/index.ts';

/** CPU in millicores and memory in bytes. */
export interface Amounts {
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
}

/** Values derived from a Pod: its `kubectl get pods` columns and its resources as its node counts them. */
export interface PodSummary {
  /** The STATUS column: `Running`, `Init:0/1`, `CrashLoopBackOff`. */
  readonly status: string;
  /** The number of ready containers, out of `total`. Both include sidecars. */
  readonly ready: number;
  readonly total: number;
  readonly restarts: number;
  /** The total requests of all containers, plus overhead. */
  readonly requests: Amounts;
  /** The pod's limits. An absent resource is unlimited. */
  readonly limits: Partial<Amounts>;
  /** Set while a resize is pending or in progress. `requests` then has what the scheduler counts. */
  readonly resize?: ResizeSummary;
  /** When the pod will be evicted because of a node taint, in virtual µs. Absent if no eviction is scheduled. */
  readonly evictedAtUs?: number;
}

/** An in-place resize that hasn't completed, with the pod's total requests before and after it. */
interface ResizeSummary {
  readonly state: 'Deferred' | 'Infeasible' | 'InProgress' | 'Error';
  readonly from: Amounts;
  readonly to: Amounts;
  /** The kubelet's explanation, or ''. */
  readonly message: string;
}

/** Values derived from a Node. */
export interface NodeSummary {
  /** The STATUS column of `kubectl get nodes`: `Ready`, `NotReady,SchedulingDisabled`. */
  readonly status: string;
  /** The part of the node's resources that is available to Pods. */
  readonly allocatable: Amounts;
}

/**
 * A cell of a table from kube-apiserver. Strings may contain timestamps in place of ages, which `cellText` resolves.
 */
export type Cell = string | number | boolean | null;

/**
 * An API object as it's stored. The other fields are derived with the same functions that the simulated components use.
 */
export interface ObjectRecord {
  readonly resource: string;
  readonly object: KubeObject;
  /** The `kubectl get` columns other than the name, in order and keyed by heading: `Ready`, `Up-to-date`. */
  readonly cells: Readonly<Record<string, Cell>>;
  /** Set for every Pod. */
  readonly pod?: PodSummary;
  /** Set for every Node. */
  readonly node?: NodeSummary;
}

export type ActorState = 'running' | 'frozen' | 'stopped';

/** A simulated process. `inspection` is its internal state for the inspector, or null if it has none right now. */
export interface ActorRecord {
  readonly id: string;
  readonly component: string;
  readonly machine: string;
  readonly state: ActorState;
  readonly starts: number;
  readonly inspection: InspectionOf<string> | null;
  /** When it exited, and when its supervisor will restart it. Absent if it's running or won't be restarted. */
  readonly restart?: { readonly fromUs: number; readonly atUs: number };
  /** What a Kubernetes component or etcd runs or last ran, such as `v1.37.2`. Only on bare machines, which can be upgraded. */
  readonly version?: string;
  /** The version that the cluster started with, if it's another one. */
  readonly initialVersion?: string;
  /** What a component's own flags and files set. Only on bare machines, where they replace the topology's timings. */
  readonly timings?: Timings;
  /** Only a kubelet has this. Unlike its inspection, it's there while the kubelet is down. */
  readonly host?: HostRecord;
}

/**
 * Returns a process's inspection if it's one of these components. Returns undefined for other components, or if it has
 * none right now.
 */
export const inspectionOf = <Component extends keyof Inspections>(
  record: ActorRecord | undefined,
  ...components: readonly Component[]
): Inspections[Component] | undefined =>
  (components as readonly string[]).includes(record?.component ?? '')
    ? ((record!.inspection as Inspections[Component] | null) ?? undefined)
    : undefined;

/** An `etcd` machine runs only an etcd member. */
type MachineRole = 'control-plane' | 'etcd' | 'worker' | 'outside';

export interface MachineRecord {
  readonly name: string;
  readonly role: MachineRole;
  /** Set for minikube's control plane machine, which is meant to run the user's pods. */
  readonly isAlsoWorker?: boolean;
  readonly zone: string;
  readonly powered: boolean;
  /** The machine's container runtime. Default: containerd. */
  readonly runtime?: 'crio' | 'dockerd';
  /** The resources that a fault has filled up from outside Kubernetes. Absent if there are none. */
  readonly filled?: readonly ('disk' | 'memory')[];
}

export const isWorker = (machine: MachineRecord | undefined): boolean =>
  machine?.role === 'worker' || machine?.isAlsoWorker === true;

/** An active fault on the links between two network locations. */
export interface LinkRecord {
  readonly a: string;
  readonly b: string;
  readonly cut: boolean;
  readonly extraUs: number;
}

/** The type of each table's records. */
export interface RecordOf {
  objects: ObjectRecord;
  actors: ActorRecord;
  machines: MachineRecord;
  links: LinkRecord;
  readings: Reading;
  actions: ActionRecord;
}

/** The tables of the world, each a map from key to record. Object keys: `<resource>/<namespace>/<name>` or `<resource>/<name>`. */
export type Tables = { readonly [Name in keyof RecordOf]: ReadonlyMap<string, RecordOf[Name]> };

export type TableName = keyof Tables;
export type TableRecord = RecordOf[TableName];

export type MessageKind = 'request' | 'response' | 'watch' | 'heartbeat' | 'raft' | 'cri' | 'packet';
export type MessageFate = 'flying' | 'delivered' | 'held' | 'lost';

/** A network message. `from` and `to` are actor IDs. `cause` is the span that caused it, or 0 for none. */
export interface MessageRecord {
  readonly id: number;
  readonly cause: number;
  readonly kind: MessageKind;
  readonly from: string;
  readonly to: string;
  readonly method: string;
  readonly about: string;
  readonly sentUs: number;
  readonly receivedUs: number;
  readonly fate: MessageFate;
  /** True for routine messages that Auto tempo doesn't slow down for, such as heartbeats, probes and users' traffic. */
  readonly background?: boolean;
}

export type MarkKind = 'command' | 'commit' | 'why' | 'fault';

/** A point-in-time event in an actor. For `why`, `method` is a message key and `params` holds its values. */
export interface MarkRecord {
  readonly id: number;
  readonly cause: number;
  readonly kind: MarkKind;
  readonly actor: string;
  readonly method: string;
  readonly about: string;
  readonly atUs: number;
  readonly params: Readonly<Record<string, string | number | boolean>>;
}

export type SpanRecord = MessageRecord | MarkRecord;

/**
 * The period in which an actor worked because of a span, from its first to its last activity. Overlapping periods are
 * in different rows.
 */
export interface WorkRecord {
  readonly span: number;
  readonly actor: string;
  readonly fromUs: number;
  readonly toUs: number;
  /** Counts from 0. */
  readonly row: number;
}

/**
 * A write's path through kube-apiserver: each stage, with the time at which it finished and its note. `span` is the
 * request's span.
 */
export interface StationRecord {
  readonly span: number;
  readonly fromUs: number;
  readonly code: number;
  readonly stations: readonly {
    readonly name: 'authentication' | 'authorization' | 'admission' | 'validation' | 'etcd';
    readonly atUs: number;
    readonly note: string;
  }[];
}

/**
 * One piece of terminal output. The kinds are:
 *
 * - `typed`: the user's input, with its newline.
 * - `prompt`: the shell is ready for the next line.
 * - `clear`: the screen was cleared.
 * - `editor` and `editor-closed`: a text was opened in an editor, and the editor was closed.
 * - `request`: a command sent a network request and got its result.
 * - `fetch`: a command waits for the file at the URL in `text`, until `fetch-closed`.
 * - `tool`: a program that bypasses the API server was started, `ssh` or `etcdctl`. It isn't shown.
 */
export interface OutputRecord {
  readonly terminal: string;
  readonly atUs: number;
  readonly kind:
    | 'typed'
    | 'stdout'
    | 'stderr'
    | 'prompt'
    | 'clear'
    | 'editor'
    | 'editor-closed'
    | 'request'
    | 'closed'
    | 'visit'
    | 'tool'
    | 'fetch'
    | 'fetch-closed';
  readonly text: string;
  /** Number of the edit, for `editor` and `editor-closed`. */
  readonly edit?: number;
  /** The file's name as it was typed, for `editor`. Absent for `kubectl edit`. */
  readonly file?: string;
  /** Whether the `editor` was started as vi or as one without modes. Absent if `kubectl edit` was given no editor. */
  readonly isVi?: boolean;
  /** Number of the fetch within its terminal, for `fetch` and `fetch-closed`. */
  readonly fetch?: number;
  /** The request's number, for `request`. The users' `traffic` actor has its trace under the topic `packet/NUMBER`. */
  readonly request?: number;
  /** Whether the `request` went from outside the cluster to a ClusterIP, through the terminal's tunnel. */
  readonly isTunneled?: boolean;
  /** Set if a placeholder answered the `request`. If it went to localhost, it has no trace, and its number is 0. */
  readonly placeholder?: { readonly pod: string; readonly image: string };
  /** For `visit`, whose text is the address. Absent while the page is loading. */
  readonly result?: VisitResult;
}

/** Keeps at most `limit` of the latest records. Each terminal gets an equal share, so a busy one doesn't erase a quiet one. */
export function trimOutput(records: readonly OutputRecord[], limit: number): OutputRecord[] {
  const counts = new Map<string, number>();
  for (const { terminal } of records) counts.set(terminal, (counts.get(terminal) ?? 0) + 1);
  return records.filter(({ terminal, kind }) => {
    const left = counts.get(terminal)!;
    counts.set(terminal, left - 1);
    // Homework rules read the `tool` records, so a flood of output must not hide one.
    return kind === 'tool' || left <= limit / counts.size;
  });
}

/** The `terminal` of the browser's records. */
export const BROWSER = 'page-browser';

/** The terminal in which a lesson runs its own commands. The learner doesn't see it, and its marks have `isSetup`. */
export const SETUP_TERMINAL = 'lesson';

/** Why the browser has no page to show. */
export type VisitError = 'address' | 'unresolved' | 'refused' | 'no-route' | 'timeout' | 'empty' | 'tls' | 'redirects';

/** What the browser received. `isCut`: the body is only the start of the response. */
export type VisitResult =
  | { readonly error: VisitError }
  | { readonly status: string; readonly body: string; readonly isCut: boolean; readonly isUntrusted: boolean };
