import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { progress } from '../../lesson/page/index.ts';
import { keyOf, ROUND_IDS, type RoundId } from '../logic/rounds.ts';
import { startRound } from './start.ts';

/** A row like a lesson's, with the best result. Only a round without a miss is checked. */
function Row({ id, title }: { readonly id: RoundId; readonly title: string }) {
  const { t } = useTexts('recall');
  const best = useStore(progress(), ({ finished }) => finished[keyOf(id)]);
  const state = !best ? '' : best.right === best.of ? 'is-done' : 'is-started';
  return (
    <li className={`course__stop ${state}`}>
      <button type="button" onClick={() => void startRound(id)}>
        <i className="course__mark" />
        <b>{title}</b>
        {best && <span className="course__note">{t('best', { ...best })}</span>}
      </button>
    </li>
  );
}

/** The rounds in Learn. */
export function Rounds() {
  const { t } = useTexts('recall');
  return (
    <section id="learn-recall" tabIndex={-1} className="learn__section" aria-label={t('title')}>
      <h2>{t('title')}</h2>
      <p>{t('about')}</p>
      <ol>
        {ROUND_IDS.map((id) => (
          <Row key={id} id={id} title={t(`questions.${id}`)} />
        ))}
      </ol>
    </section>
  );
}

/** The end of the first hour's list. */
export function FirstRound() {
  return (
    <ol>
      <Row id={ROUND_IDS[0]} title={useTexts('recall').t('firstRound')} />
    </ol>
  );
}
