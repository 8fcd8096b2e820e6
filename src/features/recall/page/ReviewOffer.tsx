import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { useCurrentActivity } from '../../../app/state/index.ts';
import { progress } from '../../lesson/page/index.ts';
import { dueKeys, startReview } from './review.ts';
import './review.css';

/** Offers the questions and rounds that the learner has missed, if there are any. */
export function ReviewOffer() {
  const { t } = useTexts('recall');
  const due = dueKeys(useStore(progress()), useCurrentActivity().lesson);
  if (due.length === 0) return null;
  return (
    <button type="button" className="card review-offer" onClick={() => void startReview(due)}>
      <b>{t('review.title')}</b> {t('review.offer', { count: due.length })}
    </button>
  );
}
