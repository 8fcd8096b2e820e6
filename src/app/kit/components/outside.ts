import type { ComponentDescriptor } from './descriptor.ts';
import { lazy } from '../../ui/lazy.tsx';

export const registry: ComponentDescriptor = {
  id: 'registry',
  textKey: 'registry',
  place: 'outside',
  unbreakable: true,
};

export const storage: ComponentDescriptor = {
  id: 'storage',
  textKey: 'storage',
  place: 'own',
  unbreakable: true,
  Inside: lazy(() => import('./inside/StorageInside.tsx').then((module) => module.StorageInside)),
};

export const traffic: ComponentDescriptor = {
  id: 'traffic',
  textKey: 'traffic',
  place: 'own',
  unbreakable: true,
  Inside: lazy(() => import('./inside/TrafficInside.tsx').then((module) => module.TrafficInside)),
};

export const loadBalancer: ComponentDescriptor = {
  id: 'load-balancer',
  textKey: 'load-balancer',
  place: 'own',
  unbreakable: true,
};
