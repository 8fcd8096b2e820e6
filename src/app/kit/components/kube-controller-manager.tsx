import { lazy } from '../../ui/lazy.tsx';
import type { ComponentDescriptor } from './descriptor.ts';

export const kubeControllerManager: ComponentDescriptor = {
  id: 'kube-controller-manager',
  textKey: 'kube-controller-manager',
  place: 'above',
  introduced: true,
  Inside: lazy(() => import('./inside/ControllersInside.tsx').then((module) => module.ControllersInside)),
};
