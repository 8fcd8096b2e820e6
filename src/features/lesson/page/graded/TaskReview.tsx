import { useEffect, useMemo } from 'react';
import { DocumentView } from '../../../../app/guide/document/DocumentView.tsx';
import { compact, type Block, type GuideDocument } from '../../../../app/guide/document/model.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { leaveActivity } from '../../../../app/state/activities/activity-switch.ts';
import { store } from '../../../../app/state/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { entryOf, isSkipped } from '../../logic/graded/attempt.ts';
import { tasksOf } from '../../logic/graded/tasks.ts';
import { textIn } from '../course/load.ts';
import { commandMoments, Moments, useShownMoment } from './Moments.tsx';
import { TestClock } from '../task-tests/test-clock.ts';
import { FilledText } from '../guide/text.ts';
import { modelAnswer } from './blocks.tsx';
import { Criteria, Revisit } from './Criteria.tsx';
import { Diagnosis, SavedWork } from './Details.tsx';
import { Grants } from './Grants.tsx';
import { openReview, timeOn, type Review } from './review.ts';
import { showEnd, useReviewStage } from './useReviewStage.ts';
import './graded.css';

function Commands({ start, session, endUs, onGo }: Review & { readonly onGo: () => void }) {
  const { t } = useTexts('graded');
  const moments = useMemo(
    () => [
      { atUs: start.session.playheadUs, text: t('review.start'), isStep: true },
      ...commandMoments(session.commands.slice(start.session.commands.length).filter(({ atUs }) => atUs <= endUs)),
      { atUs: endUs, text: t('review.end'), isStep: true },
    ],
    [start, session, endUs, t],
  );
  const { current, go } = useShownMoment(moments, endUs);
  const show = (index: number): void => {
    onGo();
    go(index);
    if (!moments[index]!.isStep) store().settings.getState().change({ drawerOpen: true, drawerPanel: 'terminal' });
  };
  return <Moments label={t('review.commands')} moments={moments} current={current} go={show} />;
}

type ReviewStage = ReturnType<typeof useReviewStage>;

function TestPlayback({ watched }: { readonly watched: NonNullable<ReviewStage['watched']> }) {
  useEffect(() => {
    const run = watched.review.tests[watched.index]!;
    store().scrub(false);
    return new TestClock([run]).show(store(), run);
  }, [watched]);
  return null;
}

/** Says which moment the stage shows, and leads back to the final cluster. */
function StageNote({
  review,
  text,
  shown,
  watched,
  stop,
}: ReviewStage & { readonly review: Review; readonly text: FilledText }) {
  const { t } = useTexts('graded');
  const test = typeof shown === 'number' && review.tests[shown] && text.step.tests[shown];
  return (
    <div className="graded-details">
      <p className="guide__note">
        {test
          ? t('review.showsTest', { name: text.plain(test.name) })
          : t(shown === 'work' ? 'review.showsWork' : 'review.showsEnd')}
      </p>
      {shown !== 'end' && <Button onClick={() => (stop(), showEnd(review))}>{t('review.showEnd')}</Button>}
      {watched && <TestPlayback watched={watched} />}
    </div>
  );
}

/** Beside the stage while it replays a graded task: what failed, what was asked, the commands and a model answer. */
export function TaskReview({ review }: { readonly review: Review }) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const { reviewed, task, start, score, tests, grants } = review;
  const { lesson, student, back, remarks = {} } = reviewed;
  const { id, points, choices } = task.step;
  const { values } = start;
  const text = new FilledText(lesson, task.at, language, values);
  const chosen = text.step.choices[entryOf(reviewed.answers, id) ?? -1];
  const remark = entryOf(remarks, id);
  const tasks = tasksOf(lesson);
  const index = tasks.findIndex(({ at }) => at === task.at);
  const goTo = (other = task) => (other === task ? undefined : () => void openReview(reviewed, other));
  const leave = (): void => void leaveActivity(store()).then(back.run);
  const stage = useReviewStage(review);
  const criteria = { lesson, task, values, score, onWatch: tests.length > 0 ? stage.watch : undefined };
  const [work, time] = [entryOf(reviewed.work, id), timeOn(task, reviewed)];
  const earned = t('pointsOf', { points: score?.points ?? 0, count: points });
  const answer = modelAnswer(lesson, task, language, values);
  const key = `${start.session.seed} ${id}`;
  const wasSkipped = isSkipped(task.step, reviewed);
  const blocks = compact<Block>(
    wasSkipped
      ? { kind: 'paragraph', text: `**${t('skipped')}** · ${earned}` }
      : { kind: 'verdict', correct: score?.points === points, text: earned },
    remark !== undefined && { kind: 'feedback', tone: 'bad', text: [{ text: remark }] },
    score?.criteria.some(({ passed }) => !passed) && {
      kind: 'figure',
      content: <Criteria {...criteria} only="failed" />,
    },
    !choices && !wasSkipped && { kind: 'figure', content: <StageNote {...{ review, text }} {...stage} /> },
    grants.length > 0 && { kind: 'figure', content: <Grants grants={grants} /> },
    { kind: 'figure', content: <Criteria {...criteria} only="others" /> },
    { kind: 'heading', text: t('task') },
    ...text.step.blocks.map((block) => text.block(block)),
    time !== undefined && { kind: 'note', text: t('timeSpent', { time }) },
    { kind: 'heading', text: t(choices ? 'review.answer' : 'review.commands') },
    choices
      ? { kind: 'paragraph', text: chosen ? text.inline(chosen.text) : t('review.noAnswer') }
      : { kind: 'figure', content: <Commands key={id} {...review} onGo={stage.stop} /> },
    task.step.diagnosis && { kind: 'figure', content: <Diagnosis key={key} {...{ lesson, task }} /> },
    work &&
      !choices && { kind: 'figure', content: <SavedWork key={key} {...{ lesson, task, work }} answer={answer} /> },
    ...answer,
    { kind: 'figure', content: <Revisit task={task} /> },
    // On a phone, a block of actions would stay in view and cover the failure.
    { kind: 'figure', content: <Button onClick={leave}>{back.label()}</Button> },
  );
  const document: GuideDocument = {
    source: 'lesson',
    label: t('review.label'),
    eyebrow: student?.name ?? textIn(lesson, language).title,
    progress: {
      current: index + 1,
      total: tasks.length,
      label: t('outOf', { points: index + 1, possible: tasks.length }),
    },
    step: { id, title: text.title, blocks },
    back: { label: t('previous'), run: goTo(tasks[index - 1]) },
    next: { label: t('next'), run: goTo(tasks[index + 1]) },
    leave: { label: back.label(), run: leave },
  };
  return <DocumentView document={document} />;
}
