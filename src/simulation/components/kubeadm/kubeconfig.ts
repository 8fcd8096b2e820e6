import { encodeBase64 } from '../../apimachinery/base64.ts';
import { toYaml } from '../../../yaml/index.ts';
import { certificate } from './certificates.ts';
import { type KubeadmContext, PKI, SECURE_PORT } from './context.ts';
import { type Validity, validityUs } from './validity.ts';

const users: Readonly<Record<string, (machine: string) => string>> = {
  admin: () => 'kubernetes-admin',
  'super-admin': () => 'kubernetes-super-admin',
  kubelet: (machine) => `system:node:${machine}`,
  'controller-manager': () => 'system:kube-controller-manager',
  scheduler: () => 'system:kube-scheduler',
};

/**
 * Builds a kubeconfig for one server and user. Source: kubernetes v1.32 cmd/kubeadm/app/util/kubeconfig/kubeconfig.go,
 * CreateBasic.
 */
export function kubeconfig(server: string, authority: string, user: string, credential: object): string {
  const context = `${user}@kubernetes`;
  return toYaml({
    apiVersion: 'v1',
    kind: 'Config',
    preferences: {},
    clusters: [{ name: 'kubernetes', cluster: { 'certificate-authority-data': encodeBase64(authority), server } }],
    contexts: [{ name: context, context: { cluster: 'kubernetes', user } }],
    'current-context': context,
    users: [{ name: user, user: credential }],
  });
}

/** These components always use their own machine's API server, even if there are others. */
const isLocal = (name: string): boolean => name === 'controller-manager' || name === 'scheduler';

/** `endpoint` is the cluster's address. `names` limits which kubeconfigs are written. */
export function writeKubeconfigs(
  context: KubeadmContext,
  validity: Validity,
  endpoint: string,
  names = Object.keys(users),
): void {
  const { files, out, self, address } = context;
  const authority = files.read(`${PKI}/ca.crt`)!;
  out('[kubeconfig] Using kubeconfig folder "/etc/kubernetes"\n');
  for (const name of names) {
    const userOf = users[name];
    const user = userOf(self.machine.name);
    const server = `https://${isLocal(name) ? `${address}:${SECURE_PORT}` : endpoint}`;
    const credential = {
      'client-certificate-data': encodeBase64(
        certificate(context, 'kubernetes', user, validityUs(context, name === 'kubelet' ? {} : validity)),
      ),
      'client-key-data': encodeBase64(`simulated key of ${user}`),
    };
    files.write(`/etc/kubernetes/${name}.conf`, kubeconfig(server, authority, user, credential));
    out(`[kubeconfig] Writing "${name}.conf" kubeconfig file\n`);
  }
}
