import { KUBELET_UNIT } from '../../components/kubelet/options.ts';
import type { Machine } from '../../engine/index.ts';
import { machineFiles } from '../../linux/index.ts';

export const KUBELET_BINARY = '/usr/bin/kubelet';
/** The address in the kubelet's kubeconfig in clusters that kubeadm didn't create. */
export const PRESET_SERVER = 'https://control-plane:6443';
const DROP_IN = /^(usr\/lib|etc)\/systemd\/system\/kubelet\.service\.d\/[^/]+\.conf$/;

const kubeadmDropIn = `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
# kubeadm init and kubeadm join write KUBELET_KUBEADM_ARGS to this file.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# Put your own flags in KUBELET_EXTRA_ARGS in this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=${KUBELET_BINARY} $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

/** Writes the files of the kubeadm and kubelet packages, once. */
export function installUnit(machine: Machine): void {
  if (machine.disk.has(KUBELET_UNIT)) return;
  machine.disk.set(KUBELET_UNIT, true);
  const files = machineFiles(machine);
  files.set('usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf', kubeadmDropIn);
  files.set('etc/default/kubelet', 'KUBELET_EXTRA_ARGS=\n');
}

const unquoted = (text: string): string => text.trim().replace(/^(["'])(.*)\1$/, '$2');

const assignments = (lines: readonly string[]): (readonly [string, string])[] =>
  lines.flatMap((line) => {
    const [, name, value] = /^\s*(\w+)=(.*)$/.exec(line) ?? [];
    return name ? [[name, unquoted(value)] as const] : [];
  });

/**
 * The command line that systemd starts the kubelet with, from the unit's drop-ins in the order of their names.
 * Differs: changes to the kubelet's systemd drop-ins apply at its next start, even without `systemctl daemon-reload`.
 */
export function kubeletCommand(machine: Machine): readonly string[] {
  const files = machineFiles(machine);
  // A file in /etc overrides the one with the same name in /usr/lib.
  const paths = [...files.keys()].filter((path) => DROP_IN.test(path)).sort((a, b) => (a < b ? 1 : -1));
  const byName = new Map(paths.map((path) => [path.slice(path.lastIndexOf('/')), files.get(path)!]));
  const settings = [...byName]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, text]) => assignments(text.split('\n')));
  const all = (key: string): string[] => settings.filter(([name]) => name === key).map(([, value]) => value);
  const variables = new Map([
    ...assignments(all('Environment')),
    ...all('EnvironmentFile').flatMap((path) => assignments((files.get(path.replace(/^-?\//, '')) ?? '').split('\n'))),
  ]);
  const line = all('ExecStart').at(-1) || KUBELET_BINARY;
  const expanded = line.replaceAll(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '');
  return expanded.replaceAll(/["']/g, '').split(/\s+/).filter(Boolean);
}
