import type { NameService, Sandbox } from '../../contracts/cri.ts';

const HEADER = '# Kubernetes-managed hosts file';
const LOCAL =
  '127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n';

/**
 * Builds a container's hostname and name resolution files. Source: kubernetes v1.32 pkg/kubelet/kubelet_pods.go,
 * managedHostsFileContent; containerd v1.7 pkg/cri/sbserver, parseDNSOptions. Differs: the container runtime writes
 * `/etc/hosts`. In a real cluster, the kubelet writes and mounts it.
 */
export function systemFiles(sandbox: Sandbox): ReadonlyMap<string, string> {
  const { names, podNamespace } = sandbox;
  const dns = names?.dns ?? {
    servers: ['10.96.0.10'],
    searches: [`${podNamespace}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'],
    options: ['ndots:5'],
  };
  return new Map([
    ['/etc/hostname', `${hostnameOf(sandbox)}\n`],
    ['/etc/hosts', hosts(sandbox)],
    ['/etc/resolv.conf', resolver(dns)],
  ]);
}

/** Returns the hostname inside a container. */
export const hostnameOf = ({ names, podName }: Sandbox): string => names?.hostname ?? podName;

function hosts(sandbox: Sandbox): string {
  const { ip, names, hostNetwork } = sandbox;
  const hostname = hostnameOf(sandbox);
  const own = names?.domain
    ? `${ip}\t${hostname.split('.')[0]}.${names.domain}\t${hostname}\n`
    : `${ip}\t${hostname}\n`;
  const aliases = (names?.aliases ?? []).map((alias) => `${alias.ip}\t${(alias.hostnames ?? []).join('\t')}\n`);
  return `${HEADER}${hostNetwork ? ' (host network)' : ''}.\n${LOCAL}${hostNetwork ? '' : own}${aliases.length > 0 ? `\n# Entries added by HostAliases.\n${aliases.join('')}` : ''}`;
}

function resolver({ servers, searches, options }: NameService): string {
  const search = searches.length > 0 ? `search ${searches.join(' ')}\n` : '';
  return `${search}${servers.map((server) => `nameserver ${server}\n`).join('')}${options.length > 0 ? `options ${options.join(' ')}\n` : ''}`;
}
