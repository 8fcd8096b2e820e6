import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { letterOf } from '../../../app/guide/document/model.ts';
import { explanationFields, explanationsAfterEdit, explanationsOn } from '../logic/explanations.ts';
import { blocksOf } from '../logic/markdown.ts';
import type { LessonProblem } from '../../lesson/logic/index.ts';
import { MAX_CHOICES, MAX_NAME, MAX_NOTES, type OwnBookmark } from '../../../protocol/index.ts';
import { isStageSubject, viewOfScene } from '../../../protocol/teaching/stage-names.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { navigate, SCRIPTED, store } from '../../../app/state/index.ts';
import { Check } from '../../../app/ui/Check.tsx';
import { Icon, IconButton, Select } from '../../../app/ui/index.ts';
import { ViewSelect } from '../../../app/views/ViewSelect.tsx';
import { currentView } from './current-view.ts';
import { changeSlide, retakeSlide, setReveal, type SlideChanges } from './edit.ts';

/** The limits of a lesson file, in characters. */
const [MAX_WHY, MAX_SUBJECTS] = [2_000, 256];
const SPEEDS = ['still', 'auto', '0.1', '1', '10', '60'] as const;

interface FieldProps {
  readonly index: number;
  readonly slides: readonly OwnBookmark[];
}

interface SlideFieldsProps extends FieldProps {
  /** The slide was just added, so typing replaces its title. */
  readonly isNew: boolean;
  readonly onMove: (by: 1 | -1) => void;
  readonly onDelete: () => void;
}

/** Fields for everything on a slide except its time. */
export function SlideFields({ index, slides, isNew, onMove, onDelete }: SlideFieldsProps) {
  const { t } = useTexts('slides');
  const slide = slides[index]!;
  const change = (changes: SlideChanges): void => changeSlide(store(), index, changes);
  const [title, body] = [useRef<HTMLInputElement>(null), useRef<HTMLTextAreaElement>(null)];
  useEffect(() => void (isNew && (title.current!.focus(), title.current!.select())), [isNew, title]);
  const goToBody = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || event.nativeEvent.isComposing) return;
    event.preventDefault();
    body.current!.focus();
  };
  const problems: LessonProblem[] = [];
  blocksOf(slide.text ?? '', problems);
  return (
    <div className="slides__fields">
      <input
        ref={title}
        defaultValue={slide.name}
        maxLength={MAX_NAME}
        aria-label={t('name')}
        onChange={(event) => change({ name: event.target.value })}
        onKeyDown={goToBody}
      />
      <textarea
        ref={body}
        className="slides__text"
        defaultValue={slide.text}
        maxLength={MAX_NOTES}
        rows={4}
        aria-label={t('text')}
        placeholder={`${t('text')}: ${t('textHint')}`}
        onChange={(event) => change({ text: event.target.value })}
      />
      {problems[0] && <p className="card--well tone--wait">{t('textProblem', { line: problems[0].line })}</p>}
      <textarea
        className="slides__text"
        defaultValue={slide.notes}
        maxLength={MAX_NOTES}
        rows={2}
        aria-label={t('notes')}
        placeholder={`${t('notes')}: ${t('notesHint')}`}
        onChange={(event) => change({ notes: event.target.value })}
      />
      <QuestionFields index={index} slides={slides} />
      {!slide.story && <StageView index={index} slides={slides} />}
      <Subjects slide={slide} onChange={(show) => change({ show })} />
      <Tempo slide={slide} onChange={(tempo) => change({ tempo })} />
      <Check
        label={t('covered')}
        checked={slide.covered === true}
        onChange={(checked) => change({ covered: checked || undefined })}
      />
      <Buttons index={index} slides={slides} onMove={onMove} onDelete={onDelete} />
    </div>
  );
}

function Buttons({ index, slides, onMove, onDelete }: Omit<SlideFieldsProps, 'isNew'>) {
  const { t } = useTexts('slides');
  return (
    <div className="slides__buttons">
      <IconButton label={t('up')} disabled={index === 0} onClick={() => onMove(-1)}>
        <Icon name="chevronUp" />
      </IconButton>
      <IconButton label={t('down')} disabled={index === slides.length - 1} onClick={() => onMove(1)}>
        <Icon name="chevronDown" />
      </IconButton>
      <IconButton label={t('retake')} onClick={() => void retakeSlide(store(), index, currentView())}>
        <Icon name="redo" />
      </IconButton>
      <IconButton label={t('forget')} onClick={onDelete}>
        <Icon name="trash" />
      </IconButton>
    </div>
  );
}

function QuestionFields({ index, slides }: FieldProps) {
  const { t } = useTexts('slides');
  const slide = slides[index]!;
  const change = (changes: SlideChanges): void => changeSlide(store(), index, changes);
  const answers = (at: number): boolean => slide.predict !== undefined && slides[at]!.reveal === slide.predict;
  const later = [...slides.keys()].filter((at) => at > index && (slides[at]!.reveal === undefined || answers(at)));
  const explanations = explanationsOn(slide);
  const earlier = useRef(new Map<string, string | undefined>());
  const changeChoices = (text: string): void => {
    const { choices, right } = choicesIn(text);
    slide.choices?.forEach((choice, at) => earlier.current.set(choice, explanations[at]));
    change({
      choices,
      right,
      ...explanationFields(explanationsAfterEdit(slide, choices ?? [], earlier.current), right),
    });
  };
  const labelOf = (at: number): string => (at === slide.right ? t('why') : t('whyNot', { letter: letterOf(at) }));
  return (
    <>
      <textarea
        className="slides__text"
        defaultValue={written(slide)}
        rows={2}
        aria-label={t('choices')}
        placeholder={`${t('choices')}: ${t('choicesHint')}`}
        onChange={(event) => changeChoices(event.target.value)}
      />
      {slide.right !== undefined &&
        explanations.map((why = '', at) => (
          <label key={at} className="slides__why">
            {letterOf(at)}
            <input
              value={why}
              maxLength={MAX_WHY}
              aria-label={labelOf(at)}
              placeholder={labelOf(at)}
              onChange={(event) => change(explanationFields(explanations.with(at, event.target.value), slide.right))}
            />
          </label>
        ))}
      {slide.choices && later.length > 0 && (
        <Select
          label={t('revealAt')}
          value={String(later.find(answers) ?? index)}
          options={[index, ...later].map((at) => ({
            value: String(at),
            label: at === index ? t('revealHere') : t('revealOn', { at: at + 1 }),
          }))}
          onChange={(at) => setReveal(store(), index, Number(at))}
        />
      )}
    </>
  );
}

/** Chooses the slide's view, and previews it on the stage. */
function StageView({ index, slides }: FieldProps) {
  const slide = slides[index]!;
  const view = viewOfScene(slide);
  const choose = (name: typeof view): void => {
    const subject = name === 'cluster' ? undefined : slide.subject;
    changeSlide(store(), index, { view: name, subject });
    navigate({ view: name, subject }, SCRIPTED);
  };
  return <ViewSelect value={view} onChange={choose} />;
}

/** The stage subjects, separated by commas or spaces. Only valid ones are stored. */
function Subjects({ slide, onChange }: { readonly slide: OwnBookmark; readonly onChange: (show: string[]) => void }) {
  const { t } = useTexts('slides');
  const [unknown, setUnknown] = useState<string>();
  const namesIn = (text: string): string[] => text.split(/[\s,]+/).filter(Boolean);
  return (
    <>
      <input
        defaultValue={slide.show?.join(', ')}
        maxLength={MAX_SUBJECTS}
        spellCheck={false}
        aria-label={t('show')}
        placeholder={t('showHint')}
        onChange={(event) => onChange(namesIn(event.target.value).filter(isStageSubject).slice(0, 50))}
        onBlur={(event) => setUnknown(namesIn(event.target.value).find((name) => !isStageSubject(name)))}
      />
      {unknown !== undefined && (
        <p className="card--well tone--wait" role="alert">
          {t('showProblem', { name: unknown })}
        </p>
      )}
    </>
  );
}

function Tempo({
  slide: { tempo },
  onChange,
}: {
  readonly slide: OwnBookmark;
  readonly onChange: (tempo: OwnBookmark['tempo'] | undefined) => void;
}) {
  const { t } = useTexts('slides');
  const value = String(tempo ?? 'still');
  const speeds = (SPEEDS as readonly string[]).includes(value) ? SPEEDS : [...SPEEDS, value];
  return (
    <Select
      label={t('time')}
      value={value}
      options={speeds.map((speed) => ({
        value: speed,
        label: speed === 'still' || speed === 'auto' ? t(speed) : t('times', { speed }),
      }))}
      onChange={(speed) => onChange(speed === 'still' ? undefined : speed === 'auto' ? speed : Number(speed))}
    />
  );
}

const written = ({ choices = [], right }: OwnBookmark): string =>
  choices.map((choice, index) => (index === right ? `* ${choice}` : choice)).join('\n');

/** Parses one choice per line. The correct choice starts with an asterisk. */
function choicesIn(text: string): { readonly choices: string[] | undefined; readonly right: number | undefined } {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && line !== '*')
    .slice(0, MAX_CHOICES);
  const right = lines.findIndex((line) => line.startsWith('*'));
  return {
    choices: lines.length === 0 ? undefined : lines.map((line) => line.replace(/^\*\s*/, '').slice(0, MAX_NAME)),
    right: right < 0 ? undefined : right,
  };
}
