import { useStore } from 'zustand';
import { formatDuration, translate, useLanguage, type Language } from '../../i18n/index.ts';
import { runFault, targetLabel } from '../../registry/faults/index.ts';
import { openRepairs } from '../../registry/faults/repairs.ts';
import { isTerminalBusy, store, useLocked } from '../../state/index.ts';
import { CLUSTER_VIEW } from '../../state/stage-view.ts';
import { lazy } from '../../ui/lazy.tsx';
import { DocumentView } from '../document/DocumentView.tsx';
import { compact, paragraphs, type Action, type Block, type GuideDocument } from '../document/model.ts';
import type { StatusFacts, Wait } from './facts.ts';
import { droppedPodHint } from './dropped-pod-hint.ts';
import { headlineOf, type Headline } from './headline.ts';
import { endingBlocks, retryBlocks } from './next-steps.ts';
import { lastRetry } from './retry.ts';
import { timelineOf } from './timeline.ts';
import { useDiagnosis } from './useDiagnosis.ts';
import { useFacts } from './useFacts.ts';
import { useReadable } from './useReadable.ts';
import { DEMO_NODE } from './usePullableNode.ts';
import { arrange } from '../../registry/feature/arrange.ts';
import { contributions, menuActions } from '../../registry/feature/index.ts';
import type { MenuAction } from '../../registry/feature/feature.ts';
import { isImported } from './imported.ts';

const StandInOffer = lazy(() =>
  import('../../registry/stand-ins/StandInOffer.tsx').then((module) => module.StandInOffer),
);

export interface StatusProps {
  readonly exploring: boolean;
  readonly presenting: boolean;
  readonly onComparePlatforms: () => void;
}

/** What is happening in the cluster and what to do next, when no other source is open. */
export function Status(props: StatusProps) {
  const language = useLanguage();
  const t = translate('status', language);
  const facts = useFacts(props.exploring);
  const isLocked = useLocked();
  const view = useStore(store().view, ({ name }) => name);
  const { diagnosis, headline } = useHeadline(facts, language);
  const { topic, eyebrow, title, text } = headline;
  const { recovery, wait } = facts;
  const ending = topic === 'recovery' && recovery?.stage === 'settled' && !facts.isPast ? recovery : undefined;
  const showsHint = useStore(lastRetry, (retry) => retry?.showsHint === true);
  const isFailure = topic === 'recovery' || topic === 'outage';
  // The menu leads to panels that a presentation or an embedded page doesn't show.
  const hasPanels = !props.presenting && !store().options.embedded;
  const isDiagnosed = topic === 'problem' || topic === 'load';
  const hasMenu = hasPanels && topic !== 'loading' && topic !== 'problem' && !diagnosis?.isUrgent;
  const standIns = isFailure ? [] : standInBlocks(facts, language);
  const offers = isDiagnosed && hasPanels ? diagnosis!.blocks : [];
  const blocks = compact<Block>(
    ...paragraphs(topic === 'summary' ? withSystemPods(text, language) : text),
    droppedPodHint(facts, language),
    ...promptOf(headline, facts, view === 'cluster', language),
    ...(ending ? endingBlocks(ending, facts, props.onComparePlatforms, language) : []),
    ...(isFailure || facts.isPast ? [] : retryBlocks(facts, showsHint, language)),
    ...(diagnosis?.comesFirst ? [...offers, ...standIns] : [...standIns, ...offers]),
    view !== 'cluster' && !props.exploring && { kind: 'note', text: translate('views', language)(`shows.${view}`) },
    ...(hasPanels && topic !== 'loading' && !isFailure
      ? contributions('statusBlocks').flatMap((blocksOf) => blocksOf())
      : []),
    ...(isDiagnosed ? [] : timelineOf(facts, language)),
    ...(!isDiagnosed && hasPanels ? (diagnosis?.blocks ?? []) : []),
    !isFailure && hasMenu && menuOf(language),
    !isFailure && wait && { kind: 'note', text: waitText(wait, facts.nowUs, language) },
  );
  const document: GuideDocument = {
    source: 'status',
    label: t('label'),
    eyebrow,
    step: { id: isFailure ? `${eyebrow} ${recovery?.stage}` : isImported() ? 'imported' : 'status', title, blocks },
    aside: topic === 'loading' || facts.isPast ? undefined : repairAction(language),
    next: ending
      ? menuActions('ending', ending).find(({ isNext }) => isNext)
      : skipAction(isLocked ? undefined : wait, language),
  };
  return <DocumentView document={document} />;
}

/** While the clock is paused, the user decides how long a headline stays. */
function useHeadline(facts: StatusFacts, language: Language) {
  const diagnosis = useDiagnosis(facts, language);
  const headline = diagnosis?.headline ?? headlineOf(facts, language);
  const { seed, branch, clock } = store().playback.getState();
  const { failedUs } = store().transcript.getState();
  const action = [seed, branch, store().marks.lastAct(facts.nowUs)?.id, failedUs, facts.exploring, language].join();
  const isDecision = headline.topic === 'news' && facts.news?.kind === 'why';
  return useReadable({ diagnosis, headline, isDecision }, clock.paused ? undefined : action);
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

const skipAction = (wait: Wait | undefined, language: Language): Action | undefined =>
  wait && { label: translate('status', language)('skip'), shortcut: 'w', run: () => store().skip(wait) };

function waitText([untilUs, kind, about]: Wait, nowUs: number, language: Language): string {
  const values = { name: about.split('/').at(-1)!, time: formatDuration(untilUs - nowUs, language) };
  return translate('status', language)(`waits.${kind as 'eviction'}`, values);
}

/** Repairs whatever was broken on purpose. Undefined if nothing is. */
function repairAction(language: Language): Action | undefined {
  const t = translate('status', language);
  const repairs = openRepairs();
  const [first] = repairs;
  if (!first) return undefined;
  const own = first.fault === 'power-on' ? t('ending.powerOn', { node: first.target }) : t('repair');
  const description = repairs.map((repair) => targetLabel('repair', repair)).join(', ');
  return { label: repairs.length > 1 ? t('repairAll') : own, description, run: () => repairs.forEach(runFault) };
}

/** The one thing that the user is asked to do, if there is one. */
function promptOf({ topic }: Headline, { setup }: StatusFacts, canDrag: boolean, language: Language): Block[] {
  const t = translate('status', language);
  const command = (line: string): Block => ({ kind: 'command', line, run: () => store().offerLine(line, true) });
  const values = { node: DEMO_NODE };
  if (topic === 'opening') {
    const run = (): void => {
      store().view.setState(CLUSTER_VIEW);
      runFault({ fault: 'power-off', target: DEMO_NODE });
    };
    const powerOff = { label: t('opening.powerOff', values), primary: true, run };
    return [...(canDrag ? paragraphs(t('opening.prompt', values)) : []), { kind: 'actions', actions: [powerOff] }];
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

function menuOf(language: Language): Block | false {
  const actions = arrange<MenuAction>([], menuActions('status'));
  return (
    actions.length > 0 && { kind: 'menu', label: translate('status', language)('menu.label'), actions, optional: true }
  );
}
