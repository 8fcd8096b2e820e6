import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Check } from '../../../../app/ui/Check.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { waitForSlides } from '../complete-deck.ts';
import { Handout, type HandoutOptions } from './Handout.tsx';
import { takePictures } from './pictures.ts';
import './handout.css';

/** Takes the slides' pictures once. Unmounting cancels that. */
function usePictures() {
  const { t } = useTexts('handout');
  const controller = useRef<AbortController>(null);
  const [pictures, setPictures] = useState<readonly string[]>();
  const [progress, setProgress] = useState<number>();
  const [problem, setProblem] = useState<{ text: string; failed?: boolean }>();
  useEffect(() => () => controller.current?.abort(), []);
  const start = async (): Promise<void> => {
    const { signal } = (controller.current = new AbortController());
    setProblem(undefined);
    setProgress(0);
    try {
      const canceled = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
      if (!(await Promise.race([waitForSlides(store()), canceled]))) controller.current.abort();
      signal.throwIfAborted();
      setPictures(await takePictures(signal, setProgress));
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      setProblem(signal.aborted ? { text: t('canceled') } : { text: t('failed', { message }), failed: true });
    }
    setProgress(undefined);
  };
  return { pictures, progress, problem, start, cancel: () => controller.current?.abort() };
}

/** Paper is white, so the pictures and the text use the light theme. */
function useLightTheme(isOn: boolean): void {
  useEffect(() => {
    if (!isOn) return undefined;
    const { dataset } = document.documentElement;
    const theme = dataset['theme'];
    dataset['theme'] = 'light';
    return () => void (dataset['theme'] = theme);
  }, [isOn]);
}

async function printWhenLoaded(): Promise<void> {
  const images = document.querySelectorAll<HTMLImageElement>('.handout img');
  await Promise.allSettled([...images].map((image) => image.decode()));
  print();
}

/** Prints the slides. While it is open, the browser prints the handout instead of the page. */
export function HandoutDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('handout');
  const slides = useStore(store().playback, (state) => state.ownBookmarks);
  const [options, setOptions] = useState<HandoutOptions>({ notes: false, answers: false });
  const { pictures, progress, problem, start, cancel } = usePictures();
  const isBusy = progress !== undefined;
  useLightTheme(isBusy || pictures !== undefined);
  useEffect(() => void (pictures && printWhenLoaded()), [pictures]);
  const press = (): void => void (isBusy ? cancel() : pictures ? printWhenLoaded() : start());
  return (
    <Dialog open onClose={onClose} title={t('title')} text={t('text')} className="handout-dialog">
      {(['notes', 'answers'] as const).map((name) => (
        <Check
          key={name}
          label={t(name)}
          checked={options[name]}
          onChange={(checked) => setOptions({ ...options, [name]: checked })}
        />
      ))}
      {slides.some(({ reveal }) => reveal !== undefined) && <p>{t('laterSlides')}</p>}
      {store().session.isServed && !pictures && <p>{t('served')}</p>}
      {isBusy && (
        <label className="handout-dialog__progress">
          {t('progress', { at: progress + 1, count: slides.length })}
          <progress value={progress} max={slides.length} />
        </label>
      )}
      <p role="status">{pictures ? t('ready') : !problem?.failed && problem?.text}</p>
      {problem?.failed && <p role="alert">{problem.text}</p>}
      <div className="dialog__buttons">
        {!isBusy && <Button onClick={onClose}>{t('close')}</Button>}
        <Button look={isBusy ? 'plain' : 'primary'} onClick={press}>
          {t(isBusy ? 'cancel' : 'print')}
        </Button>
      </div>
      {pictures &&
        createPortal(
          <div className="handout">
            <Handout slides={slides} pictures={pictures} {...options} />
          </div>,
          document.body,
        )}
    </Dialog>
  );
}
