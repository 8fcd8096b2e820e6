import { type ReactNode, useState } from 'react';
import type { RoundId, ShopsView } from '../../../../../protocol/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { LanguageButton } from '../../../../../app/shell/TopBar.tsx';
import { Dialog } from '../../../../../app/ui/Dialog.tsx';
import { Button, Menu, type MenuItem } from '../../../../../app/ui/index.ts';
import { ROUND_IDS } from '../../../logic/shops/rounds.ts';
import { askServer } from '../../server-request.ts';
import { showShops } from '../show.ts';
import type { Send } from '../steps.ts';

interface StepsProps {
  readonly shops: ShopsView;
  readonly send: Send;
  readonly isSending: boolean;
  /** The buttons that change only this page. */
  readonly children: ReactNode;
}

/** The buttons that move the whole class on. Leaving a round discards its shops, so that needs a confirmation. */
export function Steps({ shops: { phase, round, isPaused }, send, isSending, children }: StepsProps) {
  const { t } = useTexts('shops');
  const [leavingFor, setLeavingFor] = useState<RoundId | 'end'>();
  const next = ROUND_IDS[ROUND_IDS.indexOf(round) + 1];
  const titleOf = (id: RoundId): string =>
    t('steps.round', { round: ROUND_IDS.indexOf(id) + 1, name: t(`rounds.${id}.name`) });
  const items: MenuItem[] = [
    { id: 'stage', label: t('steps.stage'), onSelect: () => showShops(false) },
    { kind: 'separator', id: 'rounds' },
    ...ROUND_IDS.map((id) => ({ id, label: titleOf(id), onSelect: () => setLeavingFor(id) })),
    { id: 'end', label: t('steps.end'), danger: true, onSelect: () => setLeavingFor('end') },
  ];
  const stay = (): void => setLeavingFor(undefined);
  const isEnding = leavingFor === 'end';
  return (
    <footer className="shops-teacher__steps">
      {phase === 'result' && (
        <Button look="primary" disabled={isSending} onClick={() => send('again')}>
          {t('steps.again')}
        </Button>
      )}
      {phase === 'result' && (
        <Button onClick={() => setLeavingFor(next ?? 'end')}>{t(next ? 'steps.next' : 'steps.end')}</Button>
      )}
      {phase === 'interrupted' && (
        <Button look="primary" onClick={() => setLeavingFor(round)}>
          {titleOf(round)}
        </Button>
      )}
      {phase === 'interrupted' && <Button onClick={() => setLeavingFor('end')}>{t('steps.end')}</Button>}
      <span />
      {(isPaused || phase === 'failure') && (
        <Button
          look={isPaused ? 'primary' : 'plain'}
          onClick={() => void askServer('POST', 'clock', { paused: !isPaused })}
        >
          {t(isPaused ? 'steps.resume' : 'pause')}
        </Button>
      )}
      {phase === 'failure' && (
        <Button onClick={() => send('again')} disabled={isSending}>
          {t('steps.undo')}
        </Button>
      )}
      {phase === 'failure' && (
        <Button disabled={isSending} onClick={() => send('skip')}>
          {t('steps.skip')}
        </Button>
      )}
      {children}
      <Menu items={items} align="end">
        <Button>{t('steps.more')}</Button>
      </Menu>
      <LanguageButton />
      {leavingFor && (
        <Dialog
          open
          onClose={stay}
          title={isEnding ? t('steps.end') : titleOf(leavingFor)}
          text={t(isEnding ? 'steps.endText' : 'steps.roundText')}
        >
          <div className="dialog__buttons">
            <Button onClick={stay}>{t('cancel')}</Button>
            <Button
              look="primary"
              onClick={() => (stay(), isEnding ? send('end') : send('start', { round: leavingFor }))}
            >
              {t(isEnding ? 'steps.confirmEnd' : 'steps.confirmRound')}
            </Button>
          </div>
        </Dialog>
      )}
    </footer>
  );
}
