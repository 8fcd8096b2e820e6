import { flannelManifest } from './manifest.ts';

export const namespaceManifest = (name: string): string =>
  `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${name}\n  labels:\n    pod-security.kubernetes.io/enforce: privileged\n`;

/**
 * The built-in network plugin under the names that Calico's guides look for. It accepts any pod network range.
 * Differs: Calico's manifests install a DaemonSet named calico-node that runs flannel, so the cluster needs
 * `--pod-network-cidr`. It adds no Calico resources, and only the cluster's `networkPlugin` setting decides whether
 * NetworkPolicies are enforced.
 */
export const calicoManifest = (namespace: string): string =>
  flannelManifest
    .slice(flannelManifest.indexOf('---\n') + '---\n'.length)
    .replaceAll('namespace: kube-flannel', `namespace: ${namespace}`)
    .replaceAll('name: kube-flannel-cfg', 'name: calico-config')
    .replace(/name: (kube-flannel-ds|kube-flannel|flannel)$/gim, (name) => `${name.slice(0, 4)}: calico-node`)
    .replaceAll('app: flannel', 'k8s-app: calico-node')
    .replace(/# The addresses of all pods.*/, '# Any range that was given to kubeadm init --pod-network-cidr.')
    .replace('10.244.0.0/16', '0.0.0.0/0');
