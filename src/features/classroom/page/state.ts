import { createStore } from 'zustand/vanilla';

interface ClassroomState {
  /** Whether the server runs a class. */
  readonly hasClass: boolean;
  /** Whether the guide shows the slide that someone else is presenting through the server. */
  readonly followsSlide: boolean;
  /** Whether the stage shows the live shared cluster beside that slide: not at all, until the next slide, or always. */
  readonly showsShared: 'no' | 'for-now' | 'always';
  /** Whether the page is in the shared cluster during "Keep your shop alive". */
  readonly hasShops: boolean;
  /** False while the user has left that activity's page for the stage. */
  readonly wantsShops: boolean;
}

export const classroomState = createStore<ClassroomState>()(() => ({
  hasClass: false,
  followsSlide: false,
  showsShared: 'no',
  hasShops: false,
  wantsShops: true,
}));

/** Shows the shared cluster until the next slide, because the user is about to act in it. */
export function showSharedForNow(): void {
  if (classroomState.getState().showsShared === 'no') classroomState.setState({ showsShared: 'for-now' });
}
