import type { HostRecord } from '../../../protocol/index.ts';
import type { Machine } from '../../engine/index.ts';
import { MANIFEST_DIRECTORY, peekDirectory, peekFile } from '../../linux/index.ts';

type Setting = HostRecord['brokenSetting'];

function missingClientCa(machine: Machine, exitMessage: string): Setting {
  const file = '/var/lib/kubelet/config.yaml';
  const [, value, place = '', wanted = ''] = /client CA file ((\S*)\/(\S+)): .*no such file/.exec(exitMessage) ?? [];
  if (!value || !peekFile(machine, file)?.includes(value) || peekFile(machine, value) !== undefined) return undefined;
  const found = peekDirectory(machine, place)
    .filter((name) => name.endsWith('ca.crt'))
    .sort((a, b) => a.length - b.length);
  return { component: 'kubelet', file, name: 'clientCAFile', value, place, wanted, found };
}

const portsOf = (urls: string): string[] => [...new Set(urls.match(/:\d+(?=,|$)/g))];

function wrongEtcdPort(machine: Machine): Setting {
  const file = `${MANIFEST_DIRECTORY}/kube-apiserver.yaml`;
  const value = /^ *- --etcd-servers=(\S+)/m.exec(peekFile(machine, file) ?? '')?.[1];
  if (!value) return undefined;
  const etcd = peekFile(machine, `${MANIFEST_DIRECTORY}/etcd.yaml`) ?? '';
  const [ports, found] = [portsOf(value), portsOf(/^ *- --listen-client-urls=(\S+)/m.exec(etcd)?.[1] ?? '')];
  if (!ports[0] || found.length === 0 || ports.some((port) => found.includes(port))) return undefined;
  return { component: 'kube-apiserver', file, name: '--etcd-servers', value, place: 'etcd', wanted: ports[0], found };
}

/** Reads a machine's files without changing them. `exitMessage` is the last line of a kubelet that has exited. */
export const brokenSettingOf = (machine: Machine, exitMessage = ''): Setting =>
  missingClientCa(machine, exitMessage) ?? wrongEtcdPort(machine);
