import { createStore } from 'zustand';

/** The name of the last pod that the user tried to move to another node, so that the guide can say why it didn't. */
export const droppedPod = createStore<string>()(() => '');
