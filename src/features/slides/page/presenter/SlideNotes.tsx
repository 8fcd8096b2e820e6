import { useTexts } from '../../../../app/i18n/index.ts';
import { Button, Icon, IconButton, useKeyBindings } from '../../../../app/ui/index.ts';
import type { NotedQuestion, NotesWord, StageWord } from './channel.ts';
import { NotesText, TitleText } from './NotesText.tsx';

interface SlideNotesProps {
  readonly slide: NonNullable<StageWord['slide']>;
  readonly paused: boolean;
  readonly say: (word: NotesWord) => void;
}

/** The controls for the slides, the current slide's notes, and the next slide. */
export function SlideNotes({ slide, paused, say }: SlideNotesProps) {
  const { at, count, name, notes, next, outline, question, canWatchAgain, hasLeft } = slide;
  const { t } = useTexts('presenter');
  const { t: tBar } = useTexts('present');
  const { t: tGuide } = useTexts('guide');
  const { t: tTime } = useTexts('timeline');
  const [back, forward] = ([-1, 1] as const).map((by) => () => say({ type: 'walk', by }));
  const [pause, again, restore] = (['pause', 'again', 'return'] as const).map((type) => () => say({ type }));
  // A clicker sends its keys to whichever window has the focus.
  useKeyBindings('overlay', { PageDown: forward, PageUp: back });
  useKeyBindings('page', { ArrowRight: forward, ArrowLeft: back, k: pause, r: again });
  return (
    <section className="notes__part notes__slide" aria-label={t('slide')}>
      <div className="notes__hands">
        <Button disabled={at <= 1} onClick={back}>
          {tGuide('back')}
        </Button>
        <Button look="primary" className="notes__play" onClick={forward}>
          {tGuide('next')}
        </Button>
        <IconButton label={tTime(paused ? 'play' : 'pause')} look="plain" onClick={pause}>
          <Icon name={paused ? 'play' : 'pause'} />
        </IconButton>
        <Button disabled={!canWatchAgain} onClick={again}>
          {tBar('again')}
        </Button>
        {hasLeft && <Button onClick={restore}>{tBar('return', { number: at })}</Button>}
      </div>
      <h2>
        {t('slide')} {at || '–'}/{count}
      </h2>
      {name !== '' && (
        <p className="notes__step">
          <TitleText title={name} />
        </p>
      )}
      {notes !== '' && <NotesText notes={notes} />}
      {question && <Question question={question} onVote={() => say({ type: 'vote' })} />}
      <p className="notes__next">
        {next === null ? (
          t('last')
        ) : (
          <>
            <strong>{t('next')}</strong> <TitleText title={next} />
          </>
        )}
      </p>
      <details key={at} className="notes__outline">
        <summary>{tBar('overview')}</summary>
        {outline.map((title, index) => (
          <Button
            key={index}
            look="quiet"
            aria-current={index + 1 === at}
            onClick={() => say({ type: 'jump', number: index + 1 })}
          >
            {index + 1}. {title}
          </Button>
        ))}
      </details>
    </section>
  );
}

/** The answer starts out folded, because this window may be on a mirrored screen. */
function Question({
  question: { choices, vote },
  onVote,
}: {
  readonly question: NotedQuestion;
  readonly onVote: () => void;
}) {
  const { t } = useTexts('presenter');
  useKeyBindings('page', { v: (event) => void (event.repeat || onVote()) });
  return (
    <>
      {vote && (
        <p className="notes__head notes__vote">
          <strong>{vote.turnout}</strong> {vote.action && <Button onClick={onVote}>{vote.action}</Button>}
        </p>
      )}
      <details className="notes__outline">
        <summary>{t('answers')}</summary>
        {choices.map(({ text, isCorrect, why, votes }) => (
          <p key={text} className="notes__choice">
            <strong>{text}</strong> {isCorrect && <mark>{t('correct')}</mark>}{' '}
            {votes !== '' && `(${t('votes', { votes })})`}
            <br />
            <TitleText title={why} />
          </p>
        ))}
      </details>
    </>
  );
}
