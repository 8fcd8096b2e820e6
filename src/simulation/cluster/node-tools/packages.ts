import { compareStrings } from '../../apimachinery/equality.ts';
import type { Machine, Process } from '../../engine/index.ts';
import { machineFiles } from '../../linux/index.ts';
import { readAll, type ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { fail, unsupported } from './units.ts';

const KUBERNETES = '1.32.13-1.1';

/** The packages that the kubeadm guide installs and those for NFS, which every machine already has. */
const installed: ReadonlyMap<string, string> = new Map([
  ...['kubeadm', 'kubectl', 'kubelet'].map((name) => [name, KUBERNETES] as const),
  ['apt-transport-https', '2.6.1'],
  ['ca-certificates', '20230311'],
  ['containerd', '1.7.27'],
  ['cri-tools', '1.32.0-1.1'],
  ['curl', '7.88.1-10'],
  ['gnupg', '2.2.40-1.1'],
  ['gpg', '2.2.40-1.1'],
  ['iptables', '1.8.9-2'],
  ['nfs-common', '1:2.6.2-4'],
  ['nfs-kernel-server', '1:2.6.2-4'],
]);

const CONFIGURATION_FILES =
  'etc/apt/keyrings/ etc/apt/sources.list.d/ etc/modules-load.d/ etc/sysctl.d/ etc/sysctl.conf etc/fstab';

/** Creates the files and directories that the kubeadm guide writes to, when a user first logs in. */
export function addConfigurationFiles(machine: Machine): void {
  if (machine.disk.has('held packages')) return;
  machine.disk.set('held packages', new Set());
  const files = machineFiles(machine);
  for (const path of CONFIGURATION_FILES.split(' ')) if (!files.has(path)) files.set(path, '');
}

/**
 * `apt-get update` and `apt-get install`.
 * Differs: machines have no package manager. `apt-get install` succeeds only for the packages of the kubeadm guide
 * and for NFS, which are already installed, and there is no other Kubernetes version to upgrade to.
 */
export function aptGet(call: ToolCall): number {
  const [verb, ...names] = optionsOf(call.words).rest;
  if (verb === 'update')
    return (call.out(`Kubeglass has no package lists to update. Kubernetes ${KUBERNETES} is already installed.\n`), 0);
  const instead = `These packages are already installed: ${[...installed.keys()].join(', ')}.`;
  if (verb !== 'install') return unsupported(call, 'a package manager', instead);
  for (const wanted of names) {
    const [name, version = '*'] = wanted.split('=');
    const own = installed.get(name);
    if (own === undefined) return unsupported(call, `installing ${name}`, instead);
    if (version.endsWith('*') ? !own.startsWith(version.slice(0, -1)) : version !== own)
      return unsupported(call, `${name} ${version}`, `The only version is ${own}.`);
    call.out(`${name} is already the newest version (${own}).\n`);
  }
  call.out('0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n');
  return 0;
}

/** `apt-mark hold`, `unhold` and `showhold`. */
export function aptMark(machine: Machine, call: ToolCall): number {
  const [verb, ...names] = optionsOf(call.words).rest;
  const held = machine.disk.get('held packages') as Set<string>;
  if (verb === 'showhold') return ([...held].sort(compareStrings).forEach((name) => call.out(`${name}\n`)), 0);
  if (verb !== 'hold' && verb !== 'unhold')
    return unsupported(call, 'this command', 'You can use hold, unhold and showhold.');
  if (names.length === 0) return fail(call, 'E: No packages found', 100);
  for (const name of names) {
    if (!installed.has(name)) return fail(call, `E: Unable to locate package ${name}`, 100);
    held[verb === 'hold' ? 'add' : 'delete'](name);
    call.out(verb === 'hold' ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
  }
  return 0;
}

/** `gpg --dearmor -o FILE` removes the armor lines. */
export function* gpg(call: ToolCall): Process<number> {
  const { options } = optionsOf(call.words, 'o', ['output']);
  const path = options.get('o') ?? options.get('output');
  if (!options.has('dearmor') || !path) return unsupported(call, 'this command', 'You can use gpg --dearmor -o FILE.');
  const key = /-----BEGIN PGP [A-Z ]+-----\n([^]*)-----END PGP/.exec(yield* readAll(call.input))?.[1];
  if (key === undefined) return fail(call, 'gpg: no valid OpenPGP data found.', 2);
  const problem = call.files.write(call.path(path), key.trimStart(), false);
  return problem === undefined ? 0 : fail(call, `gpg: can't create '${path}': ${problem}`, 2);
}

const CONTAINERD_CONFIG = `# Kubeglass doesn't read this file. Its containerd always uses the systemd cgroup driver.
version = 2

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
  SystemdCgroup = false
`;

export const containerd = (call: ToolCall): number =>
  call.words.slice(1).join(' ') === 'config default'
    ? (call.out(CONTAINERD_CONFIG), 0)
    : unsupported(call, 'this command', 'You can use containerd config default, systemctl and crictl.');

export const kubelet = (call: ToolCall): number =>
  call.words[1] === '--version'
    ? (call.out(`Kubernetes v${KUBERNETES.split('-')[0]}\n`), 0)
    : unsupported(call, 'running the kubelet by hand', 'Use systemctl start kubelet.');
