import { lazy } from '../../ui/lazy.tsx';
import type { ComponentDescriptor } from './descriptor.ts';

export const kubeScheduler: ComponentDescriptor = {
  id: 'kube-scheduler',
  textKey: 'kube-scheduler',
  place: 'above',
  introduced: true,
  Inside: lazy(() => import('./inside/SchedulerInside.tsx').then((module) => module.SchedulerInside)),
};
