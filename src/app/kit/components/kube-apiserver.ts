import type { ComponentDescriptor } from './descriptor.ts';

export const kubeApiserver: ComponentDescriptor = {
  id: 'kube-apiserver',
  textKey: 'kube-apiserver',
  place: 'door',
  introduced: true,
};
