import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useTexts } from '../../../i18n/index.ts';
import { styleOf, type Rect } from '../../../stage/layout/geometry.ts';
import { letterOf, verdictOf, type Question } from '../model.ts';
import type { QuestionFormProps } from '../QuestionForm.tsx';
import { GlossaryContext, Text } from '../Text.tsx';
import { placeNote, stemOf } from './note-place.ts';
import { boxIn, contentBoxes, type ChoiceTarget } from './targets.ts';
import { useTargetPresses, useTargets } from './useTargets.ts';
import './stage-choices.css';

type State = 'open' | 'selected' | 'correct' | 'incorrect' | 'closed';

const SIGNS: Partial<Record<State, string>> = { correct: '✓', incorrect: '✕' };
/** In pixels: how far a letter reaches over its target's edge, and the width of a target that it would cover. */
const [LETTER_ROOM, SMALL] = [14, 40];

const NOTE_WIDTHS = ['20em', 'min(30em, 100% - 8px)', '14em'];

const isOpen = ({ answer, canRetry = false }: Question): boolean => answer === undefined || canRetry;

function stateOf(id: string, question: Question, selected: string | undefined): State {
  if (id === question.correct) return 'correct';
  if (id === question.answer) return verdictOf(question) ? 'incorrect' : 'selected';
  if (!isOpen(question)) return 'closed';
  return id === selected ? 'selected' : 'open';
}

/**
 * Outlines a question's choices on the stage, where selecting one answers it, and puts the feedback beside it. The form
 * has the same choices and feedback, so screen readers get them only there.
 */
export function StageChoices({ question, selected, onSelect }: QuestionFormProps) {
  const { t } = useTexts('stageChoices');
  const { choices, answer, correct, explanation } = question;
  const found = useTargets(choices);
  const { stage, targets } = found;
  const moment = `${selected} ${answer} ${correct}`;
  const [pressed, setPressed] = useState<{ readonly element: Element; readonly missedAt?: string }>();
  useTargetPresses(found, (element, target) => {
    if (!isOpen(question)) return;
    setPressed({ element, ...(!target && { missedAt: moment }) });
    if (!target) return;
    const { id } = choices[target.index]!;
    onSelect(id);
    if (question.isImmediate) question.onAnswer?.(id);
  });
  const noteOn = (host: HTMLElement): ReactNode => {
    if (pressed?.missedAt === moment && pressed.element.isConnected)
      return (
        <Note stage={host} targets={targets} element={pressed.element} state="open">
          {t('missed')}
        </Note>
      );
    const id = verdictOf(question) === 'solution' ? correct : isOpen(question) ? (selected ?? answer) : answer;
    const own = targets.filter(({ index }) => choices[index]!.id === id);
    const target = own.find(({ element }) => element === pressed?.element) ?? own[0];
    if (!target) return null;
    const state = stateOf(id!, question, selected);
    const text = state !== 'selected' ? explanation : isOpen(question) && t('confirm');
    return (
      text && (
        <Note stage={host} targets={targets} element={target.element} state={state}>
          <Text text={text} />
        </Note>
      )
    );
  };
  const layer = stage && (
    <div className="stage-choices" aria-hidden="true">
      {targets.map(({ index, box }, at) => {
        const state = stateOf(choices[index]!.id, question, selected);
        const inset = { right: box.width < SMALL ? -LETTER_ROOM : 4, top: Math.max(0, LETTER_ROOM - box.y) };
        return (
          <div key={at} className="stage-choices__target" data-state={state} style={styleOf(box)}>
            <b style={inset}>{SIGNS[state] ?? letterOf(index)}</b>
          </div>
        );
      })}
      <GlossaryContext value={false}>{noteOn(stage)}</GlossaryContext>
    </div>
  );
  return (
    <>
      <p className="stage-choices__prompt">{t('prompt')}</p>
      {stage && createPortal(layer, stage)}
    </>
  );
}

interface NoteProps {
  readonly stage: HTMLElement;
  readonly targets: readonly ChoiceTarget[];
  /** What the note is about. */
  readonly element: Element;
  readonly state: State;
  readonly children: ReactNode;
}

function Note({ stage, targets, element, state, children }: NoteProps) {
  const [note, stem] = [useRef<HTMLParagraphElement>(null), useRef<SVGPathElement>(null)];
  useLayoutEffect(() => {
    const box = boxIn(stage, element);
    const answers: Rect[] = targets.flatMap((target) => (target.element === element ? [] : target.box));
    const surroundings = { stage: boxIn(stage, stage), answers, content: contentBoxes(stage) };
    const { style } = note.current!;
    const sizes = NOTE_WIDTHS.map((width) => ((style.maxWidth = width), boxIn(stage, note.current!)));
    const place = placeNote(box, sizes, surroundings);
    const [from, to] = stemOf(box, place);
    style.maxWidth = `${place.width + 1}px`;
    style.translate = `${place.x}px ${place.y}px`;
    stem.current!.setAttribute('d', `M${from.x} ${from.y}L${to.x} ${to.y}`);
  });
  return (
    <div className="stage-choices__note" data-state={state}>
      <svg width={1} height={1}>
        <path ref={stem} />
      </svg>
      <p ref={note}>
        {SIGNS[state] && <strong>{SIGNS[state]} </strong>}
        {children}
      </p>
    </div>
  );
}
