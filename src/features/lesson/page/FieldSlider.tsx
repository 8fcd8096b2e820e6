import { useState } from 'react';
import { useStore } from 'zustand';
import type { Slider as SliderField } from '../logic/schema.ts';
import { sliderCommand, sliderValue } from '../logic/slider.ts';
import { store } from '../../../app/state/index.ts';
import { Slider } from '../../../app/ui/Slider.tsx';
import { viewOf } from './cluster-view.ts';

/** A slider that shows a field of an object, and changes it with kubectl when it is released. */
export function FieldSlider({ slider, label }: { readonly slider: SliderField; readonly label: string }) {
  const actual = useStore(store().playback, () => sliderValue(slider, viewOf(store())));
  const [dragged, setDragged] = useState<number>();
  const { min, max, step, unit = '' } = slider;
  const value = dragged ?? actual ?? min;
  const commit = async (chosen: number): Promise<void> => {
    const line = sliderCommand(slider, chosen);
    await store().actAndNotify({ type: 'kubectl', line }, line);
    setDragged((current) => (current === chosen ? undefined : current));
  };
  return (
    <div className="guide__slider">
      <span aria-hidden="true">
        {label} <b>{`${value}${unit}`}</b>
      </span>
      <Slider
        {...{ label, value, min, max }}
        step={step ?? 1}
        valueText={`${value}${unit}`}
        onChange={setDragged}
        onCommit={(chosen) => void commit(chosen)}
      />
    </div>
  );
}
