import type { ComponentDescriptor } from './descriptor.ts';
import { lazy } from '../../ui/lazy.tsx';

export const kubelet: ComponentDescriptor = {
  id: 'kubelet',
  textKey: 'kubelet',
  place: 'node',
  introduced: true,
  Inside: lazy(() => import('./inside/KubeletInside.tsx').then((module) => module.KubeletInside)),
};
