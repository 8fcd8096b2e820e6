// Everything that the footer can offer, in one table.
import { givenBefore } from '../../../../protocol/index.ts';
import { hasPower } from '../../../../read-cluster/nodes.ts';
import { translate } from '../../../i18n/index.ts';
import { runFault } from '../../../kit/faults/index.ts';
import { stepOf } from '../../../kit/steps/names.ts';
import { arrange } from '../../../feature-api/arrange.ts';
import type { MenuAction } from '../../../feature-api/feature.ts';
import { menuActions } from '../../../feature-api/index.ts';
import { watchFrom } from '../../../kit/failures/watch-from.ts';
import { chooseNamespace } from '../../../state/world/choose-namespace.ts';
import { canComparePlatforms, navigate, store } from '../../../state/index.ts';
import { compact, type Action } from '../../document/model.ts';
import { skipAction } from '../steps/on-stage.ts';
import { stoppedEarly } from '../steps/results.ts';
import { lessonActions } from '../next/lesson-actions.ts';
import { invitationOf } from '../next/invitations.ts';
import { addShop } from '../next/shop.ts';
import { tryNext } from '../next/try-next.ts';
import { isApiDown } from '../outage-words.ts';
import { anotherTry, endingOf, rewindsOf } from '../rewinds.ts';
import { toldAction, type Situation } from '../situation.ts';
import { DEMO_NODE } from '../usePullableNode.ts';
import { isAboutRun } from '../zero/attempt.ts';
import { keepPlaying, lessonAfterWin, zeroMenu } from '../zero/offers.ts';
import { confirmation, deployment, newNode, reinstatement } from './remedy.ts';
import { repairAction } from './repair.ts';

type Offer = (
  situation: Situation & { readonly hasDetails: boolean },
) => Action | readonly Action[] | false | undefined;

/** The most prominent place that an offer can get. */
export type Place = 'primary' | 'quiet' | 'menu';

/** Limits an offer to the present, since a command in the past would start another future. */
const now =
  (offer: Offer): Offer =>
  (situation) =>
    !situation.facts.isPast && offer(situation);

/** Limits an offer that runs kubectl to when the API can answer. */
const viaApi = (offer: Offer): Offer => now((situation) => !isApiDown(situation.facts) && offer(situation));

const powerOff = (node: string, { language }: Situation): Action => ({
  label: translate('next', language)('powerOff', { node }),
  icon: 'power',
  run: () => (navigate({ view: 'cluster' }), runFault({ fault: 'power-off', target: node })),
});

const invitation: Offer = (situation) => {
  const { topic, facts, language } = situation;
  if (facts.preset && /^(opening|problem)$/.test(topic)) return invitationOf(facts.preset, facts.actions, language);
  if (topic === 'opening') return powerOff(DEMO_NODE, situation);
  const label = translate('next', language)('addShop');
  return topic === 'summary' && facts.canAddShop && { label, run: () => void addShop() };
};

/** An overload's Pending pods are a problem of their own, which has to be fixed first. */
const fix: Offer = ({ topic, problem, otherProblems, load }) =>
  (topic === 'load'
    ? otherProblems.find((one) => one.needsNode && load?.isStrained)
    : topic === 'problem'
      ? problem
      : undefined
  )?.fix;

/** Confirming that a node is off is the remedy only if another node can then run its pod. */
const remedy: Offer = (situation) => {
  const [{ topic, facts, language }, action] = [situation, situation.culprit ?? situation.action];
  const stall = action && facts.stalls?.get(action.id);
  const cause = stall?.cause;
  if (topic !== 'action' || !(cause ?? action?.result)) return false;
  const own = cause === 'unconfirmed' || cause === 'disk' ? confirmation(action, situation) : reinstatement(language);
  return stall ? (own ?? newNode(stall, language) ?? repairAction(language)) : (deployment(action!, situation) ?? own);
};

const problemActions: Offer = ({ problem, hasPanels }) =>
  hasPanels && problem?.offers.flatMap((block) => (block.kind === 'actions' ? block.actions : []));

/** Whether the headline is about something that the user broke, which only a timer or a repair can change. */
const isFault = ({ topic, problem, action }: Situation): boolean =>
  topic === 'outage' || problem?.isNodeFailure === true || (!action?.result && action?.params['fault'] !== undefined);

/** Between two waits of a node's failure, a repair mustn't take the place of "Skip the wait". */
function needsRepair(situation: Situation): boolean {
  const { topic, action, facts } = situation;
  if (topic === 'action') return action?.wait?.kind === 'repair' || action?.wait?.obstacle !== undefined;
  const isRecovering = facts.actions.some(({ kind, wait }) => kind === 'node-failure' && wait && !wait.obstacle);
  return action?.wait?.kind !== 'boot' && (topic === 'outage' || (isFault(situation) && !isRecovering));
}

/** In "Get it to zero", the node that the user has emptied is the one to power off. */
const attempt: Offer = (situation) => {
  const { retry, actions } = situation.facts;
  const drain = actions.findLast(({ kind, atUs }) => /^(drain|cordon)$/.test(kind) && atUs >= (retry?.atUs ?? 0) - 1);
  const node = drain?.subjects[0]!.slice('nodes/'.length) ?? DEMO_NODE;
  const isReady = retry && !retry.fault && !retry.flaw && actions.every(({ result }) => result);
  return isReady && hasPower(store().world, node) && powerOff(node, situation);
};

const needsAnotherTry = ({ topic, action, facts: { retry } }: Situation): boolean =>
  retry?.outcome === 'void' ? topic === 'verdict' : retry?.outcome === 'lost' && isAboutRun(retry, action);

const hint: Offer = ({ facts: { retry }, picked: { showsHint }, pick, language }) => {
  const label = translate('status', language)(showsHint ? 'retry.hideHint' : 'retry.showHint');
  return retry && !retry.fault && { label, run: () => pick({ showsHint: !showsHint }) };
};

/** Nothing takes over after these waits, or another machine has already, so a repair is the better offer. */
const isFutile = ({ facts, action }: Situation): boolean =>
  /^(ends|exit)$/.test(facts.wait?.[1] ?? '') || !!(action?.result && stepOf(action, 'unaffected'));

/** Something new, once there is nothing left to watch. */
const next: Offer = ({ topic, action, facts, language, hasPanels }) => {
  const isOver = topic !== 'problem' && (action ? !!action.result : topic === 'summary' && facts.pods.ready > 0);
  const isFree = hasPanels && isOver && (!facts.retry || facts.retry.fault !== undefined);
  const offer = isFree && tryNext(facts, language);
  return offer && { ...offer, label: translate('next', language)('label', { label: offer.label }) };
};

const added =
  (place: 'primary' | 'quiet' | undefined): Offer =>
  ({ hasPanels, action }) =>
    hasPanels && menuActions('status').filter((one) => (place ? one.place === place : !action || one.place === 'link'));

/** The opening's first link, to the course, stays through its failure. The stage has the repair too. */
const openingLink: Offer = ({ hasPanels, facts: { actions, preset, retry } }) => {
  const isOfOneNode = actions[0]?.params['fault'] === 'power-off' && actions[0].subjects.length === 1;
  const isFirst = isOfOneNode && actions.length === 1 && !preset && !retry;
  return (
    hasPanels &&
    isFirst &&
    givenBefore(store().session.file) > 0 &&
    menuActions('status').find((one) => one.place === 'link')
  );
};

const details: Offer = ({ hasDetails, picked, pick, language }) =>
  hasDetails && {
    label: translate('guide', language)(picked.showsDetails ? 'fold' : 'details'),
    run: () => pick({ ...picked, showsDetails: !picked.showsDetails }),
  };

const replay: Offer = (situation) => {
  const [action, label] = [toldAction(situation), translate('steps', situation.language)('replay')];
  return action?.result && { label, run: () => watchFrom(action.atUs) };
};

const undo: Offer = (situation) => {
  const [action, { facts, language }] = [toldAction(situation), situation];
  const { session, branches, playback } = store();
  const isLatest = action?.result && action === facts.actions.at(-1) && !action.params['isStorm'];
  const label = translate('steps', language)('undo');
  return isLatest && !session.isServed && playback.getState().done > 0 && { label, run: () => void branches.undo() };
};

const lessonOnStopping: Offer = ({ topic, action, language }) =>
  topic === 'action' && action && stoppedEarly(action) && lessonActions('pod-stops', language);

const afterFailure: Offer = ({ topic, action, language }) => {
  const run = (): void => navigate({ mode: 'platforms' });
  const ending = topic === 'action' && endingOf(action);
  const compare = { id: 'compare', label: translate('status', language)('ending.compare'), run };
  return ending && arrange<MenuAction>(compact(canComparePlatforms(store()) && compare), menuActions('ending', ending));
};

const filter: Offer = ({ facts: { filtered, student }, language }) => {
  const t = translate('status', language);
  const { home } = store().world.filter;
  if (filtered) return { label: t('filter.showAll'), run: () => chooseNamespace(store(), '') };
  return !!student && !!home && { label: t('class.showOwn'), run: () => chooseNamespace(store(), home) };
};

const latest: Offer = ({ picked, pick, language }) =>
  (picked.action ?? picked.problem) !== undefined && {
    label: translate('steps', language)('latest'),
    run: () => pick({}),
  };

/** The first offer that applies and can be primary is the primary action. The quiet one is chosen from the rest. */
export const OFFERS: readonly (readonly [Place, Offer])[] = [
  ['quiet', latest],
  ['primary', now((situation) => needsAnotherTry(situation) && anotherTry(situation))],
  ['primary', lessonAfterWin],
  ['quiet', keepPlaying],
  ['primary', ({ hurry }) => hurry],
  ['primary', viaApi(remedy)],
  ['primary', viaApi(fix)],
  ['primary', viaApi(invitation)],
  ['primary', now(({ load, topic, action }) => (topic === 'load' || !action?.result) && load?.cure)],
  ['primary', (situation) => situation.topic === 'problem' && !isFault(situation) && problemActions(situation)],
  ['primary', now((situation) => isFutile(situation) && repairAction(situation.language))],
  ['primary', ({ facts, hurry, language }) => !hurry && skipAction(facts, language)],
  // Before any preparation, the attempt doesn't take the hint's place, where a second tap would lose it.
  ['primary', now((situation) => situation.topic !== 'retry' && attempt(situation))],
  ['primary', now((situation) => rewindsOf(situation).retry)],
  ['primary', now((situation) => situation.topic === 'retry' && !situation.picked.showsHint && hint(situation))],
  ['quiet', now(attempt)],
  ['quiet', now(hint)],
  ['primary', now((situation) => needsRepair(situation) && repairAction(situation.language))],
  ['quiet', now(added('quiet'))],
  ['primary', now((situation) => !situation.action && added('primary')(situation))],
  ['primary', (situation) => situation.hasPanels && lessonOnStopping(situation)],
  ['primary', now(next)],
  ['quiet', now(({ load }) => compact(load?.alternative, load?.cure))],
  ['quiet', ({ picked, ...situation }) => !!picked.showsDetails && details({ picked, ...situation })],
  ['quiet', now(openingLink)],
  ['quiet', now(({ action, language }) => action?.wait?.kind !== 'boot' && repairAction(language))],
  ['quiet', details],
  ['quiet', now(replay)],
  ['menu', viaApi((situation) => confirmation(situation.action, situation))],
  ['quiet', problemActions],
  ['quiet', filter],
  ['quiet', now((situation) => rewindsOf(situation).pull)],
  ['quiet', now(undo)],
  ['menu', now(zeroMenu)],
  ['menu', now(anotherTry)],
  ['menu', now(afterFailure)],
  ['menu', now(({ load, hasPanels }) => hasPanels && load?.others)],
  ['menu', added(undefined)],
];
