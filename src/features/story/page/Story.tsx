import { useMemo, useState } from 'react';
import { translate, useLanguage, useTexts, type Language } from '../../../app/i18n/index.ts';
import { hasLesson, useCurrentActivity, store, type StoryRef } from '../../../app/state/index.ts';
import { lazy } from '../../../app/ui/lazy.tsx';
import { FittedDocument } from '../../../app/guide/document/FittedDocument.tsx';
import {
  compact,
  paragraphs,
  type Action,
  type Block,
  type GuideDocument,
  type GuideStep,
} from '../../../app/guide/document/model.ts';
import { questionBefore } from './question.ts';
import { sceneOf, textOf, type LoadedStory } from './build.ts';
import { useAutoClose } from './useAutoClose.ts';
import { useScene } from './useScene.ts';
import { useStory } from './useStory.ts';
import { useStore } from 'zustand';
import { openRail } from '../../../app/shell/column/panes.ts';

const Scores = lazy(() => import('./Scores.tsx').then((module) => module.Scores));

interface StoryProps {
  readonly storyRef: StoryRef;
  readonly inLesson: boolean;
  readonly onLearn: () => void;
}

/** Plays a story in the guide: one step for each message, which the stage shows on its way. */
function Story(props: StoryProps) {
  const language = useLanguage();
  const { t } = useTexts('stories');
  const story = useStory(props.storyRef);
  useAutoClose();
  if (story && story.steps.length > 0) return <Steps {...props} story={story} />;
  const { about } = props.storyRef;
  const reason = about.startsWith('packet/')
    ? 'requestGone'
    : about.startsWith('services/')
      ? 'noRequests'
      : 'noHistory';
  const step = story
    ? {
        id: reason,
        title: t(`${reason}.title`, { name: about.split('/').at(-1)! }),
        blocks: paragraphs(t(`${reason}.text`)),
      }
    : { id: 'loading', title: t('loading'), blocks: [] };
  return <FittedDocument document={{ ...frameOf(props.storyRef, language), step, loading: !story }} />;
}

function frameOf({ id }: StoryRef, language: Language): Omit<GuideDocument, 'step'> {
  const [t, tGuide] = [translate('stories', language), translate('guide', language)];
  return {
    source: 'story',
    label: t('story'),
    eyebrow: t(`titles.${id as 'birth'}`),
    back: { label: tGuide('back') },
    next: { label: tGuide('next') },
    leave: { label: t('leave'), run: () => store().storyPlayer.leave() },
  };
}

function Steps({ storyRef, story, inLesson, onLearn }: StoryProps & { readonly story: LoadedStory }) {
  const language = useLanguage();
  const [t, tGuide] = [translate('stories', language), translate('guide', language)];
  const [{ position, furthest }, setPlace] = useState({ position: 0, furthest: 0 });
  const [guess, setGuess] = useState<string>();
  const [showsScores, setShowsScores] = useState(false);
  const total = story.steps.length;
  const at = Math.min(total - 1, storyRef.step ?? position);
  const step = story.steps[at]!;
  useScene(
    useMemo(() => sceneOf(story, step), [story, step]),
    step.spec.within === undefined,
  );
  const { deck, storyPlayer } = store();
  const move = (by: 1 | -1): (() => void) | undefined => {
    const to = at + by;
    if (storyRef.step === undefined && story.steps[to])
      return () => setPlace({ position: to, furthest: Math.max(furthest, to) });
    // A story on a slide continues with the neighboring slide.
    return deck.state.getState().shown ? () => void deck.walk(by) : undefined;
  };
  const next = move(1);
  const question = at >= furthest ? questionBefore(language, story, at + 1) : undefined;
  const current = stepText(story, at, guess, language);
  const details = detailsAction(story, at, () => setShowsScores(true), language);
  const ending = compact<Action>(
    {
      label: t(inLesson ? 'returnToLesson' : 'returnToCluster'),
      primary: true,
      focus: true,
      run: () => storyPlayer.leave(),
    },
    !inLesson && { label: t('more'), run: onLearn },
  );
  const onAnswer = (choice: string): void => (setGuess(choice), next?.());
  // The explanation and the details would give the answer away.
  const blocks: readonly Block[] = question
    ? [
        ...paragraphs(`**${question.text}**`),
        { kind: 'question', label: question.text, choices: question.choices, optional: true, onAnswer },
      ]
    : [...current.blocks, { kind: 'actions', actions: compact<Action>(details, ...(next ? [] : ending)) }];
  const document: GuideDocument = {
    ...frameOf(storyRef, language),
    progress: { current: at + 1, total, label: tGuide('progress', { current: at + 1, total }) },
    step: { ...current, blocks },
    back: { label: tGuide('back'), run: move(-1) },
    next: { label: tGuide('next'), run: next },
  };
  const { from, to } = step.message;
  return (
    <>
      <FittedDocument document={document} />
      {showsScores && (
        <Scores
          actor={from.endsWith('/kube-scheduler') ? from : to}
          pod={storyRef.about.slice(storyRef.about.indexOf('/') + 1)}
          node={String(story.facts['node'])}
          onClose={() => setShowsScores(false)}
        />
      )}
    </>
  );
}

function stepText(story: LoadedStory, index: number, guess: string | undefined, language: Language): GuideStep {
  const t = translate('stories', language);
  const { title, text } = textOf(language, story, story.steps[index]!);
  const chosen = questionBefore(language, story, index)?.choices.find(({ id }) => id === guess);
  const verdict = compact<Block>(
    chosen && {
      kind: 'verdict',
      correct: chosen.isRight,
      text: t(chosen.isRight ? 'predictedRight' : 'predictedWrong', { choice: chosen.text }),
    },
  );
  return { id: String(index), title, blocks: [...verdict, ...paragraphs(text)] };
}

/** Opens what is behind a step: the scheduler's scores, the stored object or the message. */
function detailsAction(story: LoadedStory, at: number, showScores: () => void, language: Language): Action | undefined {
  const t = translate('stories', language);
  const { spec, message } = story.steps[at]!;
  const node = story.facts['node'];
  if (spec.details === 'none') return undefined;
  if (spec.details === 'scores' && node !== undefined) return { label: t('scores', { node }), run: showScores };
  if (spec.details !== 'object') return { label: t('request'), run: () => store().follow(message.id) };
  const select = (): void => store().selection.getState().select({ kind: 'object', key: story.ref.about }, 'yaml');
  return { label: t('object'), run: select };
}

/** The guide's source while a story is open. */
export function OpenStory() {
  const story = useStore(store().storyPlayer.state, (state) => state.story);
  const inLesson = hasLesson(useCurrentActivity());
  const onLearn = (): void => openRail('learn');
  return story && <Story key={`${story.id} ${story.about}`} storyRef={story} inLesson={inLesson} onLearn={onLearn} />;
}
