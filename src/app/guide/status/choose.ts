// Decides what the status says. The page, the storm, clips and tests all ask `chooseStatus`.
import type { ActionRecord } from '../../../protocol/index.ts';
import { isOneOf } from '../../../protocol/collections.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { formatVirtual, translate, type Language, type Translate } from '../../i18n/index.ts';
import { actionName, stepOf, type Voice } from '../../kit/steps/names.ts';
import { resultSentences } from './steps/results.ts';
import { usersSentence, waitWords, type Words } from './steps/waits.ts';
import type { Diagnosis, KnownProblem } from './diagnosis/diagnoser.ts';
import type { StatusFacts } from './facts.ts';
import { areUsersFailing, concerns, focusOf, isAboutLoad, isAboutProcess, type Picked } from './focus.ts';
import type { LoadStatus } from './load/load-status.ts';
import { describeDecision } from './news.ts';
import { outageWords, powerLossWords } from './outage-words.ts';
import { isAboutRun } from './zero/attempt.ts';
import { challengeWords, verdictWords } from './zero/words.ts';

export interface ChosenStatus extends Words {
  readonly topic: (typeof SITUATIONS)[number][1];
  readonly eyebrow: string;
  /** The action whose steps are listed. */
  readonly action: ActionRecord | undefined;
  /** The earlier action whose loss lasts. */
  readonly culprit: ActionRecord | undefined;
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

/** The facts, and what is in focus. */
interface Scene extends StatusFacts, Pick<ChosenStatus, 'action' | 'problem' | 'load'> {
  readonly picked: Picked;
  readonly language: Language;
  readonly t: Translate<'status'>;
  /** The action's name, or else the usual eyebrow. */
  readonly name: string;
  /** The story of a loss of power that involves the control plane. */
  readonly powerLoss: Words | undefined;
}

type Say = (scene: Scene) => Words & { readonly eyebrow?: string };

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

export const isOwnNamespaceEmpty = ({ pods, student, filtered }: StatusFacts): boolean =>
  pods.total === 0 && student !== undefined && (filtered?.namespace ?? student) === student;

/** An action's name says "You", but only the teacher of a class can cause a fault or change the load. */
export function nameForViewer(action: ActionRecord, facts: StatusFacts, language: Language): string | undefined {
  const { student, hidesNames, isLocked, twins, actions } = facts;
  return (student || (hidesNames && isLocked)) && (action.params['fault'] !== undefined || action.kind === 'load')
    ? translate('status', language)('class.byTeacher')
    : actionName(action, { language, twins }, actions[actions.indexOf(action) - 1]);
}

/** Whether the outage is the headline: it's what the action did, or no action tells of it and none is in progress. */
function isOutageLeading({ actions, outage, action }: Scene): boolean {
  const isCause = (one: ActionRecord): boolean =>
    !one.result &&
    one.params['fault'] !== undefined &&
    one.subjects.some((subject) =>
      subject.startsWith('nodes/')
        ? isAboutProcess(one) || outage?.actor.startsWith(`${nameIn(subject)}/`)
        : subject.endsWith(`/${outage?.component}`),
    );
  return !!outage && (action && !action.result ? isCause(action) : !actions.some(isCause));
}

const hasPicked = ({ picked }: Scene): boolean => (picked.action ?? picked.problem) !== undefined;

/** Whether the headline is that a run of "Get it to zero" is won or doesn't count. A lost one has its usual result. */
function hasVerdict({ retry, isPast, action, picked }: Scene): boolean {
  if (!retry?.outcome || retry.outcome === 'lost' || retry.closed === 'verdict' || isPast) return false;
  return picked.verdict ?? ((picked.action ?? picked.problem) === undefined && isAboutRun(retry, action));
}

/** Whether the load says more than the action, which may be waiting for its first measurement or for a node. */
function isLoadLeading({ action, load, problem }: Scene): boolean {
  if (!action || action.kind === 'scale') return true;
  const isMeasuring = action.wait?.kind === 'measure' && Number(action.params['to']) > 0 && !stepOf(action, 'queued');
  const needsNode = problem && action.wait?.obstacle === 'unschedulable' && stepOf(action, 'requested');
  return isAboutLoad(action) && (load!.isStrained || (!action.result && !isMeasuring && !needsNode));
}

/** The kubelet's reasons would blame the app for what may be a limit of the simulation. */
const lacksImage = ({ imageProblems, action }: Scene) =>
  imageProblems?.some(({ cause }) => cause === 'unknown') && (!action || /^(create|roll)/.test(action.kind));

const sayAction: Say = (s) => ({ eyebrow: s.name, ...(s.powerLoss ?? wordsOfAction(s.action!, s, s.language)) });
const sayLoad: Say = (s) => ({ ...s.load!, ...(s.action && isLoadLeading(s) && { eyebrow: s.name }) });

const sayProblem: Say = ({ problem, action, name, isPast, outage, language }) => {
  const isSince = problem!.failsRequests && action?.requests?.failed && !action.requests.isShared;
  const isOfOutage =
    action?.params['fault'] && (!action.result ? outage || problem!.cause === 'unknown' : problem!.cause === 'dnsDown');
  const isOwn = action && action.kind !== 'fault' && (concerns(problem!, action) || isSince || isOfOutage);
  return { ...problem!, eyebrow: isOwn ? name : translate('diagnosis', language)(isPast ? 'eyebrowPast' : 'eyebrow') };
};

const sayOutage: Say = (scene) => {
  const [{ action, name }, words] = [scene, scene.powerLoss ?? outageWords(scene.outage!, scene.language)];
  // A component that is back only has to start, and to become the leader again.
  const { title } = action?.kind === 'start' && isOneOf(action.wait?.kind, 'boot', 'lease') ? sayAction(scene) : words;
  return { ...words, title, ...(action && !action.result && { eyebrow: name }) };
};

const sayPast: Say = ({ t, nowUs, hidesNames }) => ({
  title: t('past.title', { time: formatVirtual(nowUs).slice(0, 8) }),
  text: t(hidesNames ? 'class.past' : 'past.text'),
});

const sayPreset: Say = ({ preset, language }) => {
  const t = translate('next', language);
  return { title: t(`${preset!}.title`), text: t(`${preset!}.text`) };
};

const saySetup: Say = ({ t, setup }) => ({
  title: t(`setup.${setup!.step}.title`, { node: setup!.node }),
  text: t(`setup.${setup!.step}.text`, { node: setup!.node }),
});

const sayPods: Say = ({ t, pods: { ready, total: count }, filtered, canAddShop, student }) => {
  if (count === 0 && filtered) return { title: t('filter.empty', filtered), text: '' };
  if (count === 0) return { title: t('empty.title'), text: t(canAddShop ? 'empty.text_shop' : 'empty.text') };
  if (ready < count) return { title: t('someReady.title', { ready, count }), text: t('someReady.text') };
  return { title: t('allReady.title', { count }), text: t(student ? 'class.ready' : 'allReady.text') };
};

const sayWelcome: Say = ({ t }) => ({ title: t('class.empty'), text: t('class.emptyText') });

function say(key: 'pull' | 'commandFailed' | 'explore' | 'opening', eyebrow?: 'retry.eyebrow'): Say {
  return ({ t }) => ({ eyebrow: t(eyebrow ?? 'eyebrow'), title: t(`${key}.title`), text: t(`${key}.text`) });
}

/** What the headline can be about. The first row that matches wins. */
const SITUATIONS = [
  ['the cluster loads', 'loading', (s) => s.cluster === 'loading', () => ({ title: '' })],
  ['a write travels', 'sending', (s) => s.isSending, (s) => ({ title: translate('steps', s.language)('sending') })],
  ['an action was picked', 'action', (s) => s.action && s.picked.action === s.action.id && !s.problem, sayAction],
  ['a challenge is decided', 'verdict', hasVerdict, (s) => verdictWords(s.retry!, s.language)],
  ['the overload was picked', 'load', (s) => s.load && s.picked.problem === 'load', sayLoad],
  ['the load has changed', 'load', (s) => s.load && !hasPicked(s) && isLoadLeading(s), sayLoad],
  ['a problem is in focus', 'problem', (s) => s.problem, sayProblem],
  ['the control plane is down', 'outage', isOutageLeading, sayOutage],
  ['a challenge waits', 'retry', (s) => s.retry?.pending && !s.isPast, (s) => challengeWords(s.retry!, s.language)],
  ['the user went back to stop something', 'retry', (s) => s.invitesPull && !s.isPast, say('pull', 'retry.eyebrow')],
  ['an image is unknown', 'news', lacksImage, ({ t, name }) => ({ eyebrow: name, title: t('standIn.cannotRun') })],
  ['an action is in focus', 'action', (s) => s.action, sayAction],
  ['the past is shown', 'past', (s) => s.isPast, sayPast],
  ['a command failed', 'news', (s) => s.commandFailed && s.cluster !== 'demo', say('commandFailed')],
  ['a controller decided', 'news', (s) => s.news && s.cluster !== 'demo', (s) => describeDecision(s.news!, s.language)],
  ['kubeadm has a next step', 'setup', (s) => s.setup, saySetup],
  ['requests fail', 'news', areUsersFailing, (s) => ({ title: usersSentence(s, s.language) })],
  ['Explore is open', 'summary', (s) => s.exploring && s.pods.total > 0, say('explore')],
  ['a preset is untouched', 'opening', (s) => s.cluster === 'demo' && s.preset, sayPreset],
  ['the shop is untouched', 'opening', (s) => s.cluster === 'demo', say('opening')],
  ["the student's namespace is empty", 'summary', isOwnNamespaceEmpty, sayWelcome],
  ['nothing else applies', 'summary', () => true, sayPods],
] as const satisfies readonly (readonly [name: string, topic: string, when: (scene: Scene) => unknown, say: Say])[];

/** Chooses the most important thing to say, and what goes with it. It says only what the records and facts support. */
export function chooseStatus(
  facts: StatusFacts,
  language: Language,
  diagnosis: Diagnosis = { problems: [] },
  picked: Picked = {},
): ChosenStatus {
  const { told, listed, ...focus } = focusOf(facts, diagnosis, picked);
  const [{ action, problem }, t] = [focus, translate('status', language)];
  const name = (action && nameForViewer(action, facts, language)) ?? t('eyebrow');
  const lookupsFail = diagnosis.problems.some(({ cause }) => cause === 'dnsDown');
  const powerLoss = action && powerLossWords(action, facts, lookupsFail, language);
  const scene = { ...facts, ...focus, picked, language, t, name, powerLoss };
  const [, topic, , words] = SITUATIONS.find(([, , when]) => when(scene))!;
  const { eyebrow = t('eyebrow'), title, text }: ReturnType<Say> = words(scene);
  const own = told.find((one) => action && !action.result && concerns(one, action));
  const offered = topic === 'problem' ? problem : topic === 'outage' ? told.find((one) => one.isOutage) : own;
  const otherProblems = listed.filter((one) => one !== offered);
  return { ...focus, topic, eyebrow, title, text, problem: offered, otherProblems, notes: diagnosis.notes };
}
