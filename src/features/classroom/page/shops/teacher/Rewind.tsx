import { useEffect, useState } from 'react';
import type { ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Button, Slider } from '../../../../../app/ui/index.ts';
import { elapsedSeconds } from '../status.ts';

const MOMENT_MS = 400;

interface RewindProps {
  readonly shops: ShopsView;
  /** The index of the failure's last moment. */
  readonly last: number;
  /** The moment that is shown, or undefined for the result. */
  readonly index: number | undefined;
  readonly onChange: (index: number | undefined) => void;
}

/** Shows and plays the recorded moments of the failure. */
export function Rewind({ shops, last, index, onChange }: RewindProps) {
  const { t } = useTexts('shops');
  const [wantsToPlay, setWantsToPlay] = useState(false);
  const isPlaying = wantsToPlay && index !== undefined;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => onChange(index + 1 < last ? index + 1 : undefined), MOMENT_MS);
    return () => clearTimeout(timer);
  }, [isPlaying, index, last, onChange]);
  const time = t('rewind.time', { seconds: elapsedSeconds(shops) });
  return (
    <div className="shops__time">
      <Button onClick={() => (setWantsToPlay(!isPlaying), onChange(index ?? 0))}>
        {t(isPlaying ? 'pause' : index === undefined ? 'rewind.replay' : 'rewind.play')}
      </Button>
      <Slider
        label={t('rewind.label')}
        min={0}
        max={last}
        value={index ?? last}
        valueText={time}
        onChange={(next) => (setWantsToPlay(false), onChange(next < last ? next : undefined))}
      />
      <output>{time}</output>
    </div>
  );
}
