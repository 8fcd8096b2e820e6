import { createStore } from 'zustand/vanilla';

interface ClassroomState {
  /** Whether the server runs a class. */
  readonly hasClass: boolean;
  /** Whether the guide shows the slide that someone else is presenting through the server. */
  readonly followsSlide: boolean;
}

export const classroomState = createStore<ClassroomState>()(() => ({ hasClass: false, followsSlide: false }));
