import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useOpenSources } from '../../../app/feature-api/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { PresentButton } from './parts.tsx';
import { followClass, openDeckPart, partAfter } from './place.ts';

/** In the presenter's bar: the way on from a part's last slide, or the lecture if there is nothing else to present. */
export function NextPart() {
  const { t } = useTexts('runningOrder');
  const count = useStore(store().playback, (state) => state.ownBookmarks.length);
  const isLast = useStore(store().deck.state, ({ at }) => at === count - 1);
  const isTaught = useOpenSources().some(({ role }) => role === 'lesson' || role === 'story');
  const part = openDeckPart();
  useEffect(followClass, []);
  if (count === 0 && !isTaught) return <PresentButton part="lecture" look="plain" />;
  if (!part || !isLast) return null;
  return (
    <Button look="primary" onClick={() => navigate({ presenting: false })}>
      {t('next', { part: t(`parts.${partAfter(part)}`) })}
    </Button>
  );
}
