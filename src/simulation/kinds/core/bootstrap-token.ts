import type { Secret } from 'kubernetes-types/core/v1.d.ts';
import { decodeBase64 } from '../../apimachinery/base64.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { timeToUs } from '../../apimachinery/time.ts';

/** The type, namespace and name of a bootstrap token's Secret. */
export const TOKEN_TYPE = 'bootstrap.kubernetes.io/token';
export const TOKEN_NAMESPACE = 'kube-system';
export const tokenSecretName = (id: string): string => `bootstrap-token-${id}`;

/** A token with which machines join a cluster. */
export interface BootstrapToken {
  readonly id: string;
  readonly secret: string;
  readonly description: string;
  /** The expiration as written in the Secret. Empty if the token never expires. */
  readonly expiration: string;
  /** Infinity if the token never expires, and 0 if the expiration is malformed. */
  readonly expiresUs: number;
  /**
   * `authentication` lets the token authenticate requests. `signing` lets it sign the public cluster-info ConfigMap.
   */
  readonly usages: readonly ('authentication' | 'signing')[];
  /** The groups that its user belongs to, in addition to `system:bootstrappers`. */
  readonly groups: readonly string[];
}

/**
 * Reads a bootstrap token from a Secret. Returns undefined for other Secrets. Source: kubernetes v1.32
 * staging/src/k8s.io/cluster-bootstrap/token/util.
 */
export function bootstrapTokenOf({ type, data = {}, metadata }: Typed<Secret>): BootstrapToken | undefined {
  if (type !== TOKEN_TYPE || metadata.namespace !== TOKEN_NAMESPACE) return undefined;
  const read = (key: string): string => decodeBase64(data[key] ?? '');
  const expiration = read('expiration');
  return {
    id: read('token-id'),
    secret: read('token-secret'),
    description: read('description'),
    expiration,
    expiresUs: expiration === '' ? Infinity : (timeToUs(expiration) ?? 0),
    usages: (['authentication', 'signing'] as const).filter((usage) => read(`usage-bootstrap-${usage}`) === 'true'),
    groups: read('auth-extra-groups').split(',').filter(Boolean),
  };
}
