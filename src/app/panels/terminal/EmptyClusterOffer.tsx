import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { emptyCluster, freshSession, minikubeCluster, type OutputRecord, shop } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { keep, kept, store } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { looksLikeTutorial, needsNoFiles, startsLocalCluster } from './tutorial-line.ts';

const KEY = 'kubeglass.empty-cluster-offer';
/** After this many commands, the user has evidently decided to stay. */
const SHOWN_FOR_COMMANDS = 4;

/** Offers an empty cluster, once per browser, to someone who starts typing a tutorial into the demo shop. */
export function EmptyClusterOffer({ records }: { readonly records: readonly OutputRecord[] }) {
  const { t } = useTexts('terminal');
  const [isOpen, setOpen] = useState(() => kept(KEY) === undefined);
  const isShop = useStore(store().playback, ({ topology }) => topology?.name === shop.topology.name);
  const lines = isOpen && isShop ? records.flatMap(({ kind, text }) => (kind === 'typed' ? text.trim() : [])) : [];
  const line = lines.slice(-SHOWN_FOR_COMMANDS).find(looksLikeTutorial);
  const isOwn = store().activity.current.kind === 'sandbox' && !store().session.isServed && !store().options.embedded;
  const isShown = isOwn && line !== undefined && line === lines.find(looksLikeTutorial);
  useEffect(() => void (isShown && keep(KEY, 'shown')), [isShown]);
  if (!isShown) return null;
  const start = (): void => {
    setOpen(false);
    store().start(freshSession('1', startsLocalCluster(line) ? minikubeCluster : emptyCluster));
    if (needsNoFiles(line)) store().offerLine(line);
  };
  return (
    <div className="terminal__hint" role="status">
      <span>
        {t('emptyCluster.question')} <span className="terminal__reason">{t('emptyCluster.reason')}</span>
      </span>
      <Button look="primary" onClick={start}>
        {t('emptyCluster.start')}
      </Button>
      <Button
        look="quiet"
        aria-label={t('emptyCluster.stay')}
        title={t('emptyCluster.stay')}
        onClick={() => setOpen(false)}
      >
        <Icon name="close" />
      </Button>
    </div>
  );
}
