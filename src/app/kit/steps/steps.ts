// The numbered steps of an action, in words.
import {
  type ActionKind,
  type ActionObstacle,
  type ActionRecord,
  type ActionStep,
  type ActionWait,
  type StepKind,
  type WaitKind,
} from '../../../protocol/index.ts';
import type { AutoscalerReading } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { clockText, formatDuration } from '../../i18n/index.ts';
import { amountsOf } from './autoscaling.ts';
import { controllerIn, faultSentenceOf, faultTargetOf, nodesIn, podsIn, processesIn, say, serviceIn } from './names.ts';
import { isOfService, isUndo, stepOf, subjectOf, withEarlier, type Voice } from './names.ts';

/** An item of the list "What happened". */
export interface ListedStep {
  /** Stays the same while the list grows. */
  readonly id: string;
  readonly text: string;
  /** How long after the action it happened, or how soon it will. Absent if the step before it has the same time. */
  readonly time?: string | undefined;
  /** `next` is about to happen, and `blocked` can't. */
  readonly state: 'done' | 'next' | 'blocked';
  /** The actor IDs and object keys to highlight. */
  readonly keys: readonly string[];
  /** Absent if it hasn't happened. */
  readonly step?: ActionStep;
}

export const MAX_STEPS = 7;

/** The steps that each kind of action leaves out, so that its list stays short and no item has to disappear later. */
const OMITTED: Partial<Record<ActionKind, readonly StepKind[]>> = {
  'delete-pod': ['unlisted'],
  rollout: ['unlisted', 'stopped', 'removed'],
  rollback: ['unlisted', 'stopped'],
  drain: ['unlisted'],
  'remove-node': ['unlisted', 'stopped', 'listed', 'removed'],
  'node-failure': ['tainted', 'listed', 'removed'],
  'node-repair': ['unlisted'],
  start: ['ready', 'listed'],
  load: ['replicaset', 'measured', 'scheduled', 'listed', 'unlisted', 'removed', 'ready'],
  autoscale: ['replicaset', 'listed', 'unlisted', 'removed', 'ready'],
};
/** If a list is still too long, these go first. */
const LEAST: readonly StepKind[] = [
  'rules',
  'ready',
  'removed',
  'collected',
  'spread',
  'reported',
  'untainted',
  'stopped',
  'listed',
  'unlisted',
  'started',
];

const OF_NEW_PODS = /^(scheduled|attached|started|ready|stuck|finished|listed)$/;

export const isOmitted = (action: ActionRecord, kind: StepKind): boolean =>
  OMITTED[action.kind]?.includes(kind) === true;

/** Whether some pods of a failed node stay lost. The others' last steps would then crowd out the reason. */
const isHeld = (action: ActionRecord): boolean =>
  action.kind === 'node-failure' && (isUnowned(action) || (isBlocked(action) && !stepOf(action, 'stuck')));

function isListed(action: ActionRecord, { kind, count, params, atUs }: ActionStep): boolean {
  if (isOmitted(action, kind)) return false;
  const has = (other: StepKind): boolean => stepOf(action, other) !== undefined;
  const isAboutService =
    action.kind === 'expose' || (action.kind === 'change' && !isOfService(action)) || action.kind === 'start';
  if (kind === 'rules') return isAboutService || (action.kind === 'create' && !has('created'));
  if (kind === 'listed') return count > 0 || action.kind === 'expose';
  // Being added to a Service implies being Ready.
  const isImplied = params['awaitsService'] === true && !isOmitted(action, 'listed');
  if (kind === 'ready')
    return !isImplied && !stepOf(action, 'listed')?.count && !has('finished') && action.wait?.kind !== 'endpoints';
  // Only earlier steps count, so that this one doesn't leave the list again.
  const had = (other: StepKind): boolean => (stepOf(action, other)?.atUs ?? Infinity) <= atUs;
  if (kind === 'removed') return !had('created');
  if (kind === 'untainted') return action.params['isTainted'] !== true;
  if (isHeld(action))
    return kind !== 'started' && (kind !== 'scheduled' || /^(attach|start|ready)$/.test(action.wait?.kind ?? ''));
  return true;
}

export const isBlocked = ({ wait }: ActionRecord): boolean =>
  wait !== undefined && (wait.obstacle !== undefined || /^(budget|repair)$/.test(wait.kind));

/** The steps that new pods went through come after the last step that creates one of the pods that they count. */
function inCausalOrder(steps: ActionStep[]): ActionStep[] {
  const createdUs = steps.findLast(({ kind }) => kind === 'created')?.atUs ?? 0;
  if (!steps.some(({ kind, untilUs }) => kind === 'scheduled' && untilUs >= createdUs)) return steps;
  const isEarly = ({ kind, atUs }: ActionStep): boolean => atUs <= createdUs && OF_NEW_PODS.test(kind);
  return steps.map((step) => (isEarly(step) ? { ...step, atUs: createdUs + 1 } : step)).sort((a, b) => a.atUs - b.atUs);
}

/** Whether the list ends by saying that nothing replaces a pod. */
export const isUnowned = ({ kind, result }: ActionRecord): boolean =>
  kind === 'node-failure' && !!result?.unreplaced[0];

/** The record's steps that the list shows. A step that can't happen always gets the last place. */
export function listedSteps(action: ActionRecord): ActionStep[] {
  if (action.kind === 'fault') return [];
  const room = MAX_STEPS - Number(isBlocked(action) || action.wait?.kind === 'evict' || isUnowned(action));
  let steps = inCausalOrder(action.steps.filter((step) => isListed(action, step)));
  // A result's headline gives the time of the last step.
  const last = action.result && steps.at(-1);
  for (const kind of LEAST)
    if (steps.length > room) steps = steps.filter((step) => step.kind !== kind || step === last);
  if (isInRounds(action)) steps = steps.map(firstOf);
  return steps.length > room ? [steps[0]!, ...steps.slice(1 - room)] : steps;
}

/** The step that ends each wait. */
const AWAITED: Partial<Record<WaitKind, StepKind>> = {
  controller: 'created',
  schedule: 'scheduled',
  start: 'started',
  ready: 'listed',
};

/** Whether a step already says why the action's pods don't run. */
const isStuck = (action: ActionRecord): boolean =>
  action.wait?.obstacle !== undefined && action.wait.obstacle === stepOf(action, 'stuck')?.params['verb'];

/** Whether the list ends with the step that the action waits for. It doesn't if that only repeats an earlier one. */
export function listsWait(action: ActionRecord): boolean {
  if (!action.wait || action.kind === 'fault' || isStuck(action)) return false;
  if (action.wait.kind === 'requests' && action.kind !== 'node-failure') return false;
  const awaited = AWAITED[action.wait.kind];
  return isBlocked(action) || !((awaited && stepOf(action, awaited)) || listedSteps(action).length === MAX_STEPS);
}

/** Whether what happens now isn't in the list, as in a rollout's later rounds. No step is then the current one. */
export const isRepeating = (action: ActionRecord | undefined): boolean =>
  action?.wait !== undefined && !listsWait(action);

export const idOf = ({ kind, actors, params }: ActionStep): string =>
  [kind, actors[0], params['controller'], params['verb']].join();

const isByUser = ({ actors }: ActionStep): boolean => actors[0]!.startsWith('users/');

function storedText(action: ActionRecord, step: ActionStep, voice: Voice): string {
  const { kind, params, count } = action;
  const name = subjectOf(action, voice);
  const objects = count === 1 ? `${params['objectKind']} ${name}` : say(voice, 'objects', { count });
  const tool = params['tool'] ?? 'kubectl';
  if (kind === 'scale') return say(voice, 'stored.scale', { tool, count: params['to'] });
  if (isOfService(action)) return say(voice, `stored.${params['verb']}`, { tool });
  if (/^(cordon|drain|remove-node)$/.test(kind)) return say(voice, 'stored.cordon', { tool, name });
  const isAlone = count === 1 || /^(create|delete|delete-pod|rollout)$/.test(kind);
  const context = /^\d/.test(String(params['ip'])) ? 'ip' : params['image'] ? 'image' : undefined;
  const key = !isAlone || kind === 'import' ? 'change' : kind === 'rollback' && !isUndo(action) ? 'rollout' : kind;
  return say(voice, `stored.${key}`, { ...params, tool, objects, pods: podsIn(step, voice), context });
}

const replicaSetIn = ({ kind }: ActionRecord, { params }: ActionStep): string =>
  kind.startsWith('roll') ? (params['verb'] === 'down' ? 'old' : 'wanted') : 'only';

/** Whether the first step names one node, so that the next ones can call it "it". */
export const isOfOneNode = (action: ActionRecord): boolean =>
  action.count === 1 && action.kind === 'node-failure' && !stepOf(action, 'fault')?.actors[0]?.endsWith('/kubelet');

/** The key of a step's text, and the values that only it has. */
function variantOf(action: ActionRecord, step: ActionStep, voice: Voice): readonly [string, object?] {
  const { kind, params, actors, related, count } = step;
  const isKubelet = actors[0]!.endsWith('/kubelet');
  const kubelets = { count: actors.length };
  // Less load doesn't cause an overload. It can only leave one as it was.
  const still = { context: Number(action.params['to']) < Number(action.params['from']) ? 'still' : undefined };
  switch (kind) {
    case 'traffic':
      return [kind, { count: action.params['to'] }];
    case 'replicaset':
      return [`${kind}_${params['verb']}`, { which: say(voice, `replicaSet.${replicaSetIn(action, step)}`) }];
    case 'scheduled':
      return [isByUser(step) ? 'bound' : count > 1 ? 'assigned' : kind, { nodes: nodesIn(related, voice) }];
    case 'created': {
      const isDone = isHeld(action) && /^(confirm|evict|)$/.test(action.wait?.kind ?? '');
      return isDone ? ['replaced', { pods: say(voice, 'pods', { count }) }] : [kind];
    }
    case 'attached':
      return [kind, { nodes: nodesIn(related, voice) }];
    case 'stuck':
      return [String(params['verb']), kubelets];
    case 'halted':
    case 'unaffected':
      return [kind, { context: params['verb'] }];
    case 'started':
      return [action.params['fault'] === 'power-on' && action.kind === 'start' ? 'dnsStarted' : kind, kubelets];
    case 'ready':
    case 'finished':
    case 'stopped':
      return [kind, kubelets];
    case 'removed':
      return isKubelet ? [kind, kubelets] : ['purged'];
    case 'deleted':
      return [action.kind === 'rollout' && count === 1 && !voice.hidesNames ? 'retired' : kind];
    case 'evicted':
      return [isByUser(step) ? 'drained' : kind];
    case 'listed':
      return [count === 0 ? 'listed_none' : kind];
    case 'not-ready':
      return [
        kind,
        { context: isKubelet ? 'kubelet' : isByUser(step) ? 'user' : isOfOneNode(action) ? 'it' : undefined },
      ];
    case 'node-deleted':
      return [kind, { context: isByUser(step) ? undefined : 'cloud' }];
    case 'tainted':
      return [kind, { time: formatDuration(Number(params['seconds']) * SECOND_US, voice.language) }];
    case 'busy':
      return params['basis'] ? [kind, { basis: say(voice, `basis.${params['basis']}`) }] : ['idle'];
    case 'queued':
      return [
        `queued_${still.context ?? (params['isThrottled'] ? 'limit' : 'node')}`,
        { pods: say(voice, 'pods', { count }) },
      ];
    case 'timed-out':
      return [kind, still];
    case 'measured':
      return [kind, amountsOf(params as unknown as AutoscalerReading)];
    case 'rescaled':
      return [kind, { context: params['isRepeated'] ? 'repeated' : undefined }];
    default:
      return [kind];
  }
}

/** A step's pods. One that an earlier step created needs no name. */
function podsOf(action: ActionRecord, step: ActionStep, voice: Voice): string {
  const created = stepOf(action, 'created');
  const isKnown =
    /^(started|ready|listed|finished)$/.test(step.kind) &&
    step.count === 1 &&
    (created?.count === 1 || isInRounds(action));
  return isKnown && created?.objects[0] === step.objects[0] ? say(voice, 'newPod') : podsIn(step, voice);
}

function faultText(action: ActionRecord, voice: Voice): string {
  const defaultValue = faultSentenceOf(action, voice).slice(0, -1);
  const key = `fault.${action.params['fault']}`;
  const values = { name: faultTargetOf(action, voice), defaultValue };
  return withEarlier(action, say(voice, action.count > 1 ? `${key}_many` : key, values), voice);
}

function textOf(action: ActionRecord, step: ActionStep, voice: Voice): string {
  const { kind, params, actors, objects, related, count } = step;
  if (kind === 'stored') return storedText(action, step, voice);
  if (kind === 'fault') return faultText(action, voice);
  const [key, values] = variantOf(action, step, voice);
  return say(voice, `step.${key}`, {
    ...params,
    count,
    pods: podsOf(action, step, voice),
    nodes: nodesIn(objects, voice),
    names: processesIn(actors, voice),
    service: serviceIn(related, voice),
    controller: controllerIn(params['controller'], voice),
    ...values,
  });
}

/** A step in words, even one that the list leaves out. In a rollout, it's about the first pod. */
export const stepText = (action: ActionRecord, step: ActionStep, voice: Voice): string =>
  textOf(action, isInRounds(action) ? firstOf(step) : step, voice);

/** The obstacle in general terms. A stall has the exact words for those that a failed node causes. */
export const obstacleOf = ({ obstacle = 'node' }: ActionWait): ActionObstacle =>
  /^(unconfirmed|disk|paused|tolerated)$/.test(obstacle) ? 'node' : obstacle;

/** What doesn't happen because of an obstacle, and until when. */
export function blockedText(wait: ActionWait, voice: Voice): string {
  const values = { pods: podsIn(wait, voice), until: say(voice, `blocked.until.${obstacleOf(wait)}`) };
  return say(voice, `blocked.${wait.kind}`, { ...values, defaultValue: say(voice, 'blocked.other', values) });
}

/** Whether a rollout goes through its steps for several pods. Their totals would suggest the wrong order. */
const isInRounds = ({ kind, steps }: ActionRecord): boolean =>
  kind.startsWith('roll') && steps.some((step) => /^(created|deleted)$/.test(step.kind) && step.count > 1);

function firstOf(step: ActionStep): ActionStep {
  const [actors, objects, related] = [step.actors, step.objects, step.related].map((list) => list.slice(0, 1));
  const isOfPods = step.objects[0]?.startsWith('pods/') && step.kind !== 'stuck';
  return isOfPods
    ? { ...step, actors: actors!, objects: objects!, related: related!, count: 1, untilUs: step.atUs }
    : step;
}

/**
 * How long after the action each listed step happened, in µs. A step that happened to several pods counts from the
 * first, except for the last one, which counts until the end.
 */
export function stepTimes(action: ActionRecord): Map<ActionStep, number> {
  const steps = listedSteps(action);
  const timeOf = (step: ActionStep): number => (action.result && step === steps.at(-1) ? step.untilUs : step.atUs);
  // The rules were there before the load, and the record only notes when it first saw them at work.
  return new Map(steps.map((step) => [step, step.kind === 'spread' ? 0 : timeOf(step) - action.atUs]));
}

/** A span for the list's column of times: `0.5 s` or `24 s`, or else `5:51`. It rounds as `timeInWords` does. */
export function shortTime(us: number, voice: Voice, hasMinutes = us >= 59.5 * SECOND_US): string {
  const seconds = Math.round(us / SECOND_US);
  if (hasMinutes) return clockText(seconds * SECOND_US);
  return say(voice, 'seconds', { seconds: us < 9.95 * SECOND_US ? Math.round(us / 100_000) / 10 : seconds });
}

/** The list's items for the steps that have happened. */
export function doneSteps(action: ActionRecord, voice: Voice): ListedStep[] {
  const timed = [...stepTimes(action)];
  const hasMinutes = action.kind === 'node-failure' || timed.some(([, us]) => us >= 59.5 * SECOND_US);
  const times = timed.map(([, us]) => shortTime(us, voice, hasMinutes));
  return timed.map(([step], index) => {
    const { kind, actors, objects, related, messages } = step;
    const stores = kind === 'stored' || kind === 'serving' ? messages.map(({ to }) => to) : [];
    // Pods that start in several rounds, or wait for a new node, aren't all running before the next step.
    // Nor do several nodes have to fail at once.
    const nextUs = kind === 'fault' ? step.atUs : kind === 'started' ? timed[index + 1]?.[0].atUs : undefined;
    const isSpread = step.untilUs > (nextUs ?? Infinity) + 5 * SECOND_US;
    const span = isSpread && `${times[index]}–${shortTime(step.untilUs - action.atUs, voice, hasMinutes)}`;
    return {
      id: idOf(step),
      text: textOf(action, step, voice),
      time: span || (times[index] === times[index - 1] ? undefined : times[index]),
      state: kind === 'stuck' && isStuck(action) ? 'blocked' : 'done',
      keys: [...actors, ...stores, ...objects, ...related],
      step,
    };
  });
}
