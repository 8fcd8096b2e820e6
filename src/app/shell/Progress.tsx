import { useStore } from 'zustand';
import type { SimulationCommand } from '../../protocol/index.ts';
import { ProgressBar } from '../guide/status/ProgressBar.tsx';
import { useTexts } from '../i18n/index.ts';
import { actionLabel } from '../kit/faults/index.ts';
import { pageState, store, wordsOf } from '../state/index.ts';
import { startShop } from '../state/activities/start-shop.ts';
import { Button } from '../ui/Button.tsx';

const labelOf = (command: SimulationCommand): string =>
  command.type === 'fault' ? actionLabel({ fault: command.fault, target: String(command.target) }) : wordsOf(command);

/** Tells of a long operation over the stage. While a cluster loads, a visible guide has the bar and the way out. */
export function Progress() {
  const [{ t }, { t: tNotices }] = [useTexts('shell'), useTexts('notices')];
  const progress = useStore(store().playback, ({ progress }) => progress?.what);
  const loading = useStore(store().playback, (state) => state.loading);
  const isGuideShown = useStore(pageState, (state) => state.isGuideShown);
  const waiting = useStore(store().queue.entries, (entries) =>
    entries.flatMap(({ command }) => (command ? labelOf(command) : [])).join(', '),
  );
  if (!progress && !loading) return null;
  const label = loading ? t(`loading.${loading}`) : t(progress === 'start' ? 'preparing' : 'replaying');
  const isInGuide = isGuideShown && loading !== null;
  return (
    <div className="card card--floating progress">
      <span>{label}</span>
      {!isInGuide && loading !== 'unread' && <ProgressBar label={label} />}
      {loading === 'unread' && <Button onClick={store().playback.getState().readAgain}>{tNotices('tryAgain')}</Button>}
      {!loading && <Button onClick={() => store().session.cancel()}>{t('cancel')}</Button>}
      {(loading === 'unread' || (!isInGuide && loading === 'restoring')) && (
        <Button onClick={() => startShop(store())}>{t('loading.startFresh')}</Button>
      )}
      {waiting && <small role="status">{t('waiting', { actions: waiting })}</small>}
    </div>
  );
}
