import { type ReactNode, useState } from 'react';
import type { RoundId, ShopsView } from '../../../../../protocol/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { LanguageButton } from '../../../../../app/shell/TopBar.tsx';
import { Button, Menu, type MenuItem } from '../../../../../app/ui/index.ts';
import { ROUND_IDS } from '../../../logic/shops/rounds.ts';
import { askServer } from '../../server-request.ts';
import { Confirmation } from '../Confirmation.tsx';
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
export function Steps({ shops, send, isSending, children }: StepsProps) {
  const { t } = useTexts('shops');
  const { phase, round } = shops;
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
      <ClockButtons shops={shops} send={send} isSending={isSending} />
      {children}
      <Menu items={items} align="end">
        <Button>{t('steps.more')}</Button>
      </Menu>
      <LanguageButton />
      {leavingFor === 'end' && (
        <Confirmation
          title={t('steps.end')}
          text={t('steps.endText')}
          action={t('steps.confirmEnd')}
          onConfirm={() => send('end')}
          onClose={stay}
        />
      )}
      {leavingFor && leavingFor !== 'end' && (
        <Confirmation
          title={titleOf(leavingFor)}
          text={t('steps.roundText')}
          action={t('steps.confirmRound')}
          onConfirm={() => send('start', { round: leavingFor })}
          onClose={stay}
        />
      )}
    </footer>
  );
}

function ClockButtons({ shops: { phase, isPaused }, send, isSending }: Omit<StepsProps, 'children'>) {
  const { t } = useTexts('shops');
  return (
    <>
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
    </>
  );
}
