import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useOpenSources } from '../../../app/feature-api/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { PresentButton } from './parts.tsx';
import { followClass, openDeckPart, partAfter, place } from './place.ts';

/** In the presenter's bar: the way on from a part's last slide, and the way to the teacher's place in the lecture. */
export function NextPart() {
  const { t } = useTexts('runningOrder');
  const count = useStore(store().playback, (state) => state.ownBookmarks.length);
  const at = useStore(store().deck.state, (state) => state.at);
  const hasStopped = useStore(place, ({ slides }) => slides.lecture !== undefined);
  const isTaught = useOpenSources().some(({ role }) => role === 'lesson' || role === 'story');
  const part = openDeckPart();
  useEffect(followClass, []);
  const isLateJoin = part === 'lecture' && at === 0 && hasStopped;
  if (isLateJoin || (count === 0 && !isTaught))
    return <PresentButton part="lecture" look={isLateJoin ? 'primary' : 'plain'} />;
  if (!part || at < count - 1) return null;
  return (
    <Button look="primary" onClick={() => navigate({ presenting: false })}>
      {t('next', { part: t(`parts.${partAfter(part)}`) })}
    </Button>
  );
}
