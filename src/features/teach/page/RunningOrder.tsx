import { Check } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { useTeacherView } from '../../../app/shell/teach/useMayTeach.ts';
import { store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { askServer } from '../../classroom/page/server-request.ts';
import { Confirmation } from '../../classroom/page/shops/Confirmation.tsx';
import { PartDetails } from './parts.tsx';
import { followClass, MINUTES, PARTS, place, START, type DeckPart } from './place.ts';
import './order.css';

/** The parts of a class. The one that comes next is open, and selecting another moves the place there. */
export function RunningOrder() {
  const { t } = useTexts('runningOrder');
  const { part: current, done, slides } = useStore(place);
  const view = useTeacherView();
  useEffect(followClass, []);
  return (
    <div className="teach order">
      <h2>{t('title', { minutes: PARTS.reduce((sum, part) => sum + MINUTES[part], 0) })}</h2>
      <ol aria-label={t('list')}>
        {PARTS.map((part, index) => {
          const slide = slides[part as DeckPart];
          const isDone = done.includes(part) && !slide;
          return (
            <li key={part} aria-current={part === current ? 'step' : undefined}>
              <button type="button" aria-expanded={part === current} onClick={() => place.setState({ part })}>
                <i className={isDone ? 'is-done' : undefined}>
                  {isDone ? <Check size={14} role="img" aria-label={t('done')} /> : index + 1}
                </i>
                <b>{t(`parts.${part}`)}</b>
                {slide && <span>{t('stoppedAt', { at: slide.at + 1, count: slide.count })} · </span>}
                <span>{t('minutes', { minutes: MINUTES[part] })}</span>
              </button>
              {part === current && <PartDetails part={part} view={view} />}
            </li>
          );
        })}
      </ol>
      {(done.length > 0 || slides.lecture || slides.recap || view) && <StartOver hasClass={view !== undefined} />}
    </div>
  );
}

/** Prepares for the next class, or for the real one after a rehearsal. */
function StartOver({ hasClass }: { readonly hasClass: boolean }) {
  const { t } = useTexts('runningOrder');
  const [isAsking, setAsking] = useState(false);
  const startOver = async (): Promise<void> => {
    place.setState(START);
    if (hasClass && !(await askServer('DELETE', 'polls')).ok)
      store().tell({ tone: 'error', key: 'refused', params: { message: t('notCleared') } });
  };
  return (
    <div className="order__links">
      <Button look="quiet" aria-haspopup="dialog" onClick={() => setAsking(true)}>
        {t('startOver')}
      </Button>
      {isAsking && (
        <Confirmation
          title={t('startOver')}
          text={hasClass ? `${t('confirm')} ${t('confirmClass')}` : t('confirm')}
          action={t('startOver')}
          onConfirm={() => void startOver()}
          onClose={() => setAsking(false)}
        />
      )}
    </div>
  );
}
