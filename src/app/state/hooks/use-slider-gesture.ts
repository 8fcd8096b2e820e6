import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { store } from '../index.ts';
import { SliderGesture, type SliderAction } from '../commands/slider-gesture.ts';

/** For a slider that changes the cluster as it moves. `dragged` is undefined between gestures. */
export function useSliderGesture(action: SliderAction) {
  const [gesture] = useState(() => new SliderGesture(store()));
  // A slider that is removed while it's held gets no more pointer events.
  useEffect(() => () => gesture.hold(false), [gesture]);
  return { dragged: useStore(gesture.value), move: (value: number) => gesture.move(value, action), hold: gesture.hold };
}
