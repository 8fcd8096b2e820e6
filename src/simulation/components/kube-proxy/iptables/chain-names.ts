import { toBase32 } from '@exodus/bytes/base32.js';
import { sha256Of } from '../../../apimachinery/sha256.ts';

/**
 * Appends the first 16 characters of the base32-encoded SHA-256. Source: kubernetes v1.32
 * pkg/proxy/iptables/proxier.go, portProtoHash.
 */
const name = (prefix: string, text: string): string => `${prefix}${toBase32(sha256Of(text)).slice(0, 16)}`;

/**
 * The chain for a port's endpoints on all nodes. `portName` is `namespace/name:port`, or `namespace/name` if unnamed.
 */
export const serviceChain = (portName: string, protocol: string): string => name('KUBE-SVC-', portName + protocol);
/** The chain for a port's endpoints on this node. */
export const localChain = (portName: string, protocol: string): string => name('KUBE-SVL-', portName + protocol);
export const externalChain = (portName: string, protocol: string): string => name('KUBE-EXT-', portName + protocol);
/** `endpoint` is `ip:port`. */
export const endpointChain = (portName: string, protocol: string, endpoint: string): string =>
  name('KUBE-SEP-', portName + protocol + endpoint);
