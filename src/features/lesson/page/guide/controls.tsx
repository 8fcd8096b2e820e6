import { actionOf } from '../../logic/actions.ts';
import { keyOf } from '../../logic/conditions/objects.ts';
import { isTask, type Step, type TextBlock } from '../../logic/lesson.ts';
import { effectUsIn } from '../../logic/pacing.ts';
import { fill, fillAll } from '../../logic/values.ts';
import { translate, type Language } from '../../../../app/i18n/index.ts';
import { Slot } from '../../../../app/feature-api/Slot.tsx';
import { canComparePlatforms, navigate, pageState, store } from '../../../../app/state/index.ts';
import { compact, type Action, type Block, type Question } from '../../../../app/guide/document/model.ts';
import { brokenClusterAction } from './broken-cluster.ts';
import { diagnosisOf, textAt } from './document.ts';
import { FieldSlider } from './FieldSlider.tsx';
import { actionBlock } from './action-block.ts';
import type { Player } from '../player/player.ts';
import { questionOf, withTargets } from './question.ts';
import { recordAnswer } from '../progress/missed.ts';
import { hasChecklist, isGoal, isSolvedByButtons } from '../../logic/goal.ts';
import { checklists } from '../task-tests/load.ts';
import { lazyAction } from '../../../../app/ui/lazy.tsx';
import { WhatHappened } from './WhatHappened.tsx';
import { StepPicture } from './StepPicture.tsx';
import { picturedAt } from '../../logic/step-period.ts';

// What the learner can do at the step that is shown.

const valuesOf = ({ visits, state }: Player) => visits[state.getState().at]?.values ?? {};

const editExample = lazyAction(() =>
  import('../../../../app/panels/manifest/draft.ts').then((module) => module.editExample),
);

export function editManifest(text: string): void {
  void editExample(`${text}\n`);
}

/** A code block with its button. Returns undefined for any other block. */
export function buttonBlock(player: Player, block: TextBlock, language: Language): Block | undefined {
  if (block.kind !== 'code' || !block.button || player.isBehind) return undefined;
  const text = fill(block.text, valuesOf(player));
  const action = actionOf({ ...block, text });
  const focus = isTask(player.step!);
  if (action !== undefined) return actionBlock(action, language, focus);
  return {
    kind: 'yaml',
    text,
    action: { label: translate('lesson', language)('edit'), focus, run: () => editManifest(text) },
  };
}

export function stepControls(player: Player, step: Step, language: Language): Block[] {
  const t = translate('lesson', language);
  const { at, waiting } = player.state.getState();
  const isActive = !player.isBehind && waiting === 'no';
  const { slider: label = '', blocks } = textAt(player, at, language).step;
  // Text that names the slider's command refers to it, unless the step has that command in a code block.
  const showsCommand = blocks.every(({ kind }) => kind !== 'code') && JSON.stringify(blocks).includes('kubectl scale');
  const slider = step.slider && fillAll(step.slider, valuesOf(player));
  const offersComparison = step.compare && pageState.getState().mode !== 'platforms';
  const actions = compact<Action>(
    storyAction(player, step, language),
    isActive && brokenClusterAction(player, language),
    offersComparison &&
      canComparePlatforms(store()) && { label: t('compare'), run: () => navigate({ mode: 'platforms' }) },
    player.isBehind && { label: t('redo'), run: () => void player.rewindTo(at) },
  );
  const visit = waiting === 'no' && player.visits[at];
  const earlierUs = step.looksBack ? player.visits[picturedAt(player.lesson, at)]?.us : undefined;
  return compact<Block>(
    visit && {
      kind: 'figure',
      id: `picture ${at}`,
      content: <StepPicture step={step} visit={visit} earlierUs={earlierUs} />,
    },
    slider &&
      isActive && {
        kind: 'figure',
        content: (
          <FieldSlider key={at} {...{ slider, label, showsCommand }} effectUs={effectUsIn(step)} focus={isTask(step)} />
        ),
      },
    step.show?.includes('steps') && !step.choices && waiting === 'no' && { kind: 'figure', content: <WhatHappened /> },
    step.choices && questionBlock(player, step, language),
    ...(checklists.current()?.roundBlocks(player) ?? []),
    hasChecklist(step) && checklists.current()?.checklistBlock(player, !isActive),
    ...(isTask(step) && isActive ? taskControls(player, step, language) : []),
    isTask(step) && !isActive && { kind: 'verdict', correct: true, text: t('done') },
    waiting !== 'no' && { kind: 'feedback', tone: 'info', text: t('waiting') },
    actions.length > 0 && { kind: 'actions', actions },
  );
}

function storyAction(player: Player, { story }: Step, language: Language): Action | undefined {
  const { storyPlayer, world } = store();
  const about = story && keyOf(world.tables, fill(story.about, valuesOf(player)));
  if (!story || about === undefined) return undefined;
  const reference = { id: story.id, about };
  const label = translate('lesson', language)('story');
  return { label, run: () => storyPlayer.begin(reference), prefetch: () => storyPlayer.prefetch(reference) };
}

function questionBlock(player: Player, step: Step, language: Language): Question {
  const { lesson } = player;
  const { at, answers, waiting } = player.state.getState();
  // Homework is graded by the first answer.
  const allowsRetry = !lesson.assignment && !player.isBehind;
  const question = questionOf(step, textAt(player, at, language), answers[step.id], allowsRetry, language);
  return {
    ...(waiting === 'no' ? withTargets(question, step, valuesOf(player)) : question),
    onAnswer: (choice) => {
      player.answer(Number(choice));
      if (question.answer === undefined) recordAnswer(lesson, at, Number(choice));
      // The cluster answers a prediction in a later step.
      if (step.predict) player.next();
    },
  };
}

/** Rewinds to the step in which the learner last changed something. */
export function rewindAction(player: Player, language: Language): Action {
  const t = translate('lesson', language);
  const { at, stuck } = player.state.getState();
  const target = player.step?.countdown && !stuck ? at : player.rewindTarget;
  const label = target === at ? t('rewind') : t('rewindTo', { step: target + 1 });
  return { label, run: () => void player.rewindTo(target) };
}

/** The manifest, hints one at a time, the solution after the last one, and what is wrong. */
function taskControls(player: Player, step: Step, language: Language): Block[] {
  const t = translate('lesson', language);
  const { at, hints, feedback, isRefused } = player.state.getState();
  const text = textAt(player, at, language);
  const buttons = text.step.blocks.flatMap((block) => (block.kind === 'code' && actionOf(block)) || []);
  // A round without hints is the learner's own decision.
  const isInText = isSolvedByButtons(step, text.step) || (step.countdown !== undefined && !step.hints);
  const showsSolution = !isInText && (step.showSolution || hints > text.step.hints.length);
  const hasHint = hints < text.step.hints.length;
  const types = step.solution.some((action) => typeof action === 'string') && buttons.length === 0 && !showsSolution;
  const failure = !isRefused && checklists.current()?.failureBlock(player);
  const canRewind =
    (feedback ? feedback.kind !== 'settling' : failure) && !step.countdown && player.visits.some(({ acted }) => acted);
  const help = { label: t(hasHint ? 'hint' : 'solution'), focus: !step.speed, run: () => player.hint() };
  const hint = hasHint || (!isInText && !showsSolution) ? help : undefined;
  const editor = step.manifest && checklists.current()?.manifestBlock(player, hint, showsSolution);
  // It's the cause of whatever else is wrong.
  const selector =
    (feedback ? feedback.kind === 'unmet' : failure) && checklists.current()?.selectorBlock(player, language);
  const actions = compact<Action>(
    types &&
      !(step.slider ?? step.speed) &&
      !editor && { label: t('openTerminal'), primary: true, focus: true, run: () => store().offerLine() },
    !editor && hint,
    // A manifest can just be edited again, and needs the room.
    canRewind && (!editor || feedback?.kind === 'broken') && rewindAction(player, language),
  );
  return compact<Block>(
    editor ?? (isGoal(player.lesson, at) && !step.countdown && checklists.current()?.examplesBlock(player)),
    { kind: 'figure', content: <Slot name="lessonTask" sinceUs={player.visits.at(-1)!.us} /> },
    ...text.step.hints.slice(0, hints).map((one) => ({ kind: 'hint' as const, text: text.inline(one) })),
    (hints > 0 || feedback?.kind === 'unmet' || feedback?.kind === 'remark') && checklists.current()?.busyBlock(),
    ...(showsSolution && !editor
      ? player.solution.map((action, index) => actionBlock(action, language, index === 0))
      : []),
    ...(selector ? [selector] : [failure, feedbackBlock(player, language)]),
    actions.length > 0 && { kind: 'actions', actions },
  );
}

function feedbackBlock(player: Player, language: Language): Block | undefined {
  const t = translate('lesson', language);
  const { at, feedback } = player.state.getState();
  // In a timed round, what is missing would dictate the next move.
  if (!feedback || (feedback.kind === 'unmet' && player.step!.countdown)) return undefined;
  // A goal's first condition can hold before the learner has done anything, and its tests may still fail.
  const looksRight = player.visits[at]?.acted && player.step!.tests.length === 0;
  if (feedback.kind === 'settling')
    return looksRight ? { kind: 'feedback', tone: 'info', text: t('settling') } : undefined;
  if (feedback.kind !== 'remark') {
    const written = diagnosisOf(player, feedback.failure, language, '');
    const found = checklists.current()?.unmetCheckText(feedback.failure, written !== '', language);
    const text = found ?? (written || t(feedback.kind));
    return { kind: 'feedback', tone: feedback.kind === 'broken' ? 'bad' : 'warn', text };
  }
  const text = textAt(player, at, language);
  return { kind: 'feedback', tone: 'warn', text: text.inline(text.step.remarks[feedback.index]!) };
}
