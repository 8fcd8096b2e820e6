// Turns an action's record into the steps that a learner is asked for, and the other answers that are true as well.
import type { ActionRecord, ActionStep, MarkRecord, StepKind } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { MANAGER, type Detail, type Pick } from './picks.ts';

/** Something that a component did, or that nobody could do. */
export interface Event extends Pick {
  readonly kind: StepKind | 'blocked' | Remark;
  /** In virtual µs. */
  readonly atUs: number;
  /** Absent if "What happened" has no such step. */
  readonly step?: ActionStep;
  /** The values for its text, if it has no step. */
  readonly values?: object;
}

/** What is true, but isn't a step of the record. Only the first two are worth a place in the list. */
type Remark = 'taint' | 'unready' | 'slice' | Arguable;
type Arguable =
  'counting' | 'surge' | 'early' | 'creating' | 'runtime' | 'polling' | 'pause' | 'unconfirmed' | 'unreplaced';

/** An answer that is true while the chain's steps after `cause` are asked for, up to and including `last`. */
export interface Aside extends Event {
  readonly cause: number;
  readonly last: number;
}

export interface Chain {
  readonly action: ActionRecord;
  /** What happens to one pod, in order. The first is the action itself, and the last can be `blocked`. */
  readonly links: readonly Event[];
  readonly asides: readonly Aside[];
}

const DETAILS: Partial<Record<StepKind, Detail>> = {
  replicaset: 'deployment',
  created: 'replicaset',
  deleted: 'replicaset',
  listed: 'endpointslice',
  unlisted: 'endpointslice',
  'not-ready': 'node',
  tainted: 'eviction',
  evicted: 'eviction',
  started: 'start',
  ready: 'report',
  stopped: 'stop',
  removed: 'remove',
};

/** The steps after which several components act independently of each other. */
const FORKS = /^(stored|fault|not-ready|evicted|ready|deleted)$/;
/** Independent steps this close together could have come in either order. */
const SAME_MOMENT_US = 50_000;
/** If a step takes longer than this to come, it's also true that nobody acts for now. */
const PAUSE_US = 10 * SECOND_US;

function eventOf(step: ActionStep): Event {
  const [machine, process = ''] = step.actors[0]!.split('/');
  const component = process === 'kubelet' ? `kubelet/${machine}` : process;
  const detail = machine === 'users' ? undefined : DETAILS[step.kind];
  return { kind: step.kind, atUs: step.atUs, component, detail, step };
}

const stepAt = ({ actor, about, atUs }: MarkRecord, kind: StepKind, params: ActionStep['params'] = {}): ActionStep => ({
  ...{ kind, params, atUs, untilUs: atUs },
  ...{ actors: [actor], objects: [about], count: 1, related: [], messages: [] },
});

/**
 * What follows once the new pod is Ready. A record has each kind of step only once, so the decisions supply the second
 * scaling of a ReplicaSet and the second update of the routing rules.
 */
function afterReady({ kind, steps }: ActionRecord, marks: readonly MarkRecord[]): ActionStep[] {
  const [listed, deleted] = ['listed', 'deleted'].map((wanted) => steps.find((step) => step.kind === wanted));
  if (kind === 'rollout' && deleted) {
    const mark = marks.find(({ method, params }) => method === 'deployment.scaled' && params['to']! < params['from']!)!;
    // A decision is recorded when its write is answered. The deletion's first message says when that was stored.
    const stored = { ...mark, atUs: deleted.messages[0]!.sentUs };
    return [stepAt(stored, 'replicaset', { verb: 'down', replicas: mark.params['to']! }), deleted];
  }
  const synced = listed && marks.find(({ method, atUs }) => method === 'kube-proxy.synced' && atUs > listed.atUs);
  return synced ? [listed, stepAt(synced, 'rules')] : [];
}

/** The steps of the new pod and what leads to it. If there is no new pod, those of the old one. */
function linksOf(action: ActionRecord, marks: readonly MarkRecord[]): Event[] {
  const { steps, wait } = action;
  const followed = steps.some(({ kind }) => kind === 'created')
    ? /^(stored|fault|not-ready|evicted|replicaset|created|scheduled|started|ready)$/
    : /^(stored|fault|evicted|stopped|removed)$/;
  const links = [...steps.filter(({ kind }) => followed.test(kind)), ...afterReady(action, marks)].map(eventOf);
  return wait?.obstacle ? [...links, { kind: 'blocked', component: 'nobody', atUs: links.at(-1)!.atUs }] : links;
}

/** The work in a decision that the record leaves out. `cause` is the fork that it follows. */
function unrecorded(mark: MarkRecord, cause: Event): Event[] {
  const { method, atUs, params: values } = mark;
  const ofManager = (kind: Remark, detail: Detail): Event[] => [{ kind, detail, component: MANAGER, atUs, values }];
  if (cause.kind === 'ready') return [];
  if (method === 'nodelifecycle.pod-not-ready') return ofManager('unready', 'node');
  if (method === 'nodelifecycle.tainted') return ofManager('taint', 'node');
  if (method === 'endpointslice.updated') return ofManager('slice', 'endpointslice');
  return method === 'kube-proxy.synced' ? [{ ...eventOf(stepAt(mark, 'rules')), kind: 'slice' }] : [];
}

function concurrentWith(links: readonly Event[], { steps }: ActionRecord, marks: readonly MarkRecord[]): Aside[] {
  const forkBefore = (us: number, isOfOldPod = false): number =>
    links.findLastIndex(({ kind, atUs }) => atUs <= us && FORKS.test(kind) && !(isOfOldPod && kind === 'ready'));
  // The chain's own update of the rules has a time of its own.
  const isLink = (step: ActionStep): boolean =>
    links.some(
      (link) => link.step === step || (link.kind === step.kind && forkBefore(link.atUs) === forkBefore(step.atUs)),
    );
  const events = [
    ...steps.filter((step) => !isLink(step)).map(eventOf),
    ...marks.flatMap((mark) => unrecorded(mark, links[forkBefore(mark.atUs)]!)),
  ];
  const asides = events.map((event) => ({
    ...event,
    cause: forkBefore(event.atUs, event.kind === 'removed'),
    last: links.findLastIndex(({ atUs }) => atUs < event.atUs + SAME_MOMENT_US) + 1,
  }));
  // Of a failed node's two taints, the later one leads to the eviction.
  const taint = asides.findLast(({ kind }) => kind === 'taint');
  return asides.filter((one) => one.kind !== 'taint' || one === taint);
}

export const holdsAt = ({ cause, last }: Aside, at: number): boolean => cause < at && at <= last;

/** The answers that a person who knows Kubernetes could defend for the step at `at`, although no record has them. */
function arguable({ action, links, asides }: Chain, at: number): Aside[] {
  const [before, next] = [links[at - 1]!, links[at]!];
  const due = [next, ...asides.filter((one) => holdsAt(one, at))].map(({ kind }) => kind).join();
  const hasService = action.steps.some(({ kind }) => kind === 'listed');
  const remarks: readonly (readonly [Arguable, holds: boolean, component: string, Detail?])[] = [
    ['counting', action.wait?.obstacle !== MANAGER, MANAGER, 'status'],
    ['counting', before.kind === 'ready', MANAGER, 'replicaset'],
    ['counting', before.kind === 'ready', MANAGER, 'deployment'],
    ['surge', next.kind === 'deleted', MANAGER, 'deployment'],
    ['creating', next.kind === 'ready', next.component, 'start'],
    ['early', next.kind === 'ready' && hasService, MANAGER, 'endpointslice'],
    ['runtime', /started|stopped/.test(`${before.kind} ${due}`), 'containerd'],
    ['polling', /^(drain|delete-pod)$/.test(action.kind) && /stopped|removed/.test(due), 'kubectl'],
    ['pause', next.kind === 'ready' || next.atUs - before.atUs > PAUSE_US, 'nobody'],
    ['unconfirmed', before.detail === 'eviction', 'nobody'],
    ['unreplaced', /^(stopped|removed)$/.test(next.kind) && links.at(-1)!.kind === 'blocked', 'nobody'],
  ];
  const found = remarks.filter(([, holds]) => holds);
  return found.map(([kind, , component, detail]) => ({ kind, component, detail, atUs: 0, cause: at - 1, last: at }));
}

/** `marks` are the components' decisions since the action, in order. The action is over, or waits for an obstacle. */
export function chainOf(action: ActionRecord, marks: readonly MarkRecord[]): Chain {
  const links = linksOf(action, marks);
  const chain = { action, links, asides: concurrentWith(links, action, marks) };
  return { ...chain, asides: [...chain.asides, ...links.slice(1).flatMap((_, index) => arguable(chain, index + 1))] };
}
