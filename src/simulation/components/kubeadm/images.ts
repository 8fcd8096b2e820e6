import { type CriError, isCriError } from '../../contracts/cri.ts';
import { isNetworkFailure, type Process } from '../../engine/index.ts';
import { type KubeadmContext, KubeadmError, VERSION } from './context.ts';

const ETCD_VERSION = '3.5.16-0';
const DNS_VERSION = 'v1.11.3';

/** Returns the image of a Kubernetes component. */
export const imageOf = (name: string): string => `registry.k8s.io/${name}:${name === 'etcd' ? ETCD_VERSION : VERSION}`;

/** Source: kubernetes v1.32 cmd/kubeadm/app/images/images.go, GetControlPlaneImages. */
export const images: readonly string[] = [
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(imageOf),
  `registry.k8s.io/coredns/coredns:${DNS_VERSION}`,
  'registry.k8s.io/pause:3.10',
  imageOf('etcd'),
];

/** Calls the machine's container runtime. */
export function* askRuntime<T>({ self, runtime }: KubeadmContext, method: string, body: object = {}): Process<T> {
  const reply = yield* self.engine.network.call<T | CriError>(
    self,
    runtime(),
    'cri',
    method,
    { method, ...body },
    { kind: 'cri', about: '', timeoutUs: 600_000_000 },
  );
  if (isNetworkFailure(reply))
    throw new KubeadmError(`container runtime is not running: output: ${reply.reason}, error: exit status 1`);
  if (isCriError(reply)) throw new KubeadmError(reply.error);
  return reply;
}

/** Pulls the missing images, calling `each` once an image is present. */
export function* pullImages(context: KubeadmContext, each: (image: string) => void = () => {}): Process<void> {
  for (const image of images) {
    if ((yield* askRuntime<object | null>(context, 'ImageStatus', { image })) === null)
      yield* askRuntime(context, 'PullImage', { image });
    each(image);
  }
}
