import { useEffect, useRef } from 'react';
import { SECOND_US } from '../../../protocol/time.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUs } from '../../state/index.ts';

/** The time until Kubernetes acts next, on a bar that fills. It updates the DOM directly, because it can change in every frame. */
export function Countdown({ fromUs, untilUs }: { readonly fromUs: number; readonly untilUs: number }) {
  const { t } = useTexts('stage');
  const { playback } = useAppStore();
  const ring = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const totalSeconds = Math.max(1, Math.round((untilUs - fromUs) / SECOND_US));
    let drawn = -1;
    const draw = (): void => {
      const element = ring.current;
      const left = Math.max(0, Math.ceil((untilUs - viewUs(playback.getState())) / SECOND_US));
      if (!element || left === drawn) return;
      drawn = left;
      element.style.setProperty('--gone', `${100 * Math.min(1, 1 - left / totalSeconds)}%`);
      element.dataset['text'] = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`;
      element.setAttribute('aria-valuenow', String(totalSeconds - left));
      element.setAttribute('aria-valuetext', t('failure.left', { seconds: left }));
    };
    ring.current?.setAttribute('aria-valuemax', String(totalSeconds));
    draw();
    return playback.subscribe(draw);
  }, [playback, fromUs, untilUs, t]);
  return (
    <div
      ref={ring}
      className="countdown"
      title={t('failure.untilNext')}
      role="progressbar"
      aria-label={t('failure.untilNext')}
      aria-valuemin={0}
    />
  );
}
