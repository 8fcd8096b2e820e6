import { toBase32 } from '@exodus/bytes/base32.js';
import { sha256Of } from '../../../apimachinery/sha256.ts';
import type { Address, ServicePort } from '../service-ports.ts';

const MOST = 128;

/** Source: kubernetes v1.32 pkg/proxy/nftables/proxier.go, hashAndTruncate. */
function hashed(name: string): string {
  const whole = `${toBase32(sha256Of(name)).slice(0, 8)}-${name}`;
  return whole.length > MOST ? `${whole.slice(0, MOST - 3)}...` : whole;
}

/** Returns the part of a chain name after the hash, such as `default/web/tcp/http`. */
function portText({ portName, protocol }: ServicePort): string {
  const [service, port = ''] = portName.split(':');
  return `${service}/${protocol}/${port}`;
}

/**
 * Names a port's chain: `service-` for all endpoints, `local-` for this node's, and `external-` for node port traffic.
 */
export const portChain = (kind: 'service' | 'local' | 'external', port: ServicePort): string =>
  `${kind}-${hashed(portText(port))}`;
/** Names an endpoint's chain (`endpoint-`) or its set of recent clients (`affinity-`). */
export const endpointName = (kind: 'endpoint' | 'affinity', port: ServicePort, { ip, port: target }: Address): string =>
  `${kind}-${hashed(`${portText(port)}__${ip}/${target}`)}`;
