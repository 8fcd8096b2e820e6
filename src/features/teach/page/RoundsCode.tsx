import { useState } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button } from '../../../app/ui/index.ts';
import { roomAddress } from '../../../app/ui/page-address.ts';
import { ROUND_IDS } from '../../recall/logic/rounds.ts';
import { startRound } from '../../recall/page/start.ts';
import { PhoneWarning } from '../../share/page/PhoneWarning.tsx';
import { QrCode } from '../../share/page/QrCode.tsx';
import { finish } from './place.ts';

/** The activity without a class: a link to the first round of "Who acts next?", large enough to project. */
export function RoundsCode() {
  const [{ t }, { t: tRecall }] = [useTexts('runningOrder'), useTexts('recall')];
  const { t: tShare } = useTexts('share');
  const [isShown, setShown] = useState(false);
  const link = `${roomAddress()}#recall=${ROUND_IDS[0]}`;
  return (
    <>
      <Button look="primary" aria-haspopup="dialog" onClick={() => setShown(true)}>
        {t('showCode')}
      </Button>
      <Dialog
        open={isShown}
        title={tRecall('title')}
        text={t('rounds')}
        closeLabel={tShare('close')}
        className="rounds-code"
        onClose={() => setShown(false)}
      >
        <QrCode text={link} label={tShare('code')} tooLong="" />
        <code>{link}</code>
        <PhoneWarning />
        <div className="dialog__buttons">
          <Button onClick={() => void startRound(ROUND_IDS[0])}>{t('play')}</Button>
          <Button look="primary" onClick={() => finish('activity')}>
            {t('next', { part: t('parts.recap') })}
          </Button>
        </div>
      </Dialog>
    </>
  );
}
