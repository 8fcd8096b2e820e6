import { useStore } from 'zustand';
import { SECOND_US } from '../../../protocol/time.ts';
import { clockText, formatSpan, useLanguage, useTexts } from '../../i18n/index.ts';
import { store, type GhostLane } from '../../state/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import { branchName } from '../../kit/names/branch-name.ts';
import './moments.css';

interface FuturesProps {
  readonly onClose: () => void;
}

/** Explains the other futures and lists them. */
export function Futures({ onClose }: FuturesProps) {
  const { t } = useTexts('timeline');
  const { t: tFutures } = useTexts('futures');
  const isEmpty = useStore(store().playback, ({ ghosts }) => ghosts.length === 0);
  return (
    <Dialog open onClose={onClose} title={t('otherFutures')} text={tFutures(isEmpty ? 'none' : 'about')}>
      <FutureList onClose={onClose} />
      <div className="dialog__buttons moments__buttons">
        <Button onClick={onClose}>{t('close')}</Button>
      </div>
    </Dialog>
  );
}

/** The other futures, newest first. */
export function FutureList({ onClose }: FuturesProps) {
  const ghosts = useStore(store().playback, (state) => state.ghosts);
  return (
    <ul className="moments__list">
      {ghosts.toReversed().map((ghost) => (
        <Future key={ghost.id} ghost={ghost} onClose={onClose} />
      ))}
    </ul>
  );
}

function Future({ ghost: { id, fromUs, toUs, commands }, onClose }: FuturesProps & { readonly ghost: GhostLane }) {
  const { t } = useTexts('timeline');
  const { t: tFutures } = useTexts('futures');
  const { playback, branches, session } = store();
  const seconds = Math.max(1, Math.round((toUs - fromUs) / SECOND_US));
  const compare = (): void => {
    if (!store().concealment.refuses('view')) playback.setState({ comparedId: id });
    onClose();
  };
  const go = (): void => (void branches.returnTo(id), onClose());
  return (
    <li className="moments__ghost">
      <span className="moments__what">
        <b>{branchName(commands, session.file.commands, useLanguage())}</b>
        <span>{tFutures('span', { time: clockText(fromUs + 1), span: formatSpan(seconds * SECOND_US) })}</span>
      </span>
      <Button onClick={compare}>{t('compare')}</Button>
      <Button onClick={go}>{t('returnTo')}</Button>
      <IconButton label={t('forget')} onClick={() => branches.forget(id)}>
        <Icon name="trash" />
      </IconButton>
    </li>
  );
}
