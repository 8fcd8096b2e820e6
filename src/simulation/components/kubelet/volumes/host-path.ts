import type { HostPathVolumeSource } from 'kubernetes-types/core/v1.d.ts';
import { machineFiles } from '../../../linux/index.ts';
import type { KubeletContext } from '../context.ts';
import { CONTAINERD_SOCKET } from '../options.ts';
import { machineDirectory, type VolumeFiles } from './machine-directories.ts';

const CHARACTER_DEVICE = /^dev\/(null|zero|u?random|fuse|tty|kmsg|net\/tun)$/;

/**
 * Returns a host path's files, or an error if the path doesn't match its declared type. A missing path is created as a
 * file if the type says so, and otherwise as a directory. Source: kubernetes v1.32 pkg/volume/hostpath/host_path.go,
 * checkTypeInternal.
 */
export function hostPathFiles(
  context: KubeletContext,
  { path, type }: HostPathVolumeSource,
): VolumeFiles | { readonly problem: string } {
  const { machine } = context.self;
  if (context.options.hollow) return new Map<string, string>();
  const files = machineFiles(machine);
  const clean = path.replace(/^\/+|\/+$/g, '');
  const isSocket = `/${clean}` === (context.options.containerRuntimeEndpoint ?? CONTAINERD_SOCKET);
  const isDevice = CHARACTER_DEVICE.test(clean);
  const isDirectory = files.isDirectory(clean);
  const isFile = files.has(clean) && !isDevice;
  const isNothing = !isFile && !isDevice && !isSocket && !isDirectory;
  const checks: Readonly<Record<string, readonly [holds: boolean, what: string]>> = {
    Directory: [isDirectory, 'a directory'],
    DirectoryOrCreate: [isDirectory || isNothing, 'a directory'],
    File: [isFile, 'a file'],
    FileOrCreate: [isFile || isNothing, 'a file'],
    Socket: [isSocket, 'a socket file'],
    CharDevice: [isDevice, 'a character device'],
    BlockDevice: [false, 'a block device'],
  };
  const [holds, what] = checks[type ?? ''] ?? [true, ''];
  if (!holds) return { problem: `hostPath type check failed: ${path} is not ${what}` };
  if (isNothing) files.set(type === 'FileOrCreate' ? clean : `${clean}/`, '');
  return machineDirectory(machine, path);
}
