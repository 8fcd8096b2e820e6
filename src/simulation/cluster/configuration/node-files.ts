import { encodeBase64 } from '../../apimachinery/base64.ts';
import { kubeletConfiguration, withOverrides } from '../../components/kubeadm/cluster-objects.ts';
import { kubeconfig } from '../../components/kubeadm/kubeconfig.ts';
import { KUBELET_UNIT } from '../../components/kubelet/options.ts';
import type { Engine, Machine } from '../../engine/index.ts';
import { machineFiles } from '../../linux/index.ts';
import { installUnit, PRESET_SERVER } from './kubelet-unit.ts';

const authority = `-----BEGIN CERTIFICATE-----\n${encodeBase64('simulated certificate\nsubject: CN=kubernetes\n')}\n-----END CERTIFICATE-----\n`;

/**
 * Gives a node that kubeadm didn't set up the files that its kubelet would have. They describe the running kubelet,
 * which reads them from its next start on. Most nodes are never logged in to, so this waits for the first `ssh`.
 */
export function writeKubeletFiles(machine: Machine, { leniency }: Engine): void {
  if (machine.disk.has(KUBELET_UNIT) || !machine.actors.some(({ component }) => component === 'kubelet')) return;
  installUnit(machine);
  const files = machineFiles(machine);
  const user = `system:node:${machine.name}`;
  const credential = { 'client-key-data': encodeBase64(`simulated key of ${user}`) };
  // An empty endpoint means the default socket.
  const endpoint = leniency.ignoresRecoverySettings ? undefined : { containerRuntimeEndpoint: '' };
  files.set('var/lib/kubelet/config.yaml', withOverrides(kubeletConfiguration, endpoint));
  files.set('etc/kubernetes/kubelet.conf', kubeconfig(PRESET_SERVER, authority, user, credential));
  files.set('etc/kubernetes/pki/ca.crt', authority);
}
