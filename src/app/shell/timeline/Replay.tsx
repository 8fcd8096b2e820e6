import { useState } from 'react';
import { MINUTE_US } from '../../../protocol/time.ts';
import { clockText, useTexts } from '../../i18n/index.ts';
import { store, REMEMBERED_BYTES } from '../../state/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button, Slider } from '../../ui/index.ts';
import './moments.css';

/** Explains how much history is in memory and offers to replay to an earlier time. */
export function Replay({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('timeline');
  const { playback, branches, session } = store();
  // Capture the value once, because more history is discarded while the clock runs.
  const [earliestUs] = useState(() => playback.getState().earliestUs);
  const [atUs, setAtUs] = useState(0);
  const params = { time: clockText(earliestUs), megabytes: Math.round(REMEMBERED_BYTES / 1_048_576) };
  const go = (): void => (void branches.replayTo(atUs), onClose());
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('before', params)}
      text={t(session.isServed ? 'beforeServed' : 'beforeText', params)}
    >
      {!session.isServed && (
        <Slider
          className="moments__replay"
          label={t('replayMoment')}
          min={0}
          max={earliestUs}
          step={MINUTE_US}
          value={atUs}
          valueText={clockText(atUs)}
          onChange={setAtUs}
        />
      )}
      <div className="dialog__buttons">
        <Button onClick={onClose}>{t('close')}</Button>
        {!session.isServed && (
          <Button look="primary" onClick={go}>
            {t('replay', { time: clockText(atUs) })}
          </Button>
        )}
      </div>
    </Dialog>
  );
}
