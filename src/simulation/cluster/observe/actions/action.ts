import type {
  ActionKind,
  ActionParams,
  ActionRecord,
  ActionRequests,
  ActionResult,
  ActionStep,
  ActionWait,
  MessageRecord,
  StepKind,
} from '../../../../protocol/index.ts';
import type { Actor, SpanId } from '../../../engine/index.ts';
import { isUser } from '../user-writes.ts';
import { Losses } from './losses.ts';

/** A record names this many objects or actors in one list, and counts the rest. */
export const MAX_NAMED = 12;

const COUNTING: ActionWait = { kind: 'requests', objects: [], count: 0 };

/** One occurrence of a step. */
export interface Effect {
  readonly kind: StepKind;
  readonly actor: string;
  readonly object?: string;
  readonly related?: string;
  readonly params?: ActionParams;
  /** The span whose causes are the step's messages. */
  readonly span?: SpanId;
}

const including = (list: readonly string[], item: string | undefined): readonly string[] =>
  item === undefined || list.length >= MAX_NAMED || list.includes(item) ? list : [...list, item];

/** Steps are equal if the same kind of actor does the same thing. */
const groupOf = ({ kind, actor, params = {} }: Effect): string =>
  [kind, isUser(actor), params['controller'], params['verb']].join();

/** An action whose record isn't closed yet, with the objects that it follows. */
export class Action {
  kind: ActionKind;
  params: ActionParams;
  subjects: readonly string[] = [];
  isShared = false;
  wait: ActionWait | undefined;
  result: ActionResult | undefined;
  requests: ActionRequests = { answered: 0, failed: 0, isShared: false };
  /** The mark of the latest command that belongs to it. */
  command: SpanId = 0;
  line: string | undefined;
  /** When it last had an effect. It doesn't settle before `holdUntilUs`, because more may follow. */
  lastUs: number;
  holdUntilUs = 0;
  /** When it last did something that can make a request time out. */
  riskUs = -Infinity;
  /** Whether a later action, other than a repair, has done that too. */
  hasRiskySuccessor = false;
  /** Until when it expects a kube-proxy to update its rules. */
  rulesDueUs = 0;
  /** When the user last changed its load, or its autoscaler last rescaled. */
  changedUs: number;
  checkedUs = 0;
  /** Whether it has changed since it was last sent. */
  isDirty = true;
  readonly workloads = new Set<string>();
  /**
   * The pods that it waits to become Ready, each with the time from which a container's start counts. It's 0
   * for a pod that was created for it, and 1 for an older pod whose containers kept running.
   */
  readonly newPods = new Map<string, number>();
  /** The pods that it removed, until they are gone. */
  readonly lostPods = new Set<string>();
  readonly losses = new Losses();
  /** Whether one of its new pods ended before it was Ready. */
  hasLostNewPod = false;
  wasOverloaded = false;
  /** The lost pods that had no controller, and those whose controller waits until they're gone. */
  readonly unreplaced = new Set<string>();
  readonly awaited = new Set<string>();
  /** The Ready pods and the new Services that the EndpointSlice controller has yet to see. */
  readonly unlisted = new Set<string>();
  /** The pods that kubectl has asked to evict, each with the time of its last attempt. */
  readonly evictions = new Map<string, number>();
  /** The kube-proxies that have yet to learn the new addresses of its restarted pods. */
  readonly staleProxies = new Set<Actor>();
  readonly services = new Set<string>();
  /** The names of the nodes on which it explains what happens. */
  readonly nodes = new Set<string>();
  readonly processes = new Set<Actor>();
  readonly id: number;
  readonly atUs: number;
  private readonly allSubjects = new Set<string>();
  private readonly steps = new Map<string, { step: ActionStep; readonly seen: Set<string> }>();
  /** The steps of the pods that have overtaken a rollout's first new pod. They're counted after its own. */
  private readonly overtaking: Effect[] = [];

  constructor(id: number, atUs: number, kind: ActionKind, params: ActionParams) {
    this.id = id;
    this.atUs = this.lastUs = this.changedUs = atUs;
    this.kind = kind;
    this.params = params;
  }

  /** With `isMain`, it becomes the first subject. */
  addSubject(key: string, isMain = false): void {
    this.allSubjects.add(key);
    this.subjects = isMain
      ? [key, ...this.subjects.filter((other) => other !== key)].slice(0, MAX_NAMED)
      : including(this.subjects, key);
    this.isDirty = true;
  }

  /** The first step of a kind. */
  step(kind: StepKind): ActionStep | undefined {
    for (const { step } of this.steps.values()) if (step.kind === kind) return step;
    return undefined;
  }

  /** Adds a step, or counts it with an equal one. `messages` is called only for a new step. */
  add(effect: Effect, nowUs: number, messages: () => readonly MessageRecord[]): void {
    const { kind, actor, object, related, params = {} } = effect;
    if (this.overtakes(effect)) return void this.overtaking.push(effect);
    const group = groupOf(effect);
    const known = this.steps.get(group) ?? {
      step: {
        kind,
        actors: [],
        atUs: nowUs,
        untilUs: nowUs,
        objects: [],
        count: 0,
        related: [],
        params,
        messages: messages(),
      },
      seen: new Set<string>(),
    };
    const { step, seen } = known;
    const isNew = object !== undefined && !seen.has(object);
    const actors = including(step.actors, actor);
    const others = including(step.related, related);
    if (!isNew && actors === step.actors && others === step.related) return;
    if (isNew) seen.add(object);
    known.step = {
      ...step,
      actors,
      untilUs: nowUs,
      objects: including(step.objects, object),
      count: seen.size,
      related: others,
    };
    this.steps.set(group, known);
    this.lastUs = nowUs;
    this.isDirty = true;
    for (const other of this.overtaking.splice(0)) this.add(other, nowUs, messages);
  }

  /** Each step of a rollout's new pods starts with the same pod, so that a reader can follow it. */
  private overtakes({ kind, object }: Effect): boolean {
    if (!this.kind.startsWith('roll') || !/^(scheduled|started|ready|listed)$/.test(kind)) return false;
    const [first = ''] = this.step('created')?.objects ?? [];
    return object !== first && this.newPods.has(first) && !this.step(kind);
  }

  /** Replaces the values of the steps of a kind, or removes those steps. */
  amend(kind: StepKind, params: ActionParams | undefined): void {
    for (const [group, known] of this.steps) {
      if (known.step.kind !== kind) continue;
      if (params) known.step = { ...known.step, params };
      else this.steps.delete(group);
      this.isDirty = true;
    }
  }

  /** The record as of now. `closedUs` closes it. Until then, it holds back a result that failed requests would add to. */
  record(closedUs?: number): ActionRecord {
    const { id, atUs, kind, subjects, params, isShared, requests } = this;
    // A plain fault's result only says what was done, and that of a node's repair has no requests.
    const isCounting = this.result && closedUs === undefined && kind !== 'fault' && kind !== 'node-repair';
    const [result, wait] = isCounting ? [undefined, COUNTING] : [this.result, this.wait];
    const steps = [...this.steps.values()].map(({ step }) => step);
    const lost = this.losses.list();
    const hasRequests = closedUs !== undefined && requests.answered + requests.failed > 0;
    return {
      ...{ id, atUs, kind, subjects, count: this.allSubjects.size, params, steps, isShared },
      ...(this.line !== undefined && { line: this.line }),
      ...(lost.length > 0 && { lost }),
      ...(result ? { result } : wait && { wait }),
      ...(closedUs !== undefined && { closedUs }),
      ...(hasRequests && { requests }),
    };
  }
}
