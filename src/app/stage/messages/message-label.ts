import type { MessageRecord } from '../../../protocol/index.ts';
import type { Translate } from '../../i18n/index.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';

const WRITE = /^(create|update|patch|delete) (\w+)(?:\/(\w+))?/;
const WATCH = /^(ADDED|MODIFIED|DELETED) (\w+)/;
const RUNTIME_CALLS = [
  'RunPodSandbox',
  'PullImage',
  'CreateContainer',
  'StartContainer',
  'StopContainer',
  'StopPodSandbox',
] as const;
const BACKGROUND = /^(leases|events|endpoints)\/|\/kube-system\//;

/** How much a message deserves the one label that the stage shows. 0 means not at all. */
export function importanceOf({ kind, method, about, to, fate }: MessageRecord): number {
  if (fate === 'held' || BACKGROUND.test(about)) return 0;
  if (kind === 'request') return WRITE.test(method) ? 4 : method === 'etcd Txn' ? 2 : 0;
  if (kind === 'cri') return RUNTIME_CALLS.some((call) => call === method) ? 3 : 0;
  if (kind !== 'watch' || !WATCH.test(method)) return 0;
  return method === 'ADDED pods' && to.endsWith('/kubelet') ? 3 : 1;
}

/** Says what a message asks for or reports. One without a phrase of its own is shown by its method. */
export function labelOf({ method, about, to }: MessageRecord, t: Translate<'mechanism'>): string {
  const name = shortPodName(about.slice(about.lastIndexOf('/') + 1));
  const call = RUNTIME_CALLS.find((known) => known === method);
  if (call) return t(`message.${call}`);
  if (method === 'etcd Txn') return t('message.store', { name });
  if (method === 'create pods/binding') return t('message.bind', { name });
  if (method === 'ADDED pods' && to.endsWith('/kubelet')) return t('message.assigned', { name });
  if (method.startsWith('MODIFIED endpointslices') && to.endsWith('/kube-proxy')) return t('message.endpoints');
  const [, verb, resource = '', subresource] = WRITE.exec(method) ?? WATCH.exec(method) ?? [];
  if (verb === undefined) return method;
  const object = name === '' ? resource : `${resource}/${name}`;
  if (subresource === 'status') return t('message.status', { name });
  return t(`message.${verb as 'create' | 'update' | 'patch' | 'delete' | 'ADDED' | 'MODIFIED' | 'DELETED'}`, {
    object,
  });
}
