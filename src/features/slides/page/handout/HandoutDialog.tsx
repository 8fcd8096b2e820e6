import { useEffect, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Check } from '../../../../app/ui/Check.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { isPlaceholder } from '../../logic/placeholders.ts';
import { waitForSlides } from '../complete-deck.ts';
import { Handout, type HandoutOptions } from './Handout.tsx';
import { takePictures, type Picture } from './pictures.ts';
import { SlideChoice, summaryOf } from './SlideChoice.tsx';
import './handout.css';

/** Takes each slide's picture once. Unmounting cancels that. */
function usePictures() {
  const { t } = useTexts('handout');
  const controller = useRef<AbortController>(null);
  const [pictures, setPictures] = useState<Readonly<Record<number, Picture>>>({});
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<{ text: string; failed?: boolean }>();
  useEffect(() => () => controller.current?.abort(), []);
  const print = async (chosen: readonly number[]): Promise<void> => {
    const { signal } = (controller.current = new AbortController());
    const missing = chosen.filter((at) => !pictures[at]);
    const add = (at: number, picture: Picture): void =>
      flushSync(() => setPictures((before) => ({ ...before, [at]: picture })));
    setProblem(undefined);
    setBusy(true);
    try {
      if (missing.length > 0) await takePictures(missing, signal, add);
      signal.throwIfAborted();
      await printWhenLoaded();
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      setProblem(signal.aborted ? { text: t('canceled') } : { text: t('failed', { message }), failed: true });
    }
    setBusy(false);
  };
  return { pictures, isBusy, problem, print, cancel: () => controller.current?.abort() };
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

/** Prints the slides that the user chooses. While it is open, the browser prints the handout instead of the page. */
export function HandoutDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('handout');
  const slides = useStore(store().playback, (state) => state.ownBookmarks);
  const [options, setOptions] = useState<HandoutOptions>({ notes: false, answers: false });
  const summary = summaryOf(slides);
  const [chosen = summary.length > 0 ? summary : [...slides.keys()], choose] = useState<readonly number[]>();
  const { pictures, isBusy, problem, print, cancel } = usePictures();
  const taken = chosen.filter((at) => pictures[at]).length;
  const [isComplete, isReady] = [!slides.some(isPlaceholder), taken > 0 && taken === chosen.length];
  useLightTheme(isBusy || taken > 0);
  useEffect(() => void waitForSlides(store()), []);
  return (
    <Dialog open wide onClose={onClose} title={t('title')} text={t('text')} className="handout-dialog">
      <fieldset disabled={isBusy}>
        {isComplete ? <SlideChoice slides={slides} chosen={chosen} onChange={choose} /> : <progress />}
        {(['notes', 'answers'] as const).map((name) => (
          <Check
            key={name}
            label={t(name)}
            checked={options[name]}
            onChange={(checked) => setOptions({ ...options, [name]: checked })}
          />
        ))}
      </fieldset>
      {store().session.isServed && !isReady && <p>{t('served')}</p>}
      {isBusy && !isReady && (
        <label className="handout-dialog__progress">
          {t('progress', { at: taken + 1, count: chosen.length })}
          <progress value={taken} max={chosen.length} />
        </label>
      )}
      <p role="status">{isReady ? t('ready') : !problem?.failed && problem?.text}</p>
      {problem?.failed && <p role="alert">{problem.text}</p>}
      <div className="dialog__buttons">
        {!isBusy && <Button onClick={onClose}>{t('close')}</Button>}
        <Button
          look={isBusy ? 'plain' : 'primary'}
          disabled={!isComplete || chosen.length === 0}
          onClick={() => void (isBusy ? cancel() : print(chosen))}
        >
          {t(isBusy ? 'cancel' : 'print')}
        </Button>
      </div>
      {isReady &&
        createPortal(<Handout slides={slides} chosen={chosen} pictures={pictures} {...options} />, document.body)}
    </Dialog>
  );
}
