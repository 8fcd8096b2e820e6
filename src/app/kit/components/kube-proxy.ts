import type { ComponentDescriptor } from './descriptor.ts';
import { lazy } from '../../ui/lazy.tsx';

export const kubeProxy: ComponentDescriptor = {
  id: 'kube-proxy',
  textKey: 'kube-proxy',
  place: 'node',
  introduced: true,
  Inside: lazy(() => import('./inside/ProxyInside.tsx').then((module) => module.ProxyInside)),
};
