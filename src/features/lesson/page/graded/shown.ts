import { createStore } from 'zustand/vanilla';
import type { AttemptController } from './attempt-controller.ts';

/** The attempt that replaces the page, if any. */
export const shownRun = createStore<AttemptController | undefined>()(() => undefined);
