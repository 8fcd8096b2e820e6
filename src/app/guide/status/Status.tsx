import { useStore } from 'zustand';
import { FIRST_LESSON, TOUR } from '../../../features/lesson/logic/index.ts';
import { givenBefore } from '../../../protocol/index.ts';
import { formatDuration, translate, useLanguage, type Language } from '../../i18n/index.ts';
import { watchFrom } from '../../stage/failures/watch-from.ts';
import { setPage, store, useLocked, type StoryRef, canComparePlatforms } from '../../state/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { DocumentView } from '../document/DocumentView.tsx';
import { compact, paragraphs, type Action, type Block, type GuideDocument } from '../document/model.ts';
import type { StatusFacts, Wait } from './facts.ts';
import { headlineOf, type Headline } from './headline.ts';
import type { Recovery } from './recovery.ts';
import { retryFrom } from './retry.ts';
import { timelineOf } from './timeline.ts';
import { useFacts } from './useFacts.ts';
import { DEMO_NODE } from './usePullableNode.ts';

const StandInOffer = lazy(() =>
  import('../../registry/stand-ins/StandInOffer.tsx').then((module) => module.StandInOffer),
);

export interface StatusProps {
  readonly exploring: boolean;
  readonly presenting: boolean;
  /** Opens a lesson by its ID, or closes the open one. */
  readonly onLesson: (id: string | null) => void;
  /** Opens the list of lessons. */
  readonly onLearn: () => void;
  readonly onShare: () => void;
  readonly onComparePlatforms: () => void;
}

/** What is happening in the cluster and what to do next, when no other source is open. */
export function Status(props: StatusProps) {
  const language = useLanguage();
  const t = translate('status', language);
  const facts = useFacts(props.exploring);
  const tourSeen = useStore(store().settings, (settings) => settings.tourSeen);
  const isLocked = useLocked();
  const headline = headlineOf(facts, language);
  const { topic, eyebrow, title, text } = headline;
  const { recovery, wait } = facts;
  const ending = topic === 'recovery' && recovery?.stage === 'settled' && !facts.isPast ? recovery : undefined;
  const isFailure = topic === 'recovery' || topic === 'outage';
  // The menu leads to panels that a presentation or an embedded page doesn't show.
  const hasMenu = topic !== 'loading' && !props.presenting && !store().options.embedded;
  const blocks = compact<Block>(
    ...paragraphs(topic === 'summary' ? withSystemPods(text, language) : text),
    ...promptOf(headline, facts, language),
    ...(hasMenu && !isFailure ? drillOffer(language) : []),
    ...timelineOf(facts, language),
    ending && { kind: 'actions', actions: endingActions(ending, props, language) },
    ...(isFailure ? [] : standInBlocks(facts, language)),
    !isFailure && hasMenu && menuOf(props, tourSeen, language),
    !isFailure && wait && { kind: 'note', text: waitText(wait, facts.nowUs, language) },
  );
  const document: GuideDocument = {
    source: 'status',
    label: t('label'),
    eyebrow,
    step: { id: isFailure ? `${eyebrow} ${recovery?.stage}` : isImported() ? 'imported' : 'status', title, blocks },
    next: ending
      ? { label: t('ending.firstLesson'), run: () => props.onLesson(FIRST_LESSON) }
      : skipAction(isLocked ? undefined : wait, language),
  };
  return <DocumentView document={document} />;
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

const fault = (type: 'power-off' | 'power-on', target: string) => (): void =>
  void store().actAndNotify({ type: 'fault', fault: type, target }, `fault ${type} ${target}`);

/** The one thing that the user is asked to do, if there is one. */
function promptOf({ topic }: Headline, { setup }: StatusFacts, language: Language): Block[] {
  const t = translate('status', language);
  const command = (line: string): Block => ({ kind: 'command', line, run: () => store().offerLine(line, true) });
  const values = { node: DEMO_NODE };
  if (topic === 'opening') {
    const powerOff = { label: t('opening.powerOff', values), primary: true, run: fault('power-off', DEMO_NODE) };
    return [...paragraphs(t('opening.prompt', values)), { kind: 'actions', actions: [powerOff] }];
  }
  if (!setup || (topic !== 'setup' && topic !== 'news')) return [];
  const text = t(`setup.${setup.step === 'init' ? 'initHa' : 'joinControlPlane'}`);
  return [command(setup.line), ...(setup.several ? [{ kind: 'note', text } as const, command(setup.several)] : [])];
}

const isImported = (): boolean => store().session.file.commands.some(({ command }) => command.type === 'import');

/** The status counts only the user's pods, but an import's summary counted all of them. */
function withSystemPods(text: string | undefined, language: Language): string | undefined {
  const keys = isImported() ? store().world.byResource.keys('pods') : [];
  const count = keys.filter((key) => key.startsWith('pods/kube-system/')).length;
  return count > 0 ? `${translate('status', language)('systemPods', { count })} ${text ?? ''}` : text;
}

/** After an import, the failure drill is the next thing to do. */
function drillOffer(language: Language): Block[] {
  const t = translate('status', language);
  if (!isImported()) return [];
  const run = { label: t('drill.run'), primary: true, run: () => setPage({ dialog: 'drill' }) };
  return [...paragraphs(t('drill.text')), { kind: 'actions', actions: [run] }];
}

function endingActions(recovery: Recovery, props: StatusProps, language: Language): Action[] {
  const t = translate('status', language);
  const { node, cause, startUs, evicted, failedRequests } = recovery;
  const { storyPlayer, session } = store();
  const canPowerOn = (cause === 'off' || cause === 'shutdown') && !store().playback.getState().isLocked;
  const canRetry = !!failedRequests && !session.isServed;
  return compact<Action>(
    canPowerOn && { label: t('ending.powerOn', { node }), run: fault('power-on', node) },
    { label: t('ending.replay'), run: () => watchFrom(startUs) },
    evicted > 0 && { label: t('ending.story'), run: () => storyPlayer.begin({ id: 'loss', about: `nodes/${node}` }) },
    canRetry && { label: t('ending.retry'), run: () => void retryFrom(startUs, failedRequests) },
    canComparePlatforms(store()) && { label: t('ending.compare'), run: props.onComparePlatforms },
    { label: t('ending.share'), run: props.onShare },
  );
}

function menuOf({ onLesson, onLearn }: StatusProps, tourSeen: boolean, language: Language): Block {
  const t = translate('status', language);
  const { world, storyPlayer, session } = store();
  const isDemo = givenBefore(session.file) > 0;
  const actions = compact<Action>(
    (isDemo || world.ownPods.count('') > 0) && {
      label: t('menu.podStory'),
      run: () => withNewestPod((story) => storyPlayer.begin(story)),
      prefetch: () => withNewestPod((story) => storyPlayer.prefetch(story)),
    },
    !isDemo && !tourSeen && { label: t('menu.tour'), run: () => onLesson(TOUR) },
    { label: t('menu.course'), run: () => onLesson(FIRST_LESSON) },
    { label: t('menu.lessons'), run: onLearn },
    { label: t('menu.yaml'), run: () => setPage({ dialog: 'import' }) },
  );
  return { kind: 'menu', label: t('menu.label'), actions };
}

/** Calls back with the story of how the user's newest running pod was created, if there is such a pod. */
function withNewestPod(callback: (story: StoryRef) => void): void {
  const { world } = store();
  const created = (key: string): string => world.object(key)?.object.metadata.creationTimestamp ?? '';
  const about = world.ownPods.keys('').reduce((newest, key) => (created(key) > created(newest) ? key : newest), '');
  if (about !== '') callback({ id: 'birth', about });
}
