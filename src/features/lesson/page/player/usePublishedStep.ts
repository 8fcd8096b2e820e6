import { useEffect } from 'react';
import { useStore } from 'zustand';
import { concealsAt } from '../../logic/challenge.ts';
import { isTask, viewOfStep, type Step } from '../../logic/lesson.ts';
import { fillAll, type Values } from '../../logic/values.ts';
import { textIn } from '../course/load.ts';
import type { Language } from '../../../../app/i18n/index.ts';
import { usePlayedCards } from '../../../../app/stage/played-cards.ts';
import { navigate, SCRIPTED, store, useConcealed } from '../../../../app/state/index.ts';
import { textAt } from '../guide/document.ts';
import type { Player } from './player.ts';
import { chartStartUs, explainedFromUs, recoveryUs, setupEndUs, stepStartUs } from './step-period.ts';
import { usePanels } from './usePanels.ts';
import { isKnown, namesIn } from './step-names.ts';
import { picturedAt } from '../../logic/step-period.ts';

/** The node that the step asks the learner to power off. */
function nodeToPull(player: Player): string | undefined {
  const [action] = player.isBehind || !player.step || !isTask(player.step) ? [] : player.solution;
  const isShown = typeof action === 'object' && 'fault' in action && action.fault === 'power-off';
  return isShown && typeof action.target === 'string' ? action.target : undefined;
}

/** Tells the stage, the panels, the presenter window and an embedding page which step is shown. */
export function usePublishedStep(player: Player, at: number, language: Language): void {
  const { lesson } = player;
  const visit = player.visits[at];
  useEffect(() => {
    const titleAt = (index: number): string | undefined => {
      const text = lesson.steps[index] && textAt(player, index, language);
      return text?.plain(text.step.title).replace(/\{\{\w+\}\}/g, '…');
    };
    const step = Math.max(0, at);
    const titles = { lesson: textIn(lesson, language).title, step: titleAt(step)!, next: titleAt(step + 1) };
    store().lesson.setState({
      id: lesson.id,
      step,
      steps: lesson.steps.length - 1,
      titles,
      faults: faultsOf(player),
      awaitsRound: lesson.steps[step + 1]?.countdown !== undefined && !isTask(lesson.steps[step]!),
      comparesRuns: lesson.steps[at]?.runs !== undefined,
      needsControls: at >= 0 && needsControls(player, at),
    });
  }, [player, lesson, at, language]);
  useEffect(
    () => () =>
      store().lesson.setState({
        id: '',
        step: 0,
        faults: [],
        needsControls: false,
        awaitsRound: false,
      }),
    [],
  );
  const values = visit?.values;
  const isWaiting = useStore(player.state, ({ waiting }) => waiting !== 'no');
  // The step after a challenge's task or a role's round names the cause. `useConcealed` would make a loop here,
  // because in a role it depends on the staged step.
  const hidesNext = usePlayedCards() !== undefined || concealsAt(lesson, at);
  const staged = isWaiting && !hidesNext && canStage(lesson.steps[at + 1]!, values) ? at + 1 : at;
  const pictured = isWaiting ? at : picturedAt(lesson, at);
  useHighlight(player, pictured, staged, isWaiting, values);
  useLookBack(player, at, pictured === at || player.isBehind ? undefined : player.visits[pictured]!.us);
  const isSolved = useStore(player.state, (state) => state.isSolved) && !isWaiting && !player.isBehind;
  const isAsking = lesson.steps[at]?.choices !== undefined && !isWaiting;
  useEffect(() => {
    store().highlight.setState({ isSolved, isAsking });
    return () => store().highlight.setState({ isSolved: false, isAsking: false });
  }, [isSolved, isAsking]);
  const pulls = isWaiting ? undefined : nodeToPull(player);
  const isReplaying = visit?.message !== undefined && !player.isBehind;
  useEffect(() => {
    store().lesson.setState({ pulls, isReplaying });
    return () => store().lesson.setState({ pulls: undefined, isReplaying: false });
  }, [pulls, isReplaying]);
  useView(player, staged, values);
  usePanels(lesson, at, isWaiting);
}

/** Shows the cluster as it was at `us`, for as long as the latest step looks back. */
function useLookBack(player: Player, at: number, us: number | undefined): void {
  useEffect(() => {
    if (us === undefined) return;
    store().seek(us);
    store().lesson.setState({ looksBack: true });
    return () => {
      store().lesson.setState({ looksBack: false });
      if (!player.isBehind) store().toPresent();
    };
  }, [player, at, us]);
}

/** Tells the stage what the `staged` step is about, and which period belongs to the step at `at`. */
function useHighlight(
  { lesson: { steps }, visits }: Player,
  at: number,
  staged: number,
  isWaiting: boolean,
  values: Values | undefined,
): void {
  const step = steps[Math.max(0, staged)];
  const recoveredUs = recoveryUs(steps, visits, at);
  const sinceUs = chartStartUs(steps, visits, at) ?? recoveredUs;
  const stepFromUs = stepStartUs(steps, visits, at);
  const explainsFromUs = explainedFromUs(steps, visits, isWaiting ? at + 1 : at);
  const setupUntilUs = isWaiting && steps[at + 1]?.setup.length ? Infinity : setupEndUs(steps, visits, at);
  useEffect(() => {
    const { highlight } = store();
    const times = { sinceUs, recoveredUs, stepFromUs, explainsFromUs, setupUntilUs };
    highlight.setState({ ...times, ...namesIn(step, values) });
    return () =>
      highlight.setState({
        ...Object.fromEntries(Object.keys(times).map((name) => [name, undefined])),
        ...namesIn(undefined),
      });
  }, [step, values, sinceUs, recoveredUs, stepFromUs, explainsFromUs, setupUntilUs]);
}

/** The kinds of fault that solve the step. A challenge's would give its cause away. */
const faultsOf = ({ lesson, solution }: Player): string[] =>
  lesson.isChallenge
    ? []
    : solution.flatMap((action) => (typeof action === 'object' && 'fault' in action ? action.fault : []));

function needsControls({ lesson }: Player, at: number): boolean {
  const hasButton = lesson.text.steps[at]?.blocks.some((block) => block.kind === 'code' && block.button);
  return isTask(lesson.steps[at]!) && !(lesson.steps[at]!.slider ?? lesson.steps[at]!.manifest) && !hasButton;
}

/**
 * Whether the stage can show a step's subject during the wait for it, where its events happen. The subject may be a
 * value that isn't read yet, and a message is shown only once it has arrived.
 */
function canStage({ message, subject, show = [] }: Step, values: Values = {}): boolean {
  const main = subject ?? show[0];
  return !message && (main === undefined || isKnown(fillAll(main, values)));
}

/** Opens the step's view. A learner who selects another one keeps it until the next step. */
function useView({ lesson }: Player, at: number, values: Values | undefined): void {
  const step = lesson.steps[Math.max(0, at)]!;
  const subject = step.subject && fillAll(step.subject, values ?? {});
  const isConcealed = useConcealed();
  useEffect(
    () => navigate(store().world.isConcealed ? { view: 'cluster' } : { view: viewOfStep(step), subject }, SCRIPTED),
    [step, subject, isConcealed],
  );
  useEffect(() => (step.compare === 'open' ? store().navigation.borrow({ mode: 'platforms' }) : undefined), [step]);
}
