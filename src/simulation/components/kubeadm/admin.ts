import { Client } from '../../client-go/index.ts';
import { type KubeadmContext, KubeadmError, VERSION } from './context.ts';
import { textAt } from './text-at.ts';

export const ADMIN = '/etc/kubernetes/admin.conf';

export const userAgent = `kubeadm/${VERSION}`;

/** Creates a client from the admin kubeconfig, which exists only on control plane machines. */
export function adminClient(context: KubeadmContext): Client {
  const config = context.files.read(ADMIN);
  if (config === undefined)
    throw new KubeadmError(`failed to load admin kubeconfig: open ${ADMIN}: no such file or directory`);
  const server = textAt(config, 'clusters', 0, 'cluster', 'server') ?? '';
  return new Client(context.self, context.connect(server), {
    user: 'kubernetes-admin',
    userAgent,
    qps: 50,
    burst: 100,
  });
}
