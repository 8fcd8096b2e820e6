import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { progress } from '../../lesson/page/index.ts';
import { keyOf, ROUND_IDS } from '../logic/rounds.ts';
import { startRound } from './start.ts';

/** The rounds in Learn, in rows like the lessons', with their best results. Only one without a miss is checked. */
export function Rounds() {
  const { t } = useTexts('recall');
  const { finished } = useStore(progress());
  return (
    <section className="learn__section" aria-label={t('title')}>
      <h2>{t('title')}</h2>
      <p>{t('about')}</p>
      <ol>
        {ROUND_IDS.map((id) => {
          const best = finished[keyOf(id)];
          return (
            <li key={id} className={`course__stop ${!best ? '' : best.right < best.of ? 'is-started' : 'is-done'}`}>
              <button type="button" onClick={() => void startRound(id)}>
                <i className="course__mark" />
                <b>{t(`questions.${id}`)}</b>
                {best && <span className="course__note">{t('best', { ...best })}</span>}
              </button>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
