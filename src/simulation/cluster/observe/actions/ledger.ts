import type {
  ActionKind,
  ActionParams,
  ActionResult,
  AutoscalerReading,
  LoadReading,
  MessageRecord,
} from '../../../../protocol/index.ts';
import { isFleet } from '../../../../protocol/records/fleet.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isMessage, type SpanId } from '../../../engine/index.ts';
import type { ObservedCluster } from '../observed-cluster.ts';
import { isUser } from '../user-writes.ts';
import type { Waits } from '../waits.ts';
import { Action, MAX_NAMED, type Effect } from './action.ts';
import { Claims } from './claims.ts';
import { Components } from './components.ts';
import { isTrue, Objects } from './objects.ts';
import { fatesOf } from './recovery.ts';

/** A commit. `object` is null if it was deleted, and `before` if it was created. */
export interface Write {
  readonly key: string;
  readonly resource: string;
  readonly object: KubeObject | null;
  readonly before: KubeObject | null;
  readonly span: SpanId;
}

/** A commit with the actor that asked for it, and its request's method, such as `create pods/eviction`. */
export interface Commit extends Write {
  readonly actor: string;
  readonly method: string;
}

const MAX_OPEN = 16;
/** Enough for a watch, a request, and the calls to a container runtime between them. */
const MAX_MESSAGES = 8;

/** The open actions, and what is known about the cluster to decide which of them caused something. */
export class Ledger {
  /** The actions whose records aren't closed, oldest first. */
  readonly unclosed = new Set<Action>();
  readonly objects = new Objects();
  readonly claims = new Claims(this.objects);
  readonly components: Components;
  /** The busy pods and the autoscalers' latest calculations, by object key. */
  readonly loads = new Map<string, LoadReading>();
  readonly calculations = new Map<string, AutoscalerReading & { readonly atUs: number }>();
  /** The zones in which the node controller has stopped evictions. `*` is all of them. */
  readonly pausedZones = new Set<string>();
  /** When a request last waited for CPU time. */
  queuedUs = -Infinity;
  /** When the users' requests were last counted. */
  talliedUs = -Infinity;
  /** When that count last found a slow request that hadn't ended. */
  unansweredUs = -Infinity;
  /** A large cluster's pods and nodes aren't followed. */
  readonly isLarge: boolean;
  lastId = 0;
  readonly cluster: ObservedCluster;
  readonly waits: Waits;

  constructor(cluster: ObservedCluster, waits: Waits) {
    this.cluster = cluster;
    this.waits = waits;
    this.components = new Components(cluster);
    this.isLarge = isFleet(cluster.topology);
  }

  get nowUs(): number {
    return this.cluster.nowUs;
  }

  /** The matching actions that have no result yet, oldest first. */
  open(passes: (action: Action) => unknown = () => true): Action[] {
    return [...this.unclosed].filter((action) => !action.result && passes(action));
  }

  begin(kind: ActionKind, params: ActionParams): Action {
    for (const oldest of this.open().slice(0, 1 - MAX_OPEN)) this.finish(oldest, 'dropped');
    const action = new Action(++this.lastId, this.nowUs, kind, params);
    this.unclosed.add(action);
    return action;
  }

  /** Adds a step to the one action that can have caused it. If there are more causes, each only learns that. */
  credit(causes: readonly (Action | undefined)[], effect: Effect): void {
    const distinct = new Set(causes);
    for (const action of distinct) {
      if (!action || action.result) continue;
      if (distinct.size === 1) action.add(effect, this.nowUs, () => this.messagesBefore(effect.span ?? 0));
      else [action.isShared, action.isDirty, action.lastUs] = [true, true, this.nowUs];
    }
  }

  finish(action: Action, outcome: ActionResult['outcome']): void {
    const { objects } = this;
    const isReady = (key: string): boolean => isTrue(objects.get(key), 'Ready');
    const pods = action.subjects[0]?.startsWith('nodes/')
      ? action.subjects.flatMap((node) => objects.movableOn(node.slice('nodes/'.length)))
      : [...action.workloads].flatMap((workload) => [...objects.byWorkload.get(workload)].filter(isReady));
    action.result = {
      outcome,
      atUs: outcome === 'done' || outcome === 'repaired' ? action.lastUs : this.nowUs,
      ...((outcome === 'superseded' || outcome === 'dropped') && action.wait && { wait: action.wait }),
      pods: pods.length,
      newPods: [...action.newPods].filter(([key, restartedUs]) => restartedUs === 0 && isReady(key)).length,
      unreplaced: [...action.unreplaced].slice(0, MAX_NAMED),
      fates: fatesOf(this, action),
    };
    action.isDirty = true;
    this.claims.release(action);
  }

  /** The messages from the previous commit, or from the user's request, up to a span. */
  private messagesBefore(id: SpanId): MessageRecord[] {
    const { trace } = this.cluster.engine;
    const messages: MessageRecord[] = [];
    for (let span = trace.get(id); span && messages.length < MAX_MESSAGES; span = trace.get(span.cause)) {
      if (!isMessage(span) && messages.length > 0) break;
      if (!isMessage(span)) continue;
      if (span.kind === 'packet') break;
      messages.unshift({ ...span });
      if (isUser(span.from)) break;
    }
    return messages;
  }
}
