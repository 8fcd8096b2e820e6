import type { KubeObject } from '../../../apimachinery/meta.ts';
import { serviceAccountUser } from '../authentication.ts';

export const ISSUER = 'https://kubernetes.default.svc.cluster.local';
export const LEGACY_ISSUER = 'kubernetes/serviceaccount';

interface Named {
  readonly name: string;
  readonly uid: string;
}

/** A token's claims about its ServiceAccount and its bound object. */
interface PrivateClaims {
  readonly namespace: string;
  readonly node?: Named;
  readonly pod?: Named;
  readonly secret?: Named;
  readonly serviceaccount: Named;
  readonly warnafter?: number;
}

/** A token of the TokenRequest API. Times are Unix seconds. */
export interface Claims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly 'kubernetes.io': PrivateClaims;
  readonly nbf: number;
  readonly sub: string;
}

/** The claims of a legacy Secret-based token, which has no expiry or audience. */
export interface LegacyClaims {
  readonly iss: string;
  readonly 'kubernetes.io/serviceaccount/namespace': string;
  readonly 'kubernetes.io/serviceaccount/secret.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string;
  readonly sub: string;
}

export interface TokenTerms {
  readonly audiences: readonly string[];
  readonly nowSeconds: number;
  readonly lifeSeconds: number;
  readonly warnAfterSeconds?: number;
  readonly id: string;
  readonly pod?: KubeObject;
  readonly node?: Named;
  readonly secret?: KubeObject;
}

const named = (object: KubeObject): Named => ({ name: object.metadata.name!, uid: object.metadata.uid! });

/** Source: kubernetes v1.32 pkg/serviceaccount/claims.go, Claims. */
export function claimsOf(account: KubeObject, terms: TokenTerms): Claims {
  const { audiences, nowSeconds, lifeSeconds, warnAfterSeconds, id, pod, node, secret } = terms;
  const namespace = account.metadata.namespace!;
  return {
    aud: audiences,
    exp: nowSeconds + lifeSeconds,
    iat: nowSeconds,
    iss: ISSUER,
    jti: id,
    'kubernetes.io': {
      namespace,
      ...(node ? { node } : {}),
      ...(pod ? { pod: named(pod) } : {}),
      ...(secret ? { secret: named(secret) } : {}),
      serviceaccount: named(account),
      ...(warnAfterSeconds === undefined ? {} : { warnafter: nowSeconds + warnAfterSeconds }),
    },
    nbf: nowSeconds,
    sub: serviceAccountUser(namespace, account.metadata.name!),
  };
}
