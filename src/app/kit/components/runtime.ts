import type { ComponentDescriptor } from './descriptor.ts';
import { lazy } from '../../ui/lazy.tsx';

/** The descriptor of a container runtime. */
const runtime = (id: string): ComponentDescriptor => ({
  id,
  place: 'node',
  textKey: 'runtime',
  Inside: lazy(() => import('./inside/RuntimeInside.tsx').then((module) => module.RuntimeInside)),
});

export const containerd = runtime('containerd');
export const crio = runtime('crio');
export const dockerd = runtime('dockerd');
