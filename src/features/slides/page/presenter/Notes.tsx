import { useCallback, useEffect, useRef, useState } from 'react';
import { changeLanguage, formatVirtual, useTexts } from '../../../../app/i18n/index.ts';
import { Button, Icon, IconButton, Select } from '../../../../app/ui/index.ts';
import { channelOf, SPEEDS, type NotesWord, type StageWord } from './channel.ts';
import { SlideNotes } from './SlideNotes.tsx';
import { TalkTime } from './TalkTime.tsx';
import { OwnNotes } from './OwnNotes.tsx';
import './notes.css';

/** After this long without a message, the main window is considered closed or busy. */
const SILENCE_MS = 4_000;

/** The presenter window, which the audience doesn't see. */
export function Notes({
  id,
  applyTheme,
}: {
  readonly id: string;
  readonly applyTheme: (theme: StageWord['theme']) => void;
}) {
  const { t } = useTexts('presenter');
  const { stage, heard, say } = useStage(id);
  useEffect(() => {
    if (!stage) return;
    void changeLanguage(stage.language);
    applyTheme(stage.theme);
  }, [stage?.language, stage?.theme, stage === undefined, applyTheme]); // eslint-disable-line react-hooks/exhaustive-deps -- of every word, only a change of these
  useEffect(() => void (document.title = `${t('title')} · Kubeglass`), [t]);
  return (
    <main className="notes">
      <h1 className="visually-hidden">{t('title')}</h1>
      {!heard && (
        <p className="card--well tone--wait" role="status">
          {t('silent')}
        </p>
      )}
      <TalkTime />
      {stage?.slide && <SlideNotes slide={stage.slide} paused={stage.paused} say={say} />}
      {stage?.lesson && <Lesson lesson={stage.lesson} />}
      {stage && <Controls stage={stage} say={say} />}
      {stage && <Happened happened={stage.happened} />}
      <OwnNotes />
    </main>
  );
}

function useStage(id: string) {
  const [stage, setStage] = useState<StageWord>();
  const [heard, setHeard] = useState(true);
  const channel = useRef<BroadcastChannel>(null);
  useEffect(() => {
    const open = (channel.current = channelOf(id));
    let timer = setTimeout(() => setHeard(false), SILENCE_MS);
    open.onmessage = ({ data }: MessageEvent<StageWord>) => {
      clearTimeout(timer);
      timer = setTimeout(() => setHeard(false), SILENCE_MS);
      setHeard(true);
      setStage(data);
    };
    open.postMessage({ type: 'hello' } satisfies NotesWord);
    return () => (clearTimeout(timer), open.close());
  }, [id]);
  const say = useCallback((word: NotesWord) => channel.current?.postMessage(word), []);
  return { stage, heard, say };
}

function Controls({ stage, say }: { readonly stage: StageWord; readonly say: (word: NotesWord) => void }) {
  const { t } = useTexts('presenter');
  const { t: tTime } = useTexts('timeline');
  const speeds: readonly string[] = (SPEEDS as readonly string[]).includes(stage.tempo)
    ? SPEEDS
    : [...SPEEDS, stage.tempo];
  const label = (speed: string): string =>
    speed === 'auto' || speed === 'max'
      ? tTime(speed)
      : tTime('times', { speed: Number(speed).toLocaleString('en-US') });
  const choose = (speed: string): void =>
    say({
      type: 'clock',
      command: { type: 'speed', speed: speed === 'auto' || speed === 'max' ? speed : Number(speed) },
    });
  return (
    <section className="notes__part">
      <h2>{tTime('virtualTime')}</h2>
      <time className="mono" role="timer" aria-label={tTime('virtualTime')}>
        {formatVirtual(stage.us)}
      </time>{' '}
      <span className="soft">
        {stage.past ? tTime('past') : stage.paused ? t('paused') : t('runs')} · {stage.cluster}
      </span>
      <div className="notes__hands">
        {!stage.slide && (
          <>
            <IconButton label={t('back')} look="plain" onClick={() => say({ type: 'walk', by: -1 })}>
              <Icon name="start" />
            </IconButton>
            <Button look="primary" className="notes__play" onClick={() => say({ type: 'pause' })}>
              <Icon name={stage.paused ? 'play' : 'pause'} />
              {stage.paused ? tTime('play') : tTime('pause')}
            </Button>
            <IconButton
              label={tTime('step')}
              look="plain"
              onClick={() => say({ type: 'clock', command: { type: 'step' } })}
            >
              <Icon name="step" />
            </IconButton>
            <IconButton label={tTime('next')} look="plain" onClick={() => say({ type: 'walk', by: 1 })}>
              <Icon name="next" />
            </IconButton>
          </>
        )}
        <Select
          label={tTime('tempo')}
          value={stage.tempo}
          options={speeds.map((value) => ({ value, label: label(value) }))}
          onChange={choose}
        />
        <Button aria-pressed={stage.code} onClick={() => say({ type: 'code', shown: !stage.code })}>
          {t('code')}
        </Button>
      </div>
    </section>
  );
}

function Lesson({ lesson: { title, step, steps, text, next } }: { readonly lesson: NonNullable<StageWord['lesson']> }) {
  const { t } = useTexts('presenter');
  return (
    <section className="notes__part">
      <h2>
        {title} · {step}/{steps}
      </h2>
      <p className="notes__step">{text}</p>
      {next !== null && (
        <p className="notes__next">
          <strong>{t('next')}</strong> {next}
        </p>
      )}
    </section>
  );
}

function Happened({ happened }: Pick<StageWord, 'happened'>) {
  const { t } = useTexts('presenter');
  return (
    <section className="notes__part">
      <h2>{t('happened')}</h2>
      {happened.length === 0 && <p className="notes__next">{t('nothing')}</p>}
      <ol className="notes__list">
        {happened.map(({ us, text }, index) => (
          <li key={`${us} ${index}`}>
            <time className="mono">{formatVirtual(us)}</time>
            <span>{text}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
