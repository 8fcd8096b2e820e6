import { hostAddress } from './host-address.ts';
import { machineId } from './machine-id.ts';

export const KERNEL_VERSION = '6.8.0-51-generic';

const passwd = `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
bin:x:2:2:bin:/bin:/usr/sbin/nologin
sys:x:3:3:sys:/dev:/usr/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`;
const group =
  'root:x:0:\ndaemon:x:1:\nbin:x:2:\nsys:x:3:\nadm:x:4:\ntty:x:5:\ndisk:x:6:\nwww-data:x:33:\nnogroup:x:65534:\n';
const release = `PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
VERSION_CODENAME=bookworm
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;

/** The directories of a Debian node, without leading slashes. */
const directories =
  `bin boot dev dev/net dev/shm etc/cni/net.d etc/containerd etc/kubernetes/manifests etc/kubernetes/pki etc/ssl/certs home lib/modules/${KERNEL_VERSION} lib64 media mnt
 opt/cni/bin root run/containerd run/systemd/resolve run/udev sbin srv sys/block sys/bus sys/class sys/fs/bpf sys/fs/cgroup sys/kernel/debug tmp usr/bin usr/lib usr/libexec/kubernetes
 usr/local/bin usr/sbin usr/share/zoneinfo usr/src var/cache var/lib/containerd var/lib/docker/containers var/lib/kubelet/device-plugins var/lib/kubelet/plugins
 var/lib/kubelet/plugins_registry var/lib/kubelet/pods var/log/containers var/log/pods var/run var/spool/cron var/tmp`.split(
    /\s+/,
  );
const empty =
  'dev/fuse dev/kmsg dev/net/tun dev/null dev/random dev/tty dev/urandom dev/zero run/xtables.lock var/log/syslog';

/** Returns a machine's initial files, by path without a leading slash. An empty directory ends in a slash. */
export function systemFilesOf(name: string): ReadonlyMap<string, string> {
  return new Map([
    ...directories.map((path) => [`${path}/`, ''] as const),
    ...empty.split(' ').map((path) => [path, ''] as const),
    ['etc/debian_version', '12.8\n'],
    ['etc/group', group],
    ['etc/hostname', `${name}\n`],
    ['etc/hosts', `127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n${hostAddress(name)}\t${name}\n`],
    ['etc/localtime', 'TZif2\nUTC0\n'],
    ['etc/machine-id', `${machineId(name)}\n`],
    ['etc/os-release', release],
    ['etc/passwd', passwd],
    ['etc/resolv.conf', 'nameserver 172.18.0.1\n'],
    ['etc/timezone', 'Etc/UTC\n'],
    ['proc/version', `Linux version ${KERNEL_VERSION} (gcc 13.2.0, GNU ld 2.42) #52 SMP PREEMPT_DYNAMIC\n`],
    ['usr/lib/os-release', release],
  ]);
}
