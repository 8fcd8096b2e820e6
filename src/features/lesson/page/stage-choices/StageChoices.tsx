import { useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useTexts } from '../../../../app/i18n/index.ts';
import { styleOf } from '../../../../app/kit/look/geometry.ts';
import { letterOf, verdictOf, type Question, type QuestionFormProps } from '../../../../app/guide/document/model.ts';
import { GlossaryContext, Text } from '../../../../app/guide/document/Text.tsx';
import { usePageClass } from '../../../../app/ui/index.ts';
import { placeLetter, placeNote, stemOf } from './places.ts';
import { boxIn, surroundingsOf, type ChoiceTarget } from './targets.ts';
import { useTargetPresses, useTargets } from './useTargets.ts';
import './stage-choices.css';

type State = 'open' | 'selected' | 'correct' | 'incorrect' | 'closed';

const SIGNS: Partial<Record<State, string>> = { correct: '✓', incorrect: '✕' };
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
  const { t } = useTexts('lesson');
  const { choices, answer, correct, explanation } = question;
  const found = useTargets(choices);
  const { stage, targets } = found;
  const states = targets.map(({ index }) => stateOf(choices[index]!.id, question, selected));
  usePageClass('has-choices', targets.length > 0);
  usePageClass('has-open-choices', states.includes('open'));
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
          {question.notAChoice ?? t('choices.missed')}
        </Note>
      );
    const id = verdictOf(question) === 'solution' ? correct : isOpen(question) ? (selected ?? answer) : answer;
    const own = targets.filter(({ index }) => choices[index]!.id === id);
    const target = own.find(({ element }) => element === pressed?.element) ?? own[0];
    if (!target) return null;
    const state = stateOf(id!, question, selected);
    const text = state === 'selected' && isOpen(question) ? t('choices.confirm') : explanation;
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
      {targets.map((target, at) => (
        <Outline key={at} stage={stage} targets={targets} target={target} state={states[at]!} />
      ))}
      <GlossaryContext value={false}>{noteOn(stage)}</GlossaryContext>
    </div>
  );
  return (
    <>
      <p
        className="stage-choices__prompt"
        style={targets.length > 0 && isOpen(question) ? undefined : { visibility: 'hidden' }}
      >
        {t('choices.prompt')}
      </p>
      {stage && createPortal(layer, stage)}
    </>
  );
}

interface MarkProps {
  readonly stage: HTMLElement;
  readonly targets: readonly ChoiceTarget[];
  readonly state: State;
}

function Outline({ stage, targets, target, state }: MarkProps & { readonly target: ChoiceTarget }) {
  const { index, element, box } = target;
  const { x, y } = useMemo(
    () => placeLetter(box, surroundingsOf(stage, targets, element)),
    [stage, targets, element, box],
  );
  return (
    <div className="stage-choices__target" data-state={state} style={styleOf(box)}>
      <b style={{ left: x - box.x, top: y - box.y }}>{SIGNS[state] ?? letterOf(index)}</b>
    </div>
  );
}

interface NoteProps extends MarkProps {
  /** What the note is about. */
  readonly element: Element;
  readonly children: ReactNode;
}

function Note({ stage, targets, element, state, children }: NoteProps) {
  const [note, stem] = [useRef<HTMLParagraphElement>(null), useRef<SVGPathElement>(null)];
  usePageClass('explains-choice', state === 'correct' || state === 'incorrect');
  useLayoutEffect(() => {
    const box = boxIn(stage, element);
    const { style } = note.current!;
    const sizes = NOTE_WIDTHS.map((width) => ((style.maxWidth = width), boxIn(stage, note.current!)));
    const place = placeNote(box, sizes, surroundingsOf(stage, targets, element));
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
      <p ref={note} className="card card--floating">
        {SIGNS[state] && <strong>{SIGNS[state]} </strong>}
        {children}
      </p>
    </div>
  );
}
