import { useState } from 'react';
import type { ShopEntry, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Button } from '../../../../../app/ui/index.ts';
import { ROUNDS } from '../../../logic/shops/rounds.ts';
import { sendAnswer } from '../../poll/answer.ts';

/** The student's vote in the try's poll. It can be changed until the failure begins. */
export function Prediction({
  shops,
  entry: { id, predictsUp },
}: {
  readonly shops: ShopsView;
  readonly entry: ShopEntry;
}) {
  const { t } = useTexts('shops');
  const [tapped, setTapped] = useState<boolean | 'failed'>();
  if (shops.phase !== 'prepare')
    return predictsUp !== undefined && <p>{t(predictsUp ? 'predict.up' : 'predict.down')}</p>;
  const answer = typeof tapped === 'boolean' ? tapped : predictsUp;
  const send = async (isUp: boolean): Promise<void> => {
    setTapped(isUp);
    if ((await sendAnswer(shops.poll, id, { choice: isUp ? 0 : 1 })) === false) setTapped('failed');
  };
  return (
    <div className="card--well tone--accent shop-prediction" role="group" aria-label={t('predict.title')}>
      <p role="status">
        <b>{t('predict.question', { seconds: ROUNDS[shops.round].seconds })}</b>
        <small>
          {t(tapped === 'failed' ? 'unreachable' : predictsUp === undefined ? 'predict.hint' : 'predict.counted')}
        </small>
      </p>
      {[true, false].map((isUp) => (
        <Button key={String(isUp)} aria-pressed={answer === isUp} onClick={() => void send(isUp)}>
          {t(isUp ? 'yes' : 'no')}
        </Button>
      ))}
    </div>
  );
}
