import type { Leniency } from '../../contracts/leniency.ts';
import { flannelManifest } from './manifest.ts';

/** Makes the network plugin's container enforce NetworkPolicies too. */
export const POLICY_VARIABLE = 'CALICO_POLICY';

const POLICY_RULES = `- apiGroups: ["", networking.k8s.io]
  resources: [pods, namespaces, networkpolicies]
  verbs: [list, watch]
`;

export const namespaceManifest = (name: string): string =>
  `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${name}\n  labels:\n    pod-security.kubernetes.io/enforce: privileged\n`;

/**
 * The built-in network plugin under the names that Calico's guides look for. It accepts any pod network range.
 * Differs: Calico's manifests install a DaemonSet named calico-node that runs flannel and enforces NetworkPolicies,
 * like Canal. The cluster needs `--pod-network-cidr`, and gets none of Calico's own resources.
 */
export const calicoManifest = (namespace: string, { installsCalicoAsFlannel }: Leniency): string =>
  (installsCalicoAsFlannel ? flannelManifest : withPolicies(flannelManifest))
    .slice(flannelManifest.indexOf('---\n') + '---\n'.length)
    .replaceAll('namespace: kube-flannel', `namespace: ${namespace}`)
    .replaceAll('name: kube-flannel-cfg', 'name: calico-config')
    .replace(/name: (kube-flannel-ds|kube-flannel|flannel)$/gim, (name) => `${name.slice(0, 4)}: calico-node`)
    .replaceAll('app: flannel', 'k8s-app: calico-node')
    .replace(/# The addresses of all pods.*/, '# Any range that was given to kubeadm init --pod-network-cidr.')
    .replace('10.244.0.0/16', '0.0.0.0/0');

const withPolicies = (manifest: string): string =>
  manifest
    .replace('rules:\n', `$&${POLICY_RULES}`)
    .replace(/( +)env:\n/, `$&$1- {name: ${POLICY_VARIABLE}, value: "true"}\n`);
