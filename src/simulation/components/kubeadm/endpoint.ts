import { isDNS1123Subdomain, isValidIP } from '../../apimachinery/validation.ts';
import { ADMIN } from './admin.ts';
import { type KubeadmContext, KubeadmError, SECURE_PORT } from './context.ts';
import { textAt } from './text-at.ts';

/** Parses a user-supplied `host[:port]`. Source: kubernetes v1.32 cmd/kubeadm/app/util/endpoint.go, ParseHostPort. */
export function readEndpoint(typed: string): { readonly host: string; readonly port: number } {
  const [host = '', port = String(SECURE_PORT), ...more] = typed.split(':');
  if (!(Number(port) >= 1 && Number(port) <= 65_535) || more.length > 0)
    throw new KubeadmError(`hostport ${typed}: port ${port} must be a valid number between 1 and 65535, inclusive`);
  if (isValidIP(host).length > 0 && isDNS1123Subdomain(host).length > 0)
    throw new KubeadmError(
      `hostport ${typed}: host '${host}' must be a valid IP address or a valid RFC-1123 DNS subdomain`,
    );
  return { host, port: Number(port) };
}

/**
 * Parses `--control-plane-endpoint`, the stable address that outlives any one control plane machine. Returns undefined
 * if it isn't set.
 */
export function readControlPlaneEndpoint({ knows }: KubeadmContext, typed: string | undefined): string | undefined {
  if (typed === undefined) return undefined;
  const { host, port } = readEndpoint(typed);
  if (!knows(host))
    throw new KubeadmError(
      `controlPlaneEndpoint: lookup ${host}: no such host. Use a machine's name, or "load-balancer" to reach every API server`,
    );
  return `${host}:${port}`;
}

/** Returns the cluster's endpoint from this machine's admin kubeconfig. */
export const knownEndpoint = ({ files, address }: KubeadmContext): string =>
  textAt(files.read(ADMIN) ?? '', 'clusters', 0, 'cluster', 'server')?.replace('https://', '') ??
  `${address}:${SECURE_PORT}`;
