// Decides which action and which problem the status is about. `choose.ts` then chooses the headline.
import type { ActionRecord } from '../../../protocol/index.ts';
import { isOfService, stepOf } from '../../kit/steps/names.ts';
import type { Diagnosis, KnownProblem } from './diagnosis/diagnoser.ts';
import type { StatusFacts } from './facts.ts';
import { lostDns } from './outage-words.ts';
import { isOneOf } from '../../../protocol/collections.ts';
import { leadingAction } from '../../state/queries/actions.ts';

/** What the user has selected instead of the status's own choice. */
export interface Picked {
  readonly action?: number;
  /** A problem's ID, or `load` for an overload. */
  readonly problem?: string;
  readonly showsDetails?: boolean;
  readonly showsHint?: boolean;
  /** The verdict of "Get it to zero", although the user has acted since. */
  readonly verdict?: boolean;
}

const SAME_GESTURE_US = 2_000_000;
const STARTING_US = 60_000_000;

export const isAboutLoad = (action?: ActionRecord): boolean => /^(load|autoscale)$/.test(action?.kind ?? '');
const isAboutNode = ({ kind }: ActionRecord): boolean => /^(node-failure|node-repair|add-node)$/.test(kind);
export const isAboutProcess = ({ kind }: ActionRecord): boolean => kind === 'stop' || kind === 'start';

/** Whether a problem is about the action's own objects. */
export function concerns({ keys, cause }: KnownProblem, action: ActionRecord): boolean {
  const { subjects, wait } = action;
  if (cause === 'scaledToZero' && action.kind === 'scale' && action.params['to'] === 0) return true;
  // No process that stops or starts makes its node run out of disk space or memory.
  const isOfMachine = isAboutProcess(action) && !isOneOf(cause, 'diskPressure', 'memoryPressure');
  const nodes = isOfMachine ? subjects.map((process) => `nodes/${process.split('/')[0]}`) : [];
  const own = [...subjects, ...nodes, ...(wait?.objects ?? []), ...(stepOf(action, 'created')?.objects ?? [])];
  return keys.some((key) => own.includes(key));
}

/** Like `concerns`, with the Services that lost pods. A repair or a taint takes over pods without having those steps. */
const affects = (action: ActionRecord, problem: KnownProblem): boolean =>
  concerns(problem, action) ||
  (action.kind === 'node-failure'
    ? problem.keys.some((key) => stepOf(action, 'unlisted')?.related.includes(key))
    : problem.failsRequests && !problem.mistake);

/** Whether the action is a repair, and a node is on its way back. Starting a component may be part of that. */
export function isRepairing(action: ActionRecord | undefined, { actions }: StatusFacts): boolean {
  const isStarting = actions.some(({ kind, result }) => kind === 'start' && !result);
  const isComing = ({ kind, result, wait }: ActionRecord) =>
    kind === 'node-repair' && !result && (isStarting || !wait?.obstacle);
  return /^(node-repair|start)$/.test(action?.kind ?? '') && actions.some(isComing);
}

export const areUsersFailing = ({ users }: StatusFacts): boolean => users === 'failing' || users === 'down';
const isProgressing = ({ result, wait }: ActionRecord): boolean =>
  !result && !wait?.obstacle && wait?.kind !== 'requests';

/** The action whose steps are listed, unless the user has picked one. */
function actionInFocus(facts: StatusFacts, problems: readonly KnownProblem[]): ActionRecord | undefined {
  if (facts.isSending || facts.retry?.pending || facts.invitesPull || facts.setup) return undefined;
  // Failing requests that no node explains most likely come from the last thing that the user did.
  const isBroken = (one: KnownProblem) =>
    one.failsRequests && !one.isQuiet && !one.isNodeFailure && !one.isOverloadEffect;
  const action = problems.some(isBroken) ? facts.actions.at(-1) : leadingAction(facts.actions);
  return facts.exploring && action?.result ? undefined : action;
}

/** What is wrong with a workload and its Service for as long as a failed node's pods have no working replacements. */
const AFTERMATH = /^(noEndpoints|selector|podStopped|volume|claim|resources|unhealthyNodes|unschedulable|taint)$/;

/** Whether an action says by itself why its pods are missing, or is bringing them back. */
function explainsLoss(action: ActionRecord, { stalls }: StatusFacts): boolean {
  const isRecovery = /^node-(failure|repair)$/.test(action.kind) || isOfService(action);
  return (
    stalls?.has(action.id) || ((isRecovery || !!stepOf(action, 'attached')) && !action.result && !action.wait?.obstacle)
  );
}

/** The first pod that a node's failure or drain left without a replacement, unless the user has since made one. */
export const orphanOf = ({ result, subjects }: ActionRecord, { orphans }: StatusFacts): string | undefined =>
  subjects[0]?.startsWith('nodes/') ? result?.unreplaced.find((key) => orphans?.includes(key)) : undefined;

/** The earlier action whose loss outlasts the listed one. Without failing requests, only a change to a node is about it. */
function culpritOf(action: ActionRecord | undefined, facts: StatusFacts, told: readonly KnownProblem[]) {
  const isFailing = told.some((one) => one.failsRequests);
  if (!action?.result || orphanOf(action, facts) || !(isFailing || action.subjects[0]?.startsWith('nodes/')))
    return undefined;
  return facts.actions.findLast((one) => facts.stalls?.has(one.id) || (isFailing && orphanOf(one, facts)));
}

/** Whether a problem is only an effect of a loss that an action explains. */
function isAftermath(problem: KnownProblem, loss: ActionRecord, { nowUs }: StatusFacts): boolean {
  const [{ cause, isNodeFailure }, { wait }] = [problem, loss];
  // A replacement fails its first probes while it starts.
  const isStarting = wait?.kind === 'ready' && nowUs < (stepOf(loss, 'started')?.untilUs ?? 0) + STARTING_US;
  if (isOneOf(cause, 'readiness', 'notReady')) return isStarting && concerns(problem, loss);
  const isOfNodes = isNodeFailure || (cause === 'powerOff' && !!wait?.obstacle);
  return (isOfNodes || AFTERMATH.test(cause)) && affects(loss, problem);
}

/** Whether the headline of an outage, or the steps of an action on a node, tell of a problem already. */
function isTold(problem: KnownProblem, action: ActionRecord | undefined, facts: StatusFacts) {
  const { outage, actions } = facts;
  const isLoss = (one: ActionRecord) =>
    orphanOf(one, facts) ?? ((one === action || !one.result) && explainsLoss(one, facts));
  if (!outage && actions.some((one) => isLoss(one) && isAftermath(problem, one, facts))) return true;
  if (problem.cause === 'dnsDown' && action?.wait && (action.kind === 'start' || lostDns(facts))) return true;
  if (!problem.isNodeFailure) return problem.isOutage;
  const isOwn = (one: ActionRecord): boolean => isAboutProcess(one) && one.subjects.includes(problem.keys[0]!);
  if (!problem.failsRequests && actions.some(isOwn)) return true;
  if (!problem.failsRequests && problem.keys.includes(`nodes/${outage?.actor.split('/')[0]}`)) return true;
  // An outage is the headline before any open action but the listed one, and mustn't hide why requests fail.
  const shown = actions.filter((one) => one === action || (!one.result && !(outage && problem.failsRequests)));
  return shown.some((one) => isAboutNode(one) && concerns(problem, one));
}

type Test = (problem: KnownProblem, action: ActionRecord, facts: StatusFacts) => unknown;

/** Whether a problem or the listed action is the headline. The first row that matches wins, and otherwise the action. */
const PRECEDENCE: readonly (readonly [name: string, winner: 'problem' | 'action', when: Test])[] = [
  ['a node is being repaired', 'action', (_, action, facts) => isRepairing(action, facts)],
  [
    'a rollback is under way',
    'action',
    (one, act) => act.kind === 'rollback' && isProgressing(act) && !one.failsRequests,
  ],
  [
    'users fail in an outage',
    'problem',
    (one, _, facts) => facts.outage && areUsersFailing(facts) && one.failsRequests,
  ],
  ["it's the fault's own effect", 'problem', (one, action) => action.kind === 'fault' && concerns(one, action)],
  ['it harms nothing now', 'action', (one) => one.isQuiet],
  ["it's about the action's objects", 'problem', concerns],
  ["it's newer than the finished action", 'problem', (one, action) => action.result && one.sinceUs > action.atUs],
  [
    'it outlasts the uncordon that made room',
    'problem',
    (one, action) => action.params['verb'] === 'uncordoned' && !isOneOf(one.cause, 'cordon', 'resources'),
  ],
  ['a change is making progress', 'action', (_, action) => isProgressing(action) && action.params['objectKind']],
  ['it makes requests fail', 'problem', (one) => one.failsRequests],
];

function outranks(problem: KnownProblem, action: ActionRecord | undefined, facts: StatusFacts): boolean {
  if (!action) return !problem.isQuiet || areUsersFailing(facts) || !(facts.news ?? facts.setup ?? facts.outage);
  return PRECEDENCE.find(([, , when]) => when(problem, action, facts))?.[1] === 'problem';
}

const isObstacleOf = (one: KnownProblem, action: ActionRecord): boolean =>
  !!action.wait?.obstacle && concerns(one, action);

/** Whether a problem is only what is left of a failure, or is listed with an action anyway. */
function isRedundant(one: KnownProblem, action: ActionRecord | undefined, facts: StatusFacts): boolean {
  if (one.cause === 'recovering') return true;
  if (isRepairing(action, facts) && (one.isNodeFailure || !one.failsRequests)) return true;
  if (action?.kind === 'node-repair' && isOneOf(one.cause, 'rebooted', 'podStopped')) return true;
  return one.isQuiet && facts.actions.some((other) => (other === action || !other.result) && concerns(one, other));
}

/** Whether an action only led up to the `next` one: a load that a slider passed, or the behavior of a new app. */
function isPassed(action: ActionRecord, next: ActionRecord | undefined): boolean {
  if (action.params['standIn'] !== undefined)
    return next?.kind === 'create' && next.atUs - action.atUs < SAME_GESTURE_US;
  return action.kind === 'load' && next?.kind === 'load' && !stepOf(action, 'timed-out') && !stepOf(action, 'rescaled');
}

/** `told` are the problems that the steps or an outage tell of, and `listed` those that need an entry of their own. */
export function focusOf(facts: StatusFacts, diagnosis: Diagnosis, picked: Picked) {
  const { actions } = facts;
  const chosen = actions.find(({ id }) => id === picked.action);
  const lead = chosen ?? actionInFocus(facts, diagnosis.problems);
  const action = lead?.kind === 'import' ? undefined : lead;
  const isCure = action?.kind === 'scale' && actions.some(({ wait }) => wait?.kind === 'measure');
  const load = diagnosis.load?.isStrained || isAboutLoad(action) || isCure ? diagnosis.load : undefined;
  const problems = diagnosis.problems.filter((one) => !(load && one.isOverloadEffect));
  const untold = problems.filter((one) => !isTold(one, action, facts));
  const told = problems.filter((one) => !untold.includes(one));
  const problem = chosen
    ? untold.find((one) => isObstacleOf(one, chosen))
    : (problems.find(({ id }) => id === picked.problem) ?? untold.find((one) => outranks(one, action, facts)));
  const others = actions.filter((one) => one !== action && one.kind !== 'import').reverse();
  const open = others.filter(({ result }) => !result);
  const earlier = others.filter((one) => one.result && !isPassed(one, actions[actions.indexOf(one) + 1]));
  const isWithAction = (one: KnownProblem): boolean => others.some((other) => isObstacleOf(one, other));
  const listed = untold.filter((one) => !isRedundant(one, action, facts) && !isWithAction(one));
  const culprit = culpritOf(action, facts, told);
  return { action, culprit, open, earlier, load, problem, listed, told };
}
