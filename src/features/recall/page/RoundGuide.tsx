import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { FittedDocument } from '../../../app/guide/document/FittedDocument.tsx';
import { paragraphs, type GuideDocument } from '../../../app/guide/document/model.ts';
import { translate, useLanguage, type Language } from '../../../app/i18n/index.ts';
import { leaveActivity } from '../../../app/state/activities/activity-switch.ts';
import { pageState, store, type Activity } from '../../../app/state/index.ts';
import { useKeyBindings, usePageClass } from '../../../app/ui/index.ts';
import { recordAttempt, saveProgress } from '../../lesson/page/index.ts';
import { NO_SLIDE } from '../../slides/page/slide-context.ts';
import { advance, answer, scoreOf, showAnswer, type Attempt } from '../logic/attempt.ts';
import type { Chain } from '../logic/chain.ts';
import { COMPONENTS, type Pick } from '../logic/picks.ts';
import { ACTION_US, keyOf, namesOf, ROUND_IDS } from '../logic/rounds.ts';
import { Explanation, SoFar } from './Explanation.tsx';
import { isInSight, Picks } from './Picks.tsx';
import { backToLearn, reviewFrame } from './review.ts';
import { keepPlace, openRound, startRound } from './start.ts';
import { useMoment } from './useMoment.ts';
import './recall.css';

type Part = Partial<GuideDocument> & { readonly step: GuideDocument['step'] };

/** The time at which a step has been stored, and nobody has heard of it yet. After the last, the cluster has settled. */
function momentOf({ links }: Chain, count: number): number {
  if (count === links.length) return store().playback.getState().nowUs - 1;
  return count === 0 ? ACTION_US - 1 : links[count - 1]!.atUs;
}

/** Has the stage draw every answer, and nothing that says who acts next or was decided before `stepFromUs`. */
function useAskingStage(isAsking: boolean, stepFromUs: number | undefined): void {
  usePageClass('in-recall');
  usePageClass('awaits-answer', isAsking);
  useEffect(() => {
    const { highlight } = store();
    highlight.setState({
      shown: COMPONENTS,
      offered: COMPONENTS,
      awaitsAnswer: isAsking,
      asksForActor: true,
      stepFromUs,
    });
    return () => highlight.setState({ ...NO_SLIDE, asksForActor: false, stepFromUs: undefined });
  }, [isAsking, stepFromUs]);
}

/** Keeps the answers for a reload, the first miss for a review, and the result. A class's aren't the teacher's own. */
function useSaved({ round, chain, review }: Activity<'recall'>, attempt: Attempt): void {
  useEffect(() => {
    keepPlace({ round, review, attempt });
    if (pageState.getState().presenting) return;
    const [score, isOver] = [scoreOf(chain, attempt), attempt.at === chain.links.length];
    if (isOver) saveProgress({ finished: { [keyOf(round.id)]: score } });
    if (isOver || score.right < score.of) recordAttempt(keyOf(round.id), score.right === score.of);
  }, [round, chain, review, attempt]);
}

/** Plays one round of "Who acts next?". */
export function RoundGuide({ activity }: { readonly activity: Activity<'recall'> }) {
  const { round, chain, branch, review } = activity;
  const language = useLanguage();
  const [t, tGuide] = [translate('recall', language), translate('guide', language)];
  const [attempt, setAttempt] = useState(activity.attempt);
  /** How many of the listed steps the stage has played. */
  const [played, setPlayed] = useState(attempt.at);
  const isChanged = useStore(store().playback, (state) => state.branch !== branch);
  const { at, component } = attempt;
  const [isPlaying, isOver] = [played < at, at === chain.links.length];
  const skip = isPlaying ? (): void => setPlayed(at) : undefined;
  useMoment(momentOf(chain, at), branch, skip);
  useAskingStage(!isOver && !isPlaying, chain.links[at - 2]?.atUs);
  useSaved(activity, attempt);
  // The guide has the way back, and the notice would offer a second one.
  useEffect(() => void (isChanged && store().forget(({ key }) => key === 'forked')), [isChanged]);
  const [title, names] = [t(`questions.${round.id}`), namesOf(round)];
  const situation = `${t('setup', { ...names, context: round.id })} ${t(`actions.${round.id}`, names)}`;
  const part = (): Part => {
    if (isOver) return endingOf(activity, attempt, language);
    if (isChanged) {
      const step = { id: 'changed', title: t('changed.title'), blocks: paragraphs(t('changed.text')) };
      return { step, next: { label: t('changed.back'), run: () => void openRound(round, review, attempt) } };
    }
    if (at === 0) {
      const blocks = paragraphs(situation, t('rules'));
      return { step: { id: 'start', title, blocks }, next: { label: t('start'), run: () => setAttempt(advance) } };
    }
    const onPick = isPlaying ? undefined : (pick: Pick): void => setAttempt(answer(chain, attempt, pick));
    const blocks = [
      { kind: 'figure', id: 'steps', content: <SoFar {...{ situation, chain, attempt }} /> },
      { kind: 'figure', id: 'picks', content: <Picks chain={chain} attempt={attempt} onPick={onPick} /> },
    ] as const;
    const otherComponent = (): void => setAttempt({ ...attempt, component: undefined, latest: undefined });
    return {
      step: { id: `${at} ${component}`, title, blocks },
      // A late click on Skip ahead must not show the next answer, so the two have different places.
      back: skip
        ? { label: t('skip'), run: skip }
        : component
          ? { label: tGuide('back'), run: otherComponent }
          : undefined,
      next: { label: tGuide('showAnswer'), primary: false, run: skip ? undefined : () => setAttempt(showAnswer) },
    };
  };
  const document: GuideDocument = {
    ...{ source: 'lesson', label: t('title'), eyebrow: t('title') },
    restart: { label: t('again'), run: () => void startRound(round.id, review) },
    leave: { label: t('leave'), run: () => void leaveActivity(store()) },
    ...part(),
    ...(review && reviewFrame(review, isOver, language)),
  };
  // A clicker goes on even where there is no way back.
  useKeyBindings('guide', { PageDown: () => isInSight() && void document.next?.run?.() });
  return <FittedDocument document={document} />;
}

function endingOf({ round, chain }: Activity<'recall'>, attempt: Attempt, language: Language): Part {
  const t = translate('recall', language);
  const score = scoreOf(chain, attempt);
  const result = t(score.right === score.of ? 'perfect' : 'score', score);
  const following = ROUND_IDS[ROUND_IDS.indexOf(round.id) + 1];
  const blocks = [
    ...paragraphs(t(`points.${round.id}`, namesOf(round))),
    { kind: 'figure', content: <Explanation chain={chain} attempt={attempt} isWhole /> } as const,
  ];
  return {
    step: {
      id: 'result',
      title: pageState.getState().presenting ? t(`questions.${round.id}`) : result,
      isResult: true,
      blocks,
    },
    next: following
      ? { label: t('nextRound'), run: () => void startRound(following) }
      : { label: t('toLearn'), run: backToLearn },
  };
}
