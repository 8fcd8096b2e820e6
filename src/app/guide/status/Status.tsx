import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { formatVirtual, translate, useLanguage, type Language } from '../../i18n/index.ts';
import { repairLabel, runFault } from '../../registry/faults/index.ts';
import { openRepairs } from '../../registry/faults/repairs.ts';
import { strikeAll } from '../../stage/interactions/actions.ts';
import { isTerminalBusy, navigate, store, useLocked } from '../../state/index.ts';
import { markTried } from '../../state/tried.ts';
import { lazy } from '../../ui/lazy.tsx';
import { DocumentView } from '../document/DocumentView.tsx';
import { compact, paragraphs, type Action, type Block, type GuideDocument } from '../document/model.ts';
import { otherActionsBlock, stepBlocks } from './account/blocks.tsx';
import { skipAction, useHurry, useListedAction } from './account/on-stage.ts';
import { chooseStatus, isOwnNamespaceEmpty, type ChosenStatus, type Picked } from './choose.ts';
import type { StatusFacts } from './facts.ts';
import { droppedPodHint } from './dropped-pod-hint.ts';
import { filterBlocks } from './filtered.ts';
import { describeDecision } from './news.ts';
import { answerOf, invitationOf } from './next/invitations.ts';
import { addShop } from './next/shop.ts';
import { triedIn, tryNext, tryNextBlock } from './next/try-next.ts';
import { endingBlocks, endingOf, isSolved, resultBlocks, retryBlocks, challengeBlocks } from './next-steps.ts';
import { lastRetry } from './retry.ts';
import { useDiagnosis } from './useDiagnosis.ts';
import { useFacts } from './useFacts.ts';
import { useLoadingStep } from './useLoadingStep.tsx';
import { DEMO_NODE } from './usePullableNode.ts';
import { waitNote } from './wait-note.ts';
import { arrange } from '../../registry/feature/arrange.ts';
import { contributions, menuActions } from '../../registry/feature/index.ts';
import type { MenuAction } from '../../registry/feature/feature.ts';
import { hasHiddenValues, isImported } from './imported.ts';

const StandInOffer = lazy(() =>
  import('../../registry/stand-ins/StandInOffer.tsx').then((module) => module.StandInOffer),
);

export interface StatusProps {
  readonly exploring: boolean;
  readonly presenting: boolean;
  readonly onComparePlatforms: () => void;
}

interface Showing extends StatusProps {
  readonly status: ChosenStatus;
  readonly facts: StatusFacts;
  readonly language: Language;
  readonly picked: Picked;
  /** Whether the action plays in slow motion, in which no timer gets near its end. */
  readonly isSlow: boolean;
  readonly pick: (picked: Picked) => void;
}

/** What is happening in the cluster and what to do next, when no other source is open. */
export function Status(props: StatusProps) {
  const language = useLanguage();
  const facts = useFacts(props.exploring);
  const isLocked = useLocked();
  const [picked, pick] = usePicked(facts);
  const status = chooseStatus(facts, language, useDiagnosis(facts, language), picked);
  const { topic, eyebrow, title, action } = status;
  useStore(store().view, ({ name }) => name);
  useStore(lastRetry, (retry) => retry?.showsHint);
  useStore(store().settings, ({ tried }) => tried);
  useEffect(() => markTried(store(), triedIn(facts)), [facts]);
  useListedAction(topic === 'loading' ? undefined : action?.id);
  const hurry = useHurry(facts, action, language);
  const loadingStep = useLoadingStep(topic === 'loading');
  const ending = topic === 'action' && !facts.isPast ? endingOf(action) : undefined;
  const id = action ? `${action.id} ${action.result !== undefined}` : isImported() ? 'imported' : 'status';
  const document: GuideDocument = {
    source: 'status',
    label: translate('status', language)('label'),
    eyebrow,
    notice: facts.isPast && topic !== 'past' ? translate('account', language)('past') : undefined,
    step: loadingStep ?? {
      id,
      title,
      blocks:
        topic === 'loading' || topic === 'sending'
          ? []
          : blocksOf({ ...props, status, facts, language, picked, pick, isSlow: hurry !== undefined }),
    },
    aside: topic === 'loading' || facts.isPast ? undefined : repairAction(language),
    next:
      hurry ??
      skipAction(isLocked ? undefined : facts.wait, language) ??
      (ending && !isSolved(action, facts) ? menuActions('ending', ending).find(({ isNext }) => isNext) : undefined),
  };
  return <DocumentView document={document} />;
}

/** The earlier action or other problem that the user has selected. A new action ends that. */
function usePicked({ actions }: StatusFacts): readonly [Picked, (picked: Picked) => void] {
  const latest = `${actions.at(-1)?.id} ${actions.at(-1)?.atUs}`;
  const [choice, setChoice] = useState({ latest, picked: {} });
  if (choice.latest !== latest) setChoice({ latest, picked: {} });
  return [choice.latest === latest ? choice.picked : {}, (picked) => setChoice({ latest, picked })];
}

function blocksOf(showing: Showing): Block[] {
  const { status, facts, language, picked, pick, presenting, exploring } = showing;
  const { topic, text, action, problem, load } = status;
  const view = store().view.getState().name;
  // The offers lead to panels that a presentation or an embedded page doesn't show.
  const hasPanels = !presenting && !store().options.embedded;
  const isFailure = topic === 'outage' || (topic === 'action' && action?.kind === 'node-failure');
  const isBusy = isFailure || topic === 'problem' || load?.isStrained === true || (action && !action.result);
  const others = { facts, language, onSelect: (id: number) => pick({ action: id }) };
  const offers = (hasPanels && problem?.offers) || [];
  const standIns = isFailure ? [] : standInBlocks(facts, language);
  // If the problem is the action's own, only its first command comes before the steps.
  const split = status.isOwnProblem ? offers.findIndex(({ kind }) => kind === 'command') + 1 : offers.length;
  const leading = topic === 'problem' ? offers.slice(0, split) : [];
  const isStandInLater = topic === 'problem' ? problem?.comesFirst : topic === 'action';
  const hint = action === facts.actions.at(-1) && droppedPodHint(facts, language);
  const isHintEnough = hint && topic === 'action' && !!action?.result?.newPods && !action.requests?.failed;
  const countdown = !isFailure && !showing.isSlow && action?.wait?.kind !== 'evict' && waitNote(facts, language);
  const retry = isFailure || facts.isPast ? [] : retryBlocks(facts, language);
  const back = { label: translate('account', language)('latest'), run: () => pick({}) };
  return compact<Block>(
    // The hint says all that a deleted pod's result would.
    ...paragraphs(topic === 'summary' ? withSystemPods(text, language) : isHintEnough ? undefined : text),
    hint,
    ...paragraphs((topic === 'action' && facts.preset && answerOf(facts.preset, facts.actions, language)) || undefined),
    ...noticesOf(status, facts, language),
    ...promptOf(status, facts, view === 'cluster', language),
    ...filterBlocks(status, facts, language),
    ...loadBlocks(status, hasPanels),
    ...(isStandInLater ? leading : [...standIns, ...leading]),
    ...((!isFailure && status.notes) || []),
    otherActionsBlock('open', status.open, others),
    ...(topic === 'action' && !facts.isPast ? challengeBlocks(action, facts, language) : []),
    ...(action?.result ? retry : []),
    ...(action ? stepBlocks(action, facts, language, status.eyebrow) : []),
    ...afterResult(showing),
    picked.action !== undefined && { kind: 'actions', isMinor: true, actions: [back] },
    ...(action?.result ? [] : retry),
    ...offers.slice(leading.length),
    ...(isStandInLater ? standIns : []),
    hasPanels && problemsMenu(showing),
    view !== 'cluster' && !exploring && { kind: 'note', text: translate('views', language)(`shows.${view}`) },
    !!countdown && { kind: 'note', text: countdown },
    ...(hasPanels && !isFailure ? contributions('statusBlocks').flatMap((blocks) => blocks()) : []),
    hasPanels && tryNextBlock(nextOf(showing), language),
    otherActionsBlock('earlier', status.earlier, others),
    hasPanels && !isBusy && (status.earlier.length === 0 || isFromLesson()) && menuOf(language),
  );
}

/** A problem's fix, or else something new once there is nothing left to watch. */
function nextOf({ status: { action, topic, problem }, facts, language }: Showing): Action | undefined {
  const { pods, retry, preset, actions, isPast } = facts;
  if (topic === 'problem')
    return problem?.fix ?? (preset && !isPast ? invitationOf(preset, actions, language) || undefined : undefined);
  const isOver = action ? !!action.result : topic === 'summary' && pods.ready > 0;
  return isOver && (!retry || retry.action !== undefined)
    ? tryNext(facts, language, isSolved(action, facts))
    : undefined;
}

function afterResult({ status: { action, topic }, facts, language, onComparePlatforms }: Showing): Block[] {
  if (!action?.result || facts.isPast) return [];
  const isEnding = topic === 'action' && endingOf(action);
  return isEnding ? endingBlocks(action, facts, onComparePlatforms, language) : resultBlocks(action, facts, language);
}

/** What has happened beside the headline's subject. It doesn't replace an action's result. */
function noticesOf(
  { topic, action }: ChosenStatus,
  { commandFailed, news, isPast }: StatusFacts,
  language: Language,
): Block[] {
  if ((topic === 'news' && !action) || topic === 'past' || topic === 'opening') return [];
  const t = translate('status', language);
  // A decision is worded in the present tense, and may be minutes old.
  const later = news && { ...describeDecision(news, language), time: formatVirtual(news.atUs).slice(0, 8) };
  return compact<Block>(
    hasHiddenValues() && { kind: 'feedback', tone: 'warn', text: t('hiddenValues') },
    commandFailed === true && !isPast && { kind: 'note', text: t('commandFailed.note') },
    action && topic !== 'load' && later && { kind: 'note', text: t('since', later) },
  );
}

/** An overload is named even if the headline is about something else. */
function loadBlocks({ topic, load }: ChosenStatus, hasPanels: boolean): Block[] {
  if (!load) return [];
  const isBeside = topic !== 'load' && load.isStrained;
  return compact<Block>(
    isBeside && { kind: 'feedback', tone: 'warn', text: `**${load.title}** ${load.text}` },
    ...(hasPanels ? load.blocks : []),
  );
}

const MAX_PROBLEMS = 3;

/** Lists the problems that the headline isn't about. */
function problemsMenu({ status: { otherProblems: all }, language, pick }: Showing): Block | false {
  const actions = all
    .filter(({ summary }, index) => all.findIndex((other) => other.summary === summary) === index)
    .slice(0, MAX_PROBLEMS)
    .map(({ id, summary, show }) => ({ label: summary, run: () => (pick({ problem: id }), show()) }));
  return actions.length > 0 && { kind: 'menu', label: translate('diagnosis', language)('others'), actions };
}

function standInBlocks({ imageProblems = [], hasStandIns, isPast }: StatusFacts, language: Language): Block[] {
  const key = (
    <p className="guide__note">
      <i className="stand-in-sample" /> {translate('status', language)('standIn.key')}
    </p>
  );
  return compact<Block>(
    imageProblems.length > 0 && !isPast && { kind: 'figure', content: <StandInOffer problems={imageProblems} /> },
    hasStandIns === true && { kind: 'figure', content: key },
  );
}

/** Repairs whatever was broken on purpose. Undefined if nothing is. */
function repairAction(language: Language): Action | undefined {
  const t = translate('status', language);
  const repairs = openRepairs();
  const [first] = repairs;
  if (!first) return undefined;
  const own = first.fault === 'power-on' ? t('ending.powerOn', { node: first.target }) : t('repair');
  const description = repairs.map(repairLabel).join(', ');
  // Machines come back together, as one action.
  const machines = repairs.filter(({ fault }) => fault === 'power-on');
  const run = (): void => {
    if (machines.length > 0)
      strikeAll(
        'power-on',
        machines.map(({ target }) => target),
      );
    repairs.filter((repair) => !machines.includes(repair)).forEach(runFault);
  };
  return { label: repairs.length > 1 ? t('repairAll') : own, description, run };
}

/** The one thing that the user is asked to do, if there is one. */
function promptOf({ topic }: ChosenStatus, facts: StatusFacts, canDrag: boolean, language: Language): Block[] {
  const { setup, preset, actions } = facts;
  const t = translate('status', language);
  const command = (line: string): Block => ({ kind: 'command', line, run: () => store().offerLine(line, true) });
  const values = { node: DEMO_NODE };
  const button = (action: Action): Block => ({ kind: 'actions', actions: [{ ...action, primary: true }] });
  if (topic === 'opening' && preset) return compact(invitationOf(preset, actions, language)).map(button);
  if (topic === 'summary' && isOwnNamespaceEmpty(facts))
    return [command('kubectl create deployment web --image=nginx --replicas=2')];
  if (topic === 'summary' && facts.canAddShop)
    return [button({ label: translate('next', language)('addShop'), run: () => void addShop() })];
  if (topic === 'opening') {
    const run = (): void => {
      navigate({ view: 'cluster' });
      runFault({ fault: 'power-off', target: DEMO_NODE });
    };
    const powerOff = button({ label: t('opening.powerOff', values), run });
    return [...(canDrag ? paragraphs(t('opening.prompt', values)) : []), powerOff];
  }
  if (!setup || (topic !== 'setup' && topic !== 'news')) return [];
  // The command that is running may be this very step.
  if (isTerminalBusy(store().transcript.getState())) return [];
  const text = t(`setup.${setup.step === 'init' ? 'initHa' : 'joinControlPlane'}`);
  return [command(setup.line), ...(setup.several ? [{ kind: 'note', text } as const, command(setup.several)] : [])];
}

/** The status counts only the user's pods, but an import's summary counted all of them. */
function withSystemPods(text: string | undefined, language: Language): string | undefined {
  const keys = isImported() ? store().world.byResource.keys('pods') : [];
  const count = keys.filter((key) => key.startsWith('pods/kube-system/')).length;
  const t = translate('status', language);
  const hasController = keys.some((key) => /^pods\/(ingress-nginx|nginx-gateway)\//.test(key));
  return compact(hasController && t('withController'), count > 0 && t('systemPods', { count }), text).join(' ');
}

/** Whether the open cluster is a lesson's, whose earlier results don't mean that the user has found their own way. */
const isFromLesson = (): boolean => store().lesson.getState().prepared?.seed === store().playback.getState().seed;

function menuOf(language: Language): Block | false {
  const actions = arrange<MenuAction>([], menuActions('status'));
  return (
    actions.length > 0 && { kind: 'menu', label: translate('status', language)('menu.label'), actions, optional: true }
  );
}
