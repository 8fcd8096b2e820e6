import type { CertificateSigningRequest } from 'kubernetes-types/certificates/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { certificateSigningRequests } from '../../../client-go/resources.ts';
import type { ControllerContext } from '../context.ts';
import { controllersModule } from '../lazy.ts';

export type Csr = Typed<CertificateSigningRequest>;

export const KUBELET_CLIENT = 'kubernetes.io/kube-apiserver-client-kubelet';
export const KUBELET_SERVING = 'kubernetes.io/kubelet-serving';

export const conditionOf = (csr: Csr, type: string) =>
  csr.status?.conditions?.find((condition) => condition.type === type);

/** Starts a controller that syncs every request that's written. */
export function followRequests(context: ControllerContext, name: string, sync: 'approveRequest' | 'signRequest'): void {
  const requests = context.informer(certificateSigningRequests);
  const queue = context.queue(name);
  requests.addHandler({ onWrite: (csr) => queue.add(csr.metadata.name!) });
  context.work(queue, 5, function* (key) {
    const csr = requests.get('', key);
    return csr && (yield* (yield* controllersModule.load())[sync](context, csr));
  });
}
