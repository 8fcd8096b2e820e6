import type { ActorRecord, HostRecord, ResourceUse } from '../../../protocol/index.ts';
import { EVICTION_HARD, type Starved, thresholdsOf } from '../../components/kubelet/eviction/thresholds.ts';
import { KUBELET_UNIT } from '../../components/kubelet/options.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import {
  diskOf,
  MANIFEST_DIRECTORY,
  NETWORK_DIRECTORY,
  peekDirectory,
  processLog,
  runningKernel,
} from '../../linux/index.ts';
import { packageLists, type PackageName, packageRelease } from '../assembly/package-releases.ts';
import { brokenSettingOf } from './broken-setting.ts';

function useOf({ disk }: Machine, resource: Starved, usedBytes: number, capacityBytes: number): ResourceUse {
  const thresholds = thresholdsOf(disk.get(EVICTION_HARD) as Record<string, string> | undefined);
  const reserves = thresholds.filter((one) => one.resource === resource).map(({ quantity }) => quantity(capacityBytes));
  return { usedBytes, capacityBytes, evictionBytes: Math.max(0, capacityBytes - Math.max(0, ...reserves)) };
}

/** Reads a kubelet's machine without changing it. `isBare` means that the user sets it up with kubeadm. */
export function hostRecordOf(kubelet: Actor, isBare: boolean): HostRecord {
  const { machine, state, starts } = kubelet;
  const [kernel, disk] = [runningKernel(machine), diskOf(machine)];
  const line = state === 'stopped' && starts > 0 ? processLog(kubelet).lines.at(-1) : undefined;
  // Other nodes come configured, and get their files at the first login.
  const hasFiles = isBare || machine.disk.has(KUBELET_UNIT);
  const installed = (name: PackageName): string => packageRelease(kubelet.engine, machine, name).gitVersion;
  const brokenSetting = isBare && brokenSettingOf(machine, line?.text);
  return {
    manifests: peekDirectory(machine, MANIFEST_DIRECTORY).filter((file) => !/^\.|\//.test(file)),
    hasConfig: !hasFiles || peekDirectory(machine, '/var/lib/kubelet').includes('config.yaml'),
    hasNetwork: !isBare || peekDirectory(machine, NETWORK_DIRECTORY).length > 0,
    ...(kernel && { memory: useOf(machine, 'memory', kernel.takenBytes + kernel.ballastBytes, kernel.memoryBytes) }),
    disk: useOf(machine, 'ephemeral-storage', disk.usedBytes, disk.capacityBytes),
    ...(isBare && { hasCertificate: peekDirectory(machine, '/etc/kubernetes/pki').includes('ca.crt') }),
    ...(isBare && { packages: { kubeadm: installed('kubeadm'), kubelet: installed('kubelet') } }),
    ...(isBare && { repositories: packageLists(machine) ?? [kubelet.engine.release.version] }),
    ...(line?.start === starts && { exitMessage: line.text }),
    ...(brokenSetting && { brokenSetting }),
  };
}

/** The version of a Kubernetes component or of etcd. Other processes have none. */
export function versionOf({ component, release, engine }: Actor): Pick<ActorRecord, 'version' | 'initialVersion'> {
  if (!/^(etcd$|kubelet|kube-)/.test(component)) return {};
  const field = component === 'etcd' ? 'etcd' : 'gitVersion';
  const [version, initialVersion] = [release[field], engine.release[field]];
  return { version, ...(version !== initialVersion && { initialVersion }) };
}
