import { lazy } from '../../ui/lazy.tsx';
import type { ComponentDescriptor } from './descriptor.ts';

/** The Cluster view draws it as a layer, instead of a card. */
export const cloud: ComponentDescriptor = {
  id: 'cloud',
  textKey: 'cloud',
  place: 'outside',
  unbreakable: false,
  Inside: lazy(() => import('./inside/CloudInside.tsx').then((module) => module.CloudInside)),
};
