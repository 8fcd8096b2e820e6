import { useStore } from 'zustand';
import type { Slider as SliderField } from '../../logic/schema.ts';
import { rolloutCommand, sliderCommand, sliderMove, sliderValue } from '../../logic/slider.ts';
import { CommandLine } from '../../../../app/guide/document/CommandLine.tsx';
import { useSliderGesture } from '../../../../app/state/hooks/use-slider-gesture.ts';
import { store } from '../../../../app/state/index.ts';
import { Slider } from '../../../../app/ui/Slider.tsx';
import { viewOf } from '../player/cluster-view.ts';
import { Button } from '../../../../app/ui/index.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { READING_EFFECT_US } from '../../logic/pacing.ts';

interface FieldSliderProps {
  readonly slider: SliderField;
  readonly label: string;
  /** The most virtual time that races after each change. */
  readonly effectUs?: number;
  /** Moving it is the step's task. */
  readonly focus?: boolean;
  readonly showsCommand?: boolean;
}

/** A slider that shows a field of an object, and changes it with kubectl as it moves. */
export function FieldSlider(props: FieldSliderProps) {
  const { slider, label, effectUs = READING_EFFECT_US, focus = false, showsCommand } = props;
  const { t } = useTexts('lesson');
  const actual = useStore(store().playback, () => sliderValue(slider, viewOf(store())));
  const { dragged, move, hold } = useSliderGesture({
    effectUs,
    isQuiet: slider.afterEach !== undefined,
    commandOf: (chosen) => ({ command: sliderMove(slider, chosen), code: sliderCommand(slider, chosen) }),
  });
  const { min, max, step, unit = '' } = slider;
  const rollout = rolloutCommand(slider);
  const value = dragged ?? actual ?? min;
  return (
    <div className="guide__slider">
      <span aria-hidden="true">
        {label} <b>{`${value}${unit}`}</b>
      </span>
      <Slider
        {...{ label, value, min, max, focus }}
        step={step ?? 1}
        valueText={`${value}${unit}`}
        onChange={move}
        onHold={hold}
      />
      {showsCommand && <CommandLine line={sliderCommand(slider, value)} />}
      {rollout && (
        <Button title={rollout} onClick={() => void store().actAndNotify({ type: 'kubectl', line: rollout }, rollout)}>
          {t('rollOut')}
        </Button>
      )}
    </div>
  );
}
