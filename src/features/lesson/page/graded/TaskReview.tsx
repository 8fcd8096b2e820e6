import { useEffect, useMemo } from 'react';
import { DocumentView } from '../../../../app/guide/document/DocumentView.tsx';
import { compact, type Block, type GuideDocument } from '../../../../app/guide/document/model.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { leaveActivity } from '../../../../app/state/activity-switch.ts';
import { store } from '../../../../app/state/index.ts';
import { CLUSTER_VIEW } from '../../../../app/state/stage-view.ts';
import { entryOf, isSkipped } from '../../logic/graded/attempt.ts';
import { tasksOf } from '../../logic/graded/tasks.ts';
import { viewOfStep } from '../../logic/lesson.ts';
import { fillAll } from '../../logic/values.ts';
import { textIn } from '../course/load.ts';
import { commandMoments, Moments, useCurrentMoment } from '../Moments.tsx';
import { FilledText } from '../text.ts';
import { Blocks, modelAnswer } from './blocks.tsx';
import { Criteria, Revisit } from './Criteria.tsx';
import { Diagnosis, SavedWork } from './Details.tsx';
import { openReview, timeOn, type Review } from './review.ts';
import './graded.css';

function Commands({ start, session }: Review) {
  const { t } = useTexts('graded');
  const moments = useMemo(
    () => [
      { atUs: start.session.playheadUs, text: t('review.start'), isStep: true },
      ...commandMoments(session.commands.slice(start.session.commands.length)),
      { atUs: session.playheadUs, text: t('review.end'), isStep: true },
    ],
    [start, session, t],
  );
  const position = useCurrentMoment(moments, session.playheadUs);
  return <Moments label={t('review.commands')} moments={moments} {...position} />;
}

/** Opens the view of the task's subject. */
function useTaskView({ task: { step }, start }: Review): void {
  useEffect(() => {
    store().view.setState({ name: viewOfStep(step), subject: step.subject && fillAll(step.subject, start.values) });
    return () => store().view.setState(CLUSTER_VIEW);
  }, [step, start]);
}

/** Beside the stage while it replays a graded task: what was asked, what passed, the commands and a model answer. */
export function TaskReview({ review }: { readonly review: Review }) {
  const { t } = useTexts('graded');
  const language = useLanguage();
  const { reviewed, task, start } = review;
  const { lesson, student, back, remarks = {} } = reviewed;
  const { id, points, choices } = task.step;
  const { values } = start;
  const text = new FilledText(lesson, task.at, language, values);
  const score = entryOf(reviewed.scores, id);
  const chosen = text.step.choices[entryOf(reviewed.answers, id) ?? -1];
  const remark = entryOf(remarks, id);
  const tasks = tasksOf(lesson);
  const index = tasks.findIndex(({ at }) => at === task.at);
  const goTo = (other = task) => (other === task ? undefined : () => void openReview(reviewed, other));
  const leave = (): void => void leaveActivity(store()).then(back.run);
  useTaskView(review);
  const [work, time] = [entryOf(reviewed.work, id), timeOn(task, reviewed)];
  const earned = t('pointsOf', { points: score?.points ?? 0, count: points });
  const answer = modelAnswer(lesson, task, language, values);
  const key = `${start.session.seed} ${id}`;
  const wasSkipped = isSkipped(task.step, reviewed);
  const blocks = compact<Block>(
    wasSkipped
      ? { kind: 'paragraph', text: `**${t('skipped')}** · ${earned}` }
      : { kind: 'verdict', correct: score?.points === points, text: earned },
    time !== undefined && { kind: 'paragraph', text: t('timeSpent', { time }) },
    remark !== undefined && { kind: 'feedback', tone: 'bad', text: [{ text: remark }] },
    ...text.step.blocks.map((block) => text.block(block)),
    { kind: 'figure', content: <Criteria {...{ lesson, task, values, score }} /> },
    { kind: 'heading', text: t(choices ? 'review.answer' : 'review.commands') },
    choices
      ? { kind: 'paragraph', text: chosen ? text.inline(chosen.text) : t('review.noAnswer') }
      : { kind: 'figure', content: <Commands key={id} {...review} /> },
    task.step.diagnosis && { kind: 'figure', content: <Diagnosis key={key} {...{ lesson, task }} /> },
    work &&
      !choices && {
        kind: 'figure',
        content: <SavedWork key={key} {...{ lesson, task, work }} answer={<Blocks blocks={answer} />} />,
      },
    ...answer,
    { kind: 'figure', content: <Revisit task={task} /> },
    { kind: 'actions', actions: [{ label: back.label(), run: leave }] },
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
