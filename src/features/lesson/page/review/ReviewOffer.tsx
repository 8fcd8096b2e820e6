import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../../app/i18n/index.ts';
import { useCurrentActivity } from '../../../../app/state/index.ts';
import { lazy } from '../../../../app/ui/lazy.tsx';
import { progress } from '../progress/progress.ts';
import { dueQuestions } from './missed.ts';
import './review.css';

const ReviewDialog = lazy(() => import('./ReviewDialog.tsx').then((module) => module.ReviewDialog));

const NEXT = '.course__next > button, .column__guide:not([hidden]) .guide__next';

/** Offers the questions that the learner missed in earlier lessons, if there are any. */
export function ReviewOffer() {
  const { t } = useTexts('lesson');
  const due = dueQuestions(useStore(progress()), useCurrentActivity().lesson);
  const [asked, setAsked] = useState<readonly string[]>();
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setAsked(undefined);
    // The button is gone once nothing is left to review.
    setTimeout(() => (button.current ?? document.querySelector<HTMLElement>(NEXT))?.focus());
  };
  return (
    <>
      {due.length > 0 && (
        <button
          ref={button}
          type="button"
          className="card review-offer"
          aria-haspopup="dialog"
          onClick={() => setAsked(due)}
        >
          <b>{t('review.title')}</b> {t('review.offer', { count: due.length })}
        </button>
      )}
      {asked && <ReviewDialog keys={asked} onClose={close} />}
    </>
  );
}
