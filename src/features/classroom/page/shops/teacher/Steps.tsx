import { type ReactNode, useState } from 'react';
import { LanguageButton } from '../../../../../app/shell/LanguageButton.tsx';
import type { RoundId, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Button, Menu, type MenuItem } from '../../../../../app/ui/index.ts';
import { ROUND_IDS } from '../../../logic/shops/rounds.ts';
import { askServer } from '../../server-request.ts';
import { Confirmation } from '../Confirmation.tsx';
import { showShops } from '../show.ts';
import type { Send } from '../steps.ts';
import { Briefing } from './Briefing.tsx';
import { Recap } from './Recap.tsx';

interface StepsProps {
  readonly shops: ShopsView;
  readonly send: Send;
  readonly isSending: boolean;
  /** The buttons that change only this page. */
  readonly children: ReactNode;
}

/** A step that discards shops or results, and so needs a confirmation. */
type Move = RoundId | 'again' | 'end';

const isRound = (move: Move): move is RoundId => move !== 'again' && move !== 'end';

/** The buttons that move the whole class on. */
export function Steps({ shops, send, isSending, children }: StepsProps) {
  const { t } = useTexts('shops');
  const { phase, round } = shops;
  const [move, setMove] = useState<Move>();
  const [dialog, setDialog] = useState<'briefing' | 'recap'>();
  const next = ROUND_IDS[ROUND_IDS.indexOf(round) + 1];
  const titleOf = (id: Move): string =>
    isRound(id)
      ? t('steps.round', { round: ROUND_IDS.indexOf(id) + 1, name: t(`rounds.${id}.name`) })
      : t(`steps.${id}`);
  const button = (id: Move, look: 'plain' | 'primary', label = titleOf(id)) => (
    <Button look={look} onClick={() => setMove(id)}>
      {label}
    </Button>
  );
  const items: MenuItem[] = [
    { id: 'stage', label: t('steps.stage'), onSelect: () => showShops(false) },
    { kind: 'separator', id: 'rounds' },
    ...[...ROUND_IDS, 'end' as const].map((id) => ({ id, label: titleOf(id), onSelect: () => setMove(id) })),
  ];
  return (
    <footer className="shops-teacher__steps">
      {phase === 'prepare' && <Button onClick={() => setDialog('briefing')}>{t('briefing.title')}</Button>}
      {phase === 'result' && button('again', 'primary')}
      {phase === 'result' && (next ? button(next, 'plain', t('steps.next')) : button('end', 'plain'))}
      {phase === 'result' && <Button onClick={() => setDialog('recap')}>{t('recap.title')}</Button>}
      {phase === 'interrupted' && button(round, 'primary')}
      {phase === 'interrupted' && button('end', 'plain')}
      <span />
      <ClockButtons shops={shops} send={send} isSending={isSending} />
      {children}
      <Menu items={items} align="end">
        <Button>{t('steps.more')}</Button>
      </Menu>
      <LanguageButton />
      {dialog === 'briefing' && <Briefing shops={shops} onClose={() => setDialog(undefined)} />}
      {dialog === 'recap' && <Recap shops={shops} onClose={() => setDialog(undefined)} />}
      {move && (
        <Confirmation
          title={titleOf(move)}
          text={t(`steps.${isRound(move) ? 'round' : move}Text`)}
          action={t(move === 'end' ? 'steps.confirmEnd' : 'steps.confirmRound')}
          onConfirm={() => (isRound(move) ? send('start', { round: move }) : send(move))}
          onClose={() => setMove(undefined)}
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
          look={isPaused && phase !== 'result' && phase !== 'interrupted' ? 'primary' : 'plain'}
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
