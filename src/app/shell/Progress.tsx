import { useStore } from 'zustand';
import { ProgressBar } from '../guide/status/ProgressBar.tsx';
import { useTexts } from '../i18n/index.ts';
import { pageState, store } from '../state/index.ts';
import { startShop } from '../state/activities/start-shop.ts';
import { Button } from '../ui/Button.tsx';

/** Tells of a long operation over the stage. While a cluster loads, a visible guide has the bar and the way out. */
export function Progress() {
  const { t } = useTexts('shell');
  const progress = useStore(store().playback, ({ progress }) => progress?.what);
  const loading = useStore(store().playback, (state) => state.loading);
  const isGuideShown = useStore(pageState, (state) => state.isGuideShown);
  if (!progress && !loading) return null;
  const label = loading ? t(`loading.${loading}`) : t(progress === 'start' ? 'preparing' : 'replaying');
  const isInGuide = isGuideShown && loading !== null;
  return (
    <div className="card card--floating progress">
      <span>{label}</span>
      {!isInGuide && <ProgressBar label={label} />}
      {!loading && <Button onClick={() => store().branches.cancel()}>{t('cancel')}</Button>}
      {!isInGuide && loading === 'restoring' && (
        <Button onClick={() => startShop(store())}>{t('loading.startFresh')}</Button>
      )}
    </div>
  );
}
