import type { StepSpec } from './story-steps.ts';

/** How a pod is created, in nine steps. */
export const podCreation: readonly StepSpec[] = [
  { id: 'asked', is: { method: 'create pods', to: 'kube-apiserver' }, details: 'request' },
  { id: 'stored', is: { method: 'etcd Txn', to: 'etcd' }, because: 'asked', details: 'object' },
  { id: 'seen', is: { method: 'ADDED pods', to: 'kube-scheduler' }, details: 'request' },
  { id: 'chosen', is: { method: 'create pods/binding', from: 'kube-scheduler' }, details: 'scores' },
  { id: 'bound', is: { method: 'etcd Txn', to: 'etcd' }, because: 'chosen', details: 'object' },
  { id: 'told', is: { method: 'ADDED pods', to: 'kubelet' }, details: 'request' },
  { id: 'started', is: { method: 'StartContainer', from: 'kubelet' }, lastBefore: 'kubelet.ready', details: 'request' },
  {
    id: 'reported',
    is: { method: 'patch pods/status', from: 'kubelet' },
    needs: 'started',
    after: 'kubelet.ready',
    details: 'request',
  },
  { id: 'kept', is: { method: 'etcd Txn', to: 'etcd' }, because: 'reported', details: 'object' },
];
