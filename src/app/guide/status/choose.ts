// Decides what the status says. The page, the storm, clips and tests all ask `chooseStatus`.
import type { ActionRecord } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { formatVirtual, translate, type Language } from '../../i18n/index.ts';
import { leadingAction } from '../../state/queries/actions.ts';
import { actionName, stepOf, type Voice } from '../../kit/steps/names.ts';
import { resultSentences } from './steps/results.ts';
import { usersSentence, waitWords, type Words } from './steps/waits.ts';
import type { Diagnosis, KnownProblem } from './diagnosis/diagnoser.ts';
import type { StatusFacts } from './facts.ts';
import type { LoadStatus } from './load/load-status.ts';
import { describeDecision } from './news.ts';
import { outageWords } from './outage-words.ts';
import { isAboutRun } from './zero/attempt.ts';
import { challengeWords, verdictWords } from './zero/words.ts';

export interface Headline extends Words {
  readonly topic:
    | 'loading'
    | 'sending'
    | 'past'
    | 'outage'
    | 'action'
    | 'retry'
    | 'verdict'
    | 'opening'
    | 'news'
    | 'setup'
    | 'summary'
    | 'problem'
    | 'load';
  readonly eyebrow: string;
}

export interface ChosenStatus extends Headline {
  /** The action whose steps are listed. */
  readonly action: ActionRecord | undefined;
  /** The other actions, the latest first: those that are in progress, and those that have a result. */
  readonly open: readonly ActionRecord[];
  readonly earlier: readonly ActionRecord[];
  /** The problem whose commands and views are offered, and the problems that are only listed. */
  readonly problem: KnownProblem | undefined;
  readonly otherProblems: readonly KnownProblem[];
  /** How the pods cope with the load. An overload that isn't the topic is one of the other problems. */
  readonly load: LoadStatus | undefined;
  readonly notes: Diagnosis['notes'];
}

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

const isAboutLoad = (action: ActionRecord | undefined): boolean => /^(load|autoscale)$/.test(action?.kind ?? '');
const isAboutNode = ({ kind }: ActionRecord): boolean => /^(node-failure|node-repair|add-node)$/.test(kind);
const isAboutProcess = ({ kind }: ActionRecord): boolean => kind === 'stop' || kind === 'start';

/** Whether it only led up to the `next` action: a load that a slider passed, or the behavior of a new app. */
function isPassed(action: ActionRecord, next: ActionRecord | undefined): boolean {
  if (action.params['standIn'] !== undefined)
    return next?.kind === 'create' && next.atUs - action.atUs < SAME_GESTURE_US;
  return action.kind === 'load' && next?.kind === 'load' && !stepOf(action, 'timed-out') && !stepOf(action, 'rescaled');
}

/** In a class, an action on a node affects the pods of every student. */
export const voiceFor = (
  { subjects, params }: ActionRecord,
  { hidesNames, twins }: StatusFacts,
  language: Language,
): Voice => ({
  language,
  twins,
  hidesNames: hidesNames && (params['fault'] !== undefined || subjects[0]?.startsWith('nodes/')),
});

/** An action's result, or else what it waits for. */
export function wordsOfAction(action: ActionRecord, facts: StatusFacts, language: Language): Words {
  const voice = voiceFor(action, facts, language);
  if (!action.result) return waitWords(action, facts, voice);
  const [title = '', ...rest] = resultSentences(action, action.result, facts, voice);
  return { title, text: rest.join(' ') };
}

/** Whether a problem is about the action's own objects. */
export function concerns({ keys, cause }: KnownProblem, action: ActionRecord): boolean {
  const { subjects, wait } = action;
  if (cause === 'scaledToZero' && action.kind === 'scale' && action.params['to'] === 0) return true;
  // No process that stops or starts makes its node run out of disk space or memory.
  const isOfMachine = isAboutProcess(action) && !cause.endsWith('Pressure');
  const nodes = isOfMachine ? subjects.map((process) => `nodes/${process.split('/')[0]}`) : [];
  const own = [...subjects, ...nodes, ...(wait?.objects ?? []), ...(stepOf(action, 'created')?.objects ?? [])];
  return keys.some((key) => own.includes(key));
}

/** Whether the action is a repair, and a node is on its way back. Starting a component may be part of that. */
export function isRepairing(action: ActionRecord | undefined, { actions }: StatusFacts): boolean {
  const isStarting = actions.some(({ kind, result }) => kind === 'start' && !result);
  const isComing = ({ kind, result, wait }: ActionRecord) =>
    kind === 'node-repair' && !result && (isStarting || !wait?.obstacle);
  return /^(node-repair|start)$/.test(action?.kind ?? '') && actions.some(isComing);
}

/** Whether a problem says more than the action's own headline would. */
function outranks(problem: KnownProblem, action: ActionRecord | undefined, facts: StatusFacts): boolean {
  const isFailing = facts.users === 'failing' || facts.users === 'down';
  if (!action) return !problem.isQuiet || isFailing || !(facts.news ?? facts.setup ?? facts.outage);
  // What is left of a failure is no news while it's being repaired or rolled back.
  if (isRepairing(action, facts)) return false;
  if (action.kind === 'rollback' && !action.result && !action.wait?.obstacle && !problem.failsRequests) return false;
  const isOwn = concerns(problem, action);
  if (facts.outage && isFailing && problem.failsRequests) return true;
  if (problem.isQuiet) return isOwn && action.kind === 'fault';
  if (isOwn || (action.result && problem.sinceUs > action.atUs)) return true;
  // Failing requests wait only for a change that is making progress.
  const isProgressing = !action.result && !action.wait?.obstacle && action.params['objectKind'] !== undefined;
  return problem.failsRequests && !isProgressing;
}

export const isOwnNamespaceEmpty = ({ pods, student, filtered }: StatusFacts): boolean =>
  pods.total === 0 && student !== undefined && (filtered?.namespace ?? student) === student;

/** An action's name says "You", but only the teacher of a class can cause a fault or change the load. */
export function nameForViewer(action: ActionRecord, facts: StatusFacts, language: Language): string | undefined {
  const { student, hidesNames, isLocked, twins, actions } = facts;
  return (student || (hidesNames && isLocked)) && (action.params['fault'] !== undefined || action.kind === 'load')
    ? translate('status', language)('class.byTeacher')
    : actionName(action, { language, twins }, actions[actions.indexOf(action) - 1]);
}

function summaryOf(facts: StatusFacts, language: Language): Omit<Headline, 'eyebrow'> {
  const t = translate('status', language);
  const { cluster, news, setup, pods, users } = facts;
  if (facts.isPast) {
    const time = formatVirtual(facts.nowUs).slice(0, 8);
    return { topic: 'past', title: t('past.title', { time }), text: t(facts.hidesNames ? 'class.past' : 'past.text') };
  }
  if (facts.commandFailed && cluster !== 'demo')
    return { topic: 'news', title: t('commandFailed.title'), text: t('commandFailed.text') };
  if (news && cluster !== 'demo') return { topic: 'news', ...describeDecision(news, language) };
  if (setup) {
    const values = { node: setup.node };
    return {
      topic: 'setup',
      title: t(`setup.${setup.step}.title`, values),
      text: t(`setup.${setup.step}.text`, values),
    };
  }
  const summary = (title: string, text: string) => ({ topic: 'summary', title, text }) as const;
  if (users === 'failing' || users === 'down') return { topic: 'news', title: usersSentence(facts, language) };
  if (facts.exploring && pods.total > 0) return summary(t('explore.title'), t('explore.text'));
  if (cluster === 'demo' && facts.preset) {
    const tNext = translate('next', language);
    return { topic: 'opening', title: tNext(`${facts.preset}.title`), text: tNext(`${facts.preset}.text`) };
  }
  if (cluster === 'demo') return { topic: 'opening', title: t('opening.title'), text: t('opening.text') };
  if (isOwnNamespaceEmpty(facts)) return summary(t('class.empty'), t('class.emptyText'));
  if (pods.total === 0 && facts.filtered) return summary(t('filter.empty', facts.filtered), '');
  if (pods.total === 0) return summary(t('empty.title'), t(facts.canAddShop ? 'empty.text_shop' : 'empty.text'));
  if (pods.ready >= pods.total)
    return summary(t('allReady.title', { count: pods.total }), t(facts.student ? 'class.ready' : 'allReady.text'));
  return summary(t('someReady.title', { ready: pods.ready, count: pods.total }), t('someReady.text'));
}

/** Whether the outage is the headline: it's what the action did, or no action tells of it and none is in progress. */
function isOutageLeading({ actions, outage }: StatusFacts, action: ActionRecord | undefined): boolean {
  const isCause = (one: ActionRecord): boolean =>
    !one.result &&
    one.params['fault'] !== undefined &&
    one.subjects.some((subject) =>
      subject.startsWith('nodes/')
        ? isAboutProcess(one) || outage?.actor.startsWith(`${nameIn(subject)}/`)
        : subject.endsWith(`/${outage?.component}`),
    );
  return action && !action.result ? isCause(action) : !actions.some(isCause);
}

/** Whether the headline is that a run of "Get it to zero" is won or doesn't count. A lost one has its usual result. */
function hasVerdict({ retry, isPast }: StatusFacts, action: ActionRecord | undefined, picked: Picked): boolean {
  if (!retry?.outcome || retry.outcome === 'lost' || retry.closed === 'verdict' || isPast) return false;
  return picked.verdict ?? ((picked.action ?? picked.problem) === undefined && isAboutRun(retry, action));
}

interface Candidates {
  readonly action: ActionRecord | undefined;
  readonly problem: KnownProblem | undefined;
  readonly load: LoadStatus | undefined;
  readonly picked: Picked;
}

function headlineOf(facts: StatusFacts, { action, problem, load, picked }: Candidates, language: Language): Headline {
  const t = translate('status', language);
  const eyebrow = t('eyebrow');
  const name = (action && nameForViewer(action, facts, language)) ?? eyebrow;
  const own = action && ({ topic: 'action', eyebrow: name, ...wordsOfAction(action, facts, language) } as const);
  if (facts.cluster === 'loading') return { topic: 'loading', eyebrow, title: '' };
  if (facts.isSending) return { topic: 'sending', eyebrow, title: translate('steps', language)('sending') };
  if (own && picked.action === action.id && !problem) return own;
  if (hasVerdict(facts, action, picked)) return { topic: 'verdict', ...verdictWords(facts.retry!, language) };
  const isMeasuring = action?.wait?.kind === 'measure' && Number(action.params['to']) > 0 && !stepOf(action, 'queued');
  const needsNode = !!problem && action?.wait?.obstacle === 'unschedulable' && !!stepOf(action, 'requested');
  const isLoadLeading =
    action?.kind === 'scale' ||
    !action ||
    (isAboutLoad(action) && (load?.isStrained || (!action.result && !isMeasuring && !needsNode)));
  if (load && (picked.problem === 'load' || (isLoadLeading && !picked.problem && picked.action === undefined)))
    return {
      topic: 'load',
      eyebrow: action && isLoadLeading ? name : load.eyebrow,
      title: load.title,
      text: load.text,
    };
  if (problem) {
    const cause = translate('diagnosis', language)(facts.isPast ? 'eyebrowPast' : 'eyebrow');
    const isOwn = action && action.kind !== 'fault' && concerns(problem, action);
    return { topic: 'problem', eyebrow: isOwn ? name : cause, title: problem.title, text: problem.text };
  }
  if (facts.outage && isOutageLeading(facts, action)) {
    const words = outageWords(facts.outage, language);
    // A component that is back only has to become the leader again.
    const title = own && action.kind === 'start' && action.wait?.kind === 'lease' ? own.title : words.title;
    return { topic: 'outage', ...words, title, ...(action && !action.result && { eyebrow: name }) };
  }
  if (facts.retry?.pending && !facts.isPast) return { topic: 'retry', ...challengeWords(facts.retry, language) };
  if (facts.invitesPull && !facts.isPast)
    return { topic: 'retry', eyebrow: t('retry.eyebrow'), title: t('pull.title'), text: t('pull.text') };
  // The kubelet's reasons would blame the app for what may be a limit of the simulation.
  if (facts.imageProblems?.some(({ cause }) => cause === 'unknown') && (!action || /^(create|roll)/.test(action.kind)))
    return { topic: 'news', eyebrow: name, title: t('standIn.cannotRun') };
  return own ?? { eyebrow, ...summaryOf(facts, language) };
}

/** Chooses the most important thing to say, and what goes with it. It says only what the records and facts support. */
export function chooseStatus(
  facts: StatusFacts,
  language: Language,
  diagnosis: Diagnosis = { problems: [] },
  picked: Picked = {},
): ChosenStatus {
  const { actions } = facts;
  const chosen = actions.find(({ id }) => id === picked.action);
  const isWaiting =
    facts.isSending === true ||
    facts.retry?.pending === true ||
    facts.invitesPull === true ||
    facts.setup !== undefined;
  // Failing requests that no node explains most likely come from the last thing that the user did.
  const isBroken = diagnosis.problems.some(
    (one) => one.failsRequests && !one.isQuiet && !one.isNodeFailure && !one.isOverloadEffect,
  );
  const lead = chosen ?? (isWaiting ? undefined : isBroken ? actions.at(-1) : leadingAction(actions));
  const action = lead?.kind === 'import' || (facts.exploring && lead?.result && !chosen) ? undefined : lead;
  const isCure = action?.kind === 'scale' && actions.some(({ wait }) => wait?.kind === 'measure');
  const load = diagnosis.load?.isStrained || isAboutLoad(action) || isCure ? diagnosis.load : undefined;
  const problems = diagnosis.problems.filter((one) => !(load && one.isOverloadEffect));
  // An outage is the headline before any open action but the listed one, and mustn't hide why requests fail.
  const tellersOf = ({ failsRequests }: KnownProblem): readonly ActionRecord[] =>
    actions.filter((one) => one === action || (!one.result && !(facts.outage && failsRequests)));
  const isTold = (one: KnownProblem): boolean =>
    one.isOutage ||
    (one.isNodeFailure && !one.failsRequests && one.keys.includes(`nodes/${facts.outage?.actor.split('/')[0]}`)) ||
    (one.isNodeFailure && tellersOf(one).some((other) => isAboutNode(other) && concerns(one, other)));
  const isObstacleOf = (one: KnownProblem, other: ActionRecord): boolean =>
    other.wait?.obstacle !== undefined && !isTold(one) && concerns(one, other);
  const problem = chosen
    ? problems.find((one) => isObstacleOf(one, chosen))
    : (problems.find(({ id }) => id === picked.problem) ??
      problems.find((one) => !isTold(one) && outranks(one, action, facts)));
  const headline = headlineOf(facts, { action, problem, load, picked }, language);
  const told = action && !action.result ? problems.find((one) => isTold(one) && concerns(one, action)) : undefined;
  const offered =
    headline.topic === 'problem' ? problem : headline.topic === 'outage' ? problems.find((one) => one.isOutage) : told;
  const others = actions.filter((one) => one !== action && one.kind !== 'import').reverse();
  return {
    ...headline,
    action,
    open: others.filter(({ result }) => !result),
    earlier: others.filter((one) => one.result && !isPassed(one, actions[actions.indexOf(one) + 1])),
    problem: offered,
    otherProblems: problems.filter(
      (one) =>
        one !== offered &&
        !isTold(one) &&
        one.cause !== 'recovering' &&
        !(isRepairing(action, facts) && (one.isNodeFailure || !one.failsRequests)) &&
        !(action?.kind === 'node-repair' && /^(rebooted|podStopped)$/.test(one.cause)) &&
        !(one.isQuiet && actions.some((other) => (other === action || !other.result) && concerns(one, other))) &&
        !others.some((other) => isObstacleOf(one, other)),
    ),
    load,
    notes: diagnosis.notes,
  };
}
