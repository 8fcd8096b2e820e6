import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import type { InspectionOf, Inspections } from './insides/index.ts';

/** Processor time in thousandths of a core, and memory. */
export interface Amounts {
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
}

/** What Kubernetes makes of a Pod: as `kubectl get pods` says it, and as its node counts it. */
export interface PodSummary {
  /** The word under STATUS: `Running`, `Init:0/1`, `CrashLoopBackOff`. */
  readonly status: string;
  /** Containers that are ready, and all that should be, sidecars among them. */
  readonly ready: number;
  readonly total: number;
  readonly restarts: number;
  /** What its node keeps free for it, all containers and the overhead together. */
  readonly requests: Amounts;
  /** What it may use at most. Absent: as much as there is. */
  readonly limits: Partial<Amounts>;
  /** Virtual µs at which it is evicted because of a taint of its node. Absent: nobody has decided that. */
  readonly evictedAtUs?: number;
}

/** What Kubernetes makes of a Node. */
export interface NodeSummary {
  /** The words under STATUS of `kubectl get nodes`: `Ready`, `NotReady,SchedulingDisabled`. */
  readonly status: string;
  /** What it has, and what of it is there for Pods. */
  readonly capacity: Amounts;
  readonly allocatable: Amounts;
}

/** A cell of a table that kube-apiserver prints. Texts may hold instants in the place of ages: `cellText` reads them. */
export type Cell = string | number | boolean | null;

/** An API object as the store has it. All else is worked out by the functions that Kubernetes' components use themselves. */
export interface ObjectRecord {
  readonly resource: string;
  readonly object: KubeObject;
  /** What `kubectl get` prints of it, in its order, by the heading: `Ready`, `Up-to-date`. Without the name. */
  readonly cells: Readonly<Record<string, Cell>>;
  /** Of every Pod. */
  readonly pod?: PodSummary;
  /** Of every Node. */
  readonly node?: NodeSummary;
}

export type ActorState = 'running' | 'frozen' | 'stopped';

/** A process. `inspection`: what it shows of its inside; null: nothing now. */
export interface ActorRecord {
  readonly id: string;
  readonly component: string;
  readonly machine: string;
  readonly state: ActorState;
  readonly starts: number;
  readonly inspection: InspectionOf<string> | null;
  /** When it ended, and when what starts processes starts it again. Absent: it runs, or nobody does. */
  readonly restart?: { readonly fromUs: number; readonly atUs: number };
}

/** What a process shows of its inside when it is one of these components; undefined: nothing now, or it is another one. */
export const inspectionOf = <Component extends keyof Inspections>(
  record: ActorRecord | undefined,
  ...components: readonly Component[]
): Inspections[Component] | undefined =>
  (components as readonly string[]).includes(record?.component ?? '')
    ? ((record!.inspection as Inspections[Component] | null) ?? undefined)
    : undefined;

/** `etcd`: a machine that has nothing but a member of etcd. */
type MachineRole = 'control-plane' | 'etcd' | 'worker' | 'outside';

export interface MachineRecord {
  readonly name: string;
  readonly role: MachineRole;
  readonly zone: string;
  readonly powered: boolean;
  /** The component that runs its containers. Absent: containerd. */
  readonly runtime?: 'crio' | 'dockerd';
  /** What somebody filled up who is no part of Kubernetes. Absent: nothing. */
  readonly filled?: readonly ('disk' | 'memory')[];
}

/** A fault in force on the links between two places. */
export interface LinkRecord {
  readonly a: string;
  readonly b: string;
  readonly cut: boolean;
  readonly extraUs: number;
}

/** The tables of the world, each a map from key to record. Object keys: `<resource>/<namespace>/<name>` or `<resource>/<name>`. */
export interface Tables {
  readonly objects: ReadonlyMap<string, ObjectRecord>;
  readonly actors: ReadonlyMap<string, ActorRecord>;
  readonly machines: ReadonlyMap<string, MachineRecord>;
  readonly links: ReadonlyMap<string, LinkRecord>;
}

export type TableName = keyof Tables;
export type TableRecord = ObjectRecord | ActorRecord | MachineRecord | LinkRecord;

export type MessageKind = 'request' | 'response' | 'watch' | 'heartbeat' | 'raft' | 'cri' | 'packet';
export type MessageFate = 'flying' | 'delivered' | 'held' | 'lost';

/** A message on the wire. `from` and `to` are actor ids. `cause` is the span that made it be sent, 0 for none. */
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

/** A moment in an actor. For `why`, `method` is a message key and `params` its values. */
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

/** What an actor did because of a span, from its first to its last sign of it. Works that overlap stand in different rows. */
export interface WorkRecord {
  readonly span: number;
  readonly actor: string;
  readonly fromUs: number;
  readonly toUs: number;
  /** From 0. */
  readonly row: number;
}

/** A write's way through kube-apiserver: each station with the instant at which the request was done with it, and what it said. `span` is the request's. */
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
 * A piece of what a terminal showed. `typed`: what a person typed, with its line end. `prompt`: the shell reads the next line. `clear`: the
 * screen is empty from here. `editor`: a text was opened in an editor, and `editor-closed` when that ended. `request`: what was typed has sent a request
 * over the network and heard what became of it. `fetch`: a command waits for the file at the URL in `text`, until `fetch-closed`.
 * `tool`: a program that bypasses the API server was started, `ssh` or `etcdctl`. It isn't shown.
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
  /** Number of the fetch within its terminal, for `fetch` and `fetch-closed`. */
  readonly fetch?: number;
  /** Number of the request, for `request`: the way of `packet/NUMBER` is known to the users' `traffic`. */
  readonly request?: number;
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

/** Why the browser has no page to show. */
export type VisitError = 'address' | 'unresolved' | 'refused' | 'no-route' | 'timeout' | 'empty' | 'tls' | 'redirects';

/** What the browser received. `isCut`: the body is only the start of the response. */
export type VisitResult =
  | { readonly error: VisitError }
  | { readonly status: string; readonly body: string; readonly isCut: boolean; readonly isUntrusted: boolean };
