import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { store } from '../../../../app/state/index.ts';
import type { Lesson } from '../../logic/lesson.ts';
import { keepsPanel } from './step-panel.ts';
import { nextFrame } from '../../../../app/ui/frames.ts';
import { commandLines } from '../../../../app/ui/index.ts';

/** The time to read a command's confirmation, before the stage takes the terminal's room to show its effect. */
const CONFIRMATION_MS = 2_000;

/** A terminal in which the learner is typing a command stays open. */
function closeDrawer(): void {
  if (!commandLines.get(document.activeElement!)?.input) store().settings.getState().change({ drawerOpen: false });
}

/** On a phone, a panel takes its room from the step, which matters more than an earlier command's output. */
function makeRoom(): void {
  const body = document.querySelector('.shell--phone .column:not(.column--in-drawer) .guide__body');
  if (body && body.scrollHeight > body.clientHeight + 1) closeDrawer();
}

/** Opens the step's panel, and closes the inspector and a panel that were about an earlier step. */
export function usePanels(lesson: Lesson, at: number, isWaiting: boolean): void {
  const shown = useRef(-1);
  useEffect(() => {
    // What is open at first is the learner's choice, or a link's.
    const hasMoved = shown.current >= 0 && shown.current !== at;
    const panel = lesson.steps[at]?.panel;
    shown.current = at;
    if (hasMoved) store().selection.getState().select(null);
    // A phone has room for a goal's editor or for a panel.
    if (lesson.steps[at]?.manifest && document.querySelector('.shell--phone')) closeDrawer();
    else if (panel) store().settings.getState().change({ drawerOpen: true, drawerPanel: panel });
    else if (hasMoved && !keepsPanel(lesson, at)) closeDrawer();
    else if (hasMoved) nextFrame(makeRoom);
  }, [lesson, at]);
  const isSolved = useStore(store().highlight, (state) => state.isSolved);
  const opensTerminal = lesson.steps[at]?.panel === 'terminal' && !isWaiting;
  useEffect(() => void ((isSolved || opensTerminal) && nextFrame(makeRoom)), [isSolved, opensTerminal, at]);
  // In slow motion, a task is complete well before its command has printed anything.
  const isAnswered = useStore(
    store().transcript,
    ({ records, active }) => records.findLast(({ terminal }) => terminal === active)?.kind !== 'typed',
  );
  useEffect(() => {
    if (!isWaiting || !isAnswered || at < 0 || keepsPanel(lesson, at + 1)) return undefined;
    const timer = setTimeout(closeDrawer, CONFIRMATION_MS);
    return () => clearTimeout(timer);
  }, [lesson, at, isWaiting, isAnswered]);
}
