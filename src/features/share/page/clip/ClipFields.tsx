import { useEffect, useId, useRef, useState, type SyntheticEvent } from 'react';
import { exportFile } from '../../../../app/export/exports.ts';
import { lastAction } from '../../../../app/state/queries/actions.ts';
import { formatVirtual, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { pageState, store, viewUs, wordsOf, type StoryRef } from '../../../../app/state/index.ts';
import type { ViewName } from '../../../../protocol/teaching/views.ts';
import { ViewOption } from '../ViewOption.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { defaultRange, parseRange, type RangeError, type TimeRange } from './range.ts';
import { lazyModule } from '../../../../app/ui/lazy.tsx';

const recorder = lazyModule(() => import('./record.ts'));

const FILE_NAME = 'kubeglass.gif';

function initialFields(): Record<RangeError['field'], string> {
  const state = store().playback.getState();
  const history = { fromUs: state.earliestUs, toUs: viewUs(state) };
  const { fromUs, toUs } = defaultRange(history, lastAction(store().world)?.atUs);
  return { from: formatVirtual(fromUs), to: formatVirtual(toUs) };
}

/** The whole command lines, of which a clip may show only a part. */
const linesUpTo = (toUs: number): string[] =>
  store().session.file.commands.flatMap(({ atUs, command }) => (atUs <= toUs ? wordsOf(command) : []));

/** Runs one recording at a time. Unmounting cancels it. */
function useRecording() {
  const { t } = useTexts('clip');
  const language = useLanguage();
  const controller = useRef<AbortController>(null);
  const [progress, setProgress] = useState<{ frame: number; total: number }>();
  const [result, setResult] = useState<{ text: string; failed?: boolean }>();
  useEffect(() => () => controller.current?.abort(), []);
  const start = async (source: TimeRange | StoryRef, view: ViewName): Promise<void> => {
    const { signal } = (controller.current = new AbortController());
    setResult(undefined);
    setProgress({ frame: 0, total: 1 });
    try {
      const { recordClip } = await recorder.load();
      const onProgress = (frame: number, total: number): void => setProgress({ frame, total });
      const { gif, texts } = await recordClip(source, { view, language, signal, onProgress });
      const lines = linesUpTo('toUs' in source ? source.toUs : Infinity);
      const isSaved = await exportFile(FILE_NAME, gif, [...lines, ...texts]);
      const size = Math.ceil(gif.size / 1_000);
      setResult({ text: isSaved ? t('saved', { name: FILE_NAME, size }) : t('canceled') });
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      setResult(signal.aborted ? { text: t('canceled') } : { text: t('errors.failed', { message }), failed: true });
    }
    setProgress(undefined);
  };
  return { progress, result, start, cancel: () => controller.current?.abort(), clear: () => setResult(undefined) };
}

/** The form that records a time range, or the open story, as a GIF. */
export function ClipFields() {
  const { t } = useTexts('clip');
  const errorId = useId();
  const [story] = useState(() => store().storyPlayer.state.getState().story);
  const [source, setSource] = useState(story ? 'story' : 'range');
  const [view, setView] = useState(() => store().view.getState().name);
  const hasViews = source === 'range' && pageState.getState().mode !== 'explore';
  const [fields, setFields] = useState(initialFields);
  const [invalid, setInvalid] = useState<{ field: string; text: string }>();
  const { progress, result, start, cancel, clear } = useRecording();
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (progress) return cancel();
    clear();
    setInvalid(undefined);
    const { earliestUs, nowUs } = store().playback.getState();
    const range = parseRange(fields.from, fields.to, { fromUs: earliestUs, toUs: nowUs });
    const chosen = story && source === 'story' ? story : range;
    if (!('reason' in chosen)) return void start(chosen, source === 'story' ? 'cluster' : view);
    const values = { field: t(chosen.field), earliest: formatVirtual(earliestUs), now: formatVirtual(nowUs) };
    setInvalid({ field: chosen.field, text: t(`errors.${chosen.reason}`, values) });
  };
  const error = invalid?.text ?? (result?.failed ? result.text : undefined);
  return (
    <form onSubmit={submit}>
      <p className="soft share__file-note">{t('text')}</p>
      {story && (
        <fieldset className="share__opens" aria-label={t('source')} disabled={progress !== undefined}>
          {(['story', 'range'] as const).map((choice) => (
            <label key={choice} className="check">
              <input type="radio" name="source" checked={source === choice} onChange={() => setSource(choice)} />
              {t(choice)}
            </label>
          ))}
        </fieldset>
      )}
      <div className="clip__fields">
        {(source === 'range' ? (['from', 'to'] as const) : []).map((field) => (
          <label key={field} className="field">
            <span className="field__label">{t(field)}</span>
            <input
              className="mono"
              value={fields[field]}
              disabled={progress !== undefined}
              aria-invalid={invalid?.field === field}
              aria-describedby={invalid?.field === field ? errorId : undefined}
              onChange={({ target }) => setFields({ ...fields, [field]: target.value })}
            />
          </label>
        ))}
        {hasViews && <ViewOption value={view} onChange={setView} />}
        <Button type="submit">{t(progress ? 'cancel' : 'record')}</Button>
      </div>
      {progress && (
        <label className="field share__note">
          {progress.frame === 0 ? t('preparing') : t('progress', progress)}
          <progress className="clip__progress" value={progress.frame} max={progress.total} />
        </label>
      )}
      <p className="share__note" role="status">
        {!result?.failed && result?.text}
      </p>
      {error !== undefined && (
        <p id={errorId} className="share__problem" role="alert">
          {error}
        </p>
      )}
    </form>
  );
}
