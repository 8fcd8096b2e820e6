// What an open action waits for, in words.
import type { ActionRecord, ActionWait } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { formatDuration, formatNumber, translate, type Language } from '../../../i18n/index.ts';
import { compact } from '../../document/model.ts';
import type { StatusFacts } from '../facts.ts';
import {
  controllerIn,
  faultTargetOf,
  nodesIn,
  podsIn,
  say,
  sayOf,
  stepOf,
  subjectOf,
  type Voice,
} from '../../../kit/steps/names.ts';
import {
  blockedText,
  doneSteps,
  isBlocked,
  isOfOneNode,
  isUnowned,
  listsWait,
  obstacleOf,
  shortTime,
  type ListedStep,
} from '../../../kit/steps/steps.ts';
import { stallText, type Stall } from '../../../kit/steps/stalls.ts';

export interface Words {
  readonly title: string;
  readonly text?: string | undefined;
}

const KINDS: Readonly<Record<string, string>> = {
  deployments: 'Deployment',
  replicasets: 'ReplicaSet',
  statefulsets: 'StatefulSet',
  daemonsets: 'DaemonSet',
  jobs: 'Job',
};
/** The waits that are usually over before a headline can be read. One that takes `SLOW_US` gets its own. */
const QUICK = /^(controller|schedule|start|ready|stop|endpoints|report|untaint|serving)$/;
const SLOW_US = 4_000_000;

function nameIn(action: ActionRecord, { kind, objects }: ActionWait, voice: Voice): string {
  if (kind === 'report' || kind === 'untaint') return nodesIn(objects, voice);
  return kind === 'boot' || kind === 'repair' ? faultTargetOf(action, voice) : subjectOf(action, voice);
}

function valuesOf(action: ActionRecord, wait: ActionWait, voice: Voice) {
  const owner = action.kind === 'delete' ? 'GarbageCollector' : KINDS[wait.objects[0]?.split('/')[0] ?? ''];
  return {
    name: nameIn(action, wait, voice),
    pods: podsIn(wait, voice),
    count: wait.count,
    rate: formatNumber(Number(action.params['to'])),
    controller: controllerIn(owner, voice),
  };
}

/** When the node controller can first mark one of the action's nodes NotReady. */
function noticeOf({ wait }: ActionRecord, { silentNodes = [] }: StatusFacts) {
  return silentNodes.find(({ node }) => wait?.objects.includes(`nodes/${node}`));
}

/** How the users' requests are doing, in the same steps as on the stage. Empty if there are none. */
export const usersSentence = ({ users, failMost }: StatusFacts, language: Language): string =>
  users === 'none'
    ? ''
    : translate('status', language)(`users.${users === 'failing' && failMost ? 'failing_most' : users}`);

/** A Service without a pod matters more than how the users are doing, who may not need it. */
function trafficSentence(facts: StatusFacts, voice: Voice): string {
  const emptied = voice.hidesNames ? undefined : facts.emptiedServices?.[0];
  return emptied
    ? say(voice, 'wait.emptied', { service: emptied.split('/').at(-1) })
    : usersSentence(facts, voice.language);
}

function explanationOf(action: ActionRecord, wait: ActionWait, facts: StatusFacts, voice: Voice): string {
  const duration = (us: number): string => formatDuration(us, voice.language);
  const traffic = trafficSentence(facts, voice);
  const restarted = action.params['isTimerRestarted'] === true && say(voice, 'wait.timerRestarted');
  if (wait.kind === 'shutdown') return say(voice, 'wait.stopping');
  if (wait.kind === 'rules') return say(voice, 'wait.reconnecting');
  if (wait.kind === 'budget') return say(voice, 'wait.refusing');
  if (action.kind !== 'node-failure' || wait.kind === 'requests') return (wait.kind === 'evict' && restarted) || '';
  if (wait.kind === 'evict') {
    const seconds = stepOf(action, 'tainted')?.params['seconds'];
    const time = seconds === undefined ? {} : { time: duration(Number(seconds) * SECOND_US), context: 'time' };
    const isUrgent = !!facts.emptiedServices?.[0] || /^(failing|down)$/.test(facts.users);
    const next = isUrgent ? traffic : !restarted && say(voice, 'wait.taint');
    return compact(say(voice, 'wait.toleration', time), next, restarted).join(' ');
  }
  const notice = wait.kind === 'notice' && noticeOf(action, facts);
  if (!notice) return wait.kind === 'notice' ? '' : traffic;
  const own = facts.silentNodes!.filter(({ node }) => wait.objects.includes(`nodes/${node}`));
  const count = own.reduce((sum, { deadEndpoints }) => sum + deadEndpoints, 0);
  return compact(
    say(voice, 'wait.grace', { grace: duration(notice.graceUs) }),
    notice.dueUs > stepOf(action, 'fault')!.untilUs + notice.graceUs + 500_000 && say(voice, 'wait.countsAgain'),
    /^(failing|down)$/.test(facts.users) && (count > 0 ? say(voice, 'wait.misrouted', { count }) : traffic),
  ).join(' ');
}

/** Counts only the replacements that have a node, because the others may never start. */
function replacingTitle(action: ActionRecord, lost: number, voice: Voice): string {
  const count = stepOf(action, 'scheduled')?.count ?? 0;
  if (count === 0 && lost > 1) return say(voice, 'wait.toReplace');
  return say(voice, 'wait.replacing', { count: Math.max(count, 1) });
}

function stallWords(stall: Stall, { wait }: ActionRecord, voice: Voice): Words {
  const { cause, isOff } = stall;
  const t = (key: string): string => stallText(stall, key, voice);
  const advice = (cause === 'unconfirmed' || cause === 'disk') && t(isOff ? 'off' : 'on');
  const first = wait?.kind === 'confirm' && !advice && t('unconfirmed.anyway');
  return { title: t(`${cause}.title`), text: compact(first, t(`${cause}.text`), advice).join(' ') };
}

/** The headline of an action that has no result yet. It stays the same while quick steps follow each other. */
export function waitWords(action: ActionRecord, facts: StatusFacts, voice: Voice): Words {
  const { wait, kind, steps } = action;
  const stall = facts.stalls?.get(action.id);
  if (stall) return stallWords(stall, action, voice);
  if (wait?.obstacle) return { title: say(voice, `blocked.title.${obstacleOf(wait)}`, valuesOf(action, wait, voice)) };
  if (action.params['verb'] === 'out-of-service' && !stepOf(action, 'stopped') && wait && wait.kind !== 'evict') {
    const values = { name: subjectOf(action, voice) };
    return { title: say(voice, 'stalls:released.title', values), text: say(voice, 'stalls:released.text') };
  }
  const isQuick = !wait || QUICK.test(wait.kind) || (wait.kind === 'requests' && kind !== 'node-failure');
  const lost = kind === 'node-failure' && isQuick && (stepOf(action, 'evicted') ?? stepOf(action, 'stopped'));
  if (lost) return { title: replacingTitle(action, lost.count, voice), text: trafficSentence(facts, voice) };
  // A rollout goes through its waits again for each pod.
  const hasLasted =
    (!kind.startsWith('roll') || wait?.kind === 'requests') &&
    facts.nowUs > Math.max(...steps.map(({ untilUs }) => untilUs)) + SLOW_US;
  if (!wait || (isQuick && !hasLasted)) {
    const values = { name: subjectOf(action, voice), defaultValue: say(voice, 'progress.other') };
    return { title: sayOf(action, voice, `progress.${kind.startsWith('roll') ? 'rollout' : kind}`, values) };
  }
  const [values, text] = [valuesOf(action, wait, voice), explanationOf(action, wait, facts, voice)];
  const isPartly = wait.kind === 'notice' && stepOf(action, 'not-ready');
  const context = wait.kind === 'evict' && kind !== 'node-failure' ? 'tainted' : isPartly && 'partly';
  const worded = { ...values, ...(context && { context }) };
  if (wait.kind === 'measure' && (kind !== 'load' || stepOf(action, 'queued')))
    return { title: say(voice, 'wait.calming') };
  return { title: sayOf(action, voice, `wait.${wait.kind}.title`, worded), text };
}

function waitText(action: ActionRecord, wait: ActionWait, facts: StatusFacts, voice: Voice): string {
  const { kind, obstacle, dueUs, objects } = wait;
  const values = valuesOf(action, wait, voice);
  const stall = facts.stalls?.get(action.id);
  if (stall) return stallText(stall, `${kind === 'confirm' ? 'unconfirmed' : stall.cause}.step`, voice);
  if (obstacle) return blockedText(wait, voice);
  if (kind === 'notice' && !isOfOneNode(action))
    return say(voice, 'wait.noticeNamed', { node: noticeOf(action, facts)?.node ?? nodesIn(objects, voice) });
  if (kind === 'evict' && dueUs !== undefined) return say(voice, 'wait.evictAt', values);
  const isCatchingUp = kind === 'measure' && (action.kind !== 'load' || stepOf(action, 'queued'));
  if (isCatchingUp) return say(voice, 'wait.staysEmpty');
  const isOfNode = kind === 'repair' ? action.params['fault'] === 'power-off' : objects[0]?.startsWith('nodes/');
  return say(voice, `wait.${kind}.step`, { ...values, context: isOfNode ? 'node' : undefined });
}

/** How soon a timer ends the wait. The node controller may take a few seconds more to look. */
function countdownOf(action: ActionRecord, wait: ActionWait, facts: StatusFacts, voice: Voice): string | undefined {
  const dueUs = wait.kind === 'notice' ? noticeOf(action, facts)?.dueUs : wait.dueUs;
  if (dueUs === undefined || wait.obstacle) return undefined;
  const leftUs = Math.ceil((dueUs - facts.nowUs) / SECOND_US) * SECOND_US;
  return leftUs > 0 ? say(voice, 'due', { time: shortTime(leftUs, voice) }) : say(voice, 'soon');
}

/** The items of "What happened": the steps so far, and the one that is awaited. */
export function stepsOf(action: ActionRecord, facts: StatusFacts, voice: Voice): ListedStep[] {
  const { wait } = action;
  const done = doneSteps(action, voice);
  if (isUnowned(action)) {
    const keys = action.result!.unreplaced;
    const text = say(voice, 'stalls:unowned', { pods: podsIn({ objects: keys, count: keys.length }, voice) });
    return [...done, { id: 'wait', text, state: 'blocked', keys }];
  }
  if (!wait || !listsWait(action)) return done;
  const [text, time] = [waitText(action, wait, facts, voice), countdownOf(action, wait, facts, voice)];
  return [...done, { id: 'wait', text, time, state: isBlocked(action) ? 'blocked' : 'next', keys: wait.objects }];
}
