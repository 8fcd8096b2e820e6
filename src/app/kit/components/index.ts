import { messagesOf, type Language } from '../../i18n/index.ts';
import { cloudControllerManager } from './cloud-controller-manager.tsx';
import { cloud } from './cloud.tsx';
import { clusterAutoscaler } from './cluster-autoscaler.tsx';
import { etcd } from './etcd.tsx';
import { kubeApiserver } from './kube-apiserver.ts';
import { kubeControllerManager } from './kube-controller-manager.tsx';
import { kubeProxy } from './kube-proxy.ts';
import { kubeScheduler } from './kube-scheduler.tsx';
import { kubectl } from './kubectl.tsx';
import { kubelet } from './kubelet.ts';
import { loadBalancer, registry, storage, traffic } from './outside.ts';
import type { ComponentDescriptor, ComponentText } from './descriptor.ts';
import { containerd, crio, dockerd } from './runtime.ts';

export type { InsideProps, NowProps, ComponentDescriptor } from './descriptor.ts';

/** All components, in their order on the stage: left to right, then top to bottom. */
export const components: readonly ComponentDescriptor[] = [
  kubeScheduler,
  kubeControllerManager,
  cloudControllerManager,
  clusterAutoscaler,
  etcd,
  kubectl,
  kubeApiserver,
  loadBalancer,
  kubelet,
  kubeProxy,
  containerd,
  crio,
  dockerd,
  registry,
  storage,
  cloud,
  traffic,
];

/** The descriptor of a component, or undefined if the stage doesn't show it. */
export const componentOf = (component: string, parts = components): ComponentDescriptor | undefined =>
  parts.find(({ id }) => id === component);

/** The components to draw at `place` for a machine, given the IDs of the processes that run on it. */
export const componentsAt = (
  place: ComponentDescriptor['place'],
  machine: string,
  processes: readonly string[],
  parts = components,
): readonly ComponentDescriptor[] =>
  parts.filter((part) => part.place === place && (part.always || processes.includes(`${machine}/${part.id}`)));

/** A component's title and role. */
export const wordsOf = ({ id, textKey }: ComponentDescriptor, language: Language): ComponentText =>
  messagesOf('components', language)?.[textKey] ?? { role: id };
