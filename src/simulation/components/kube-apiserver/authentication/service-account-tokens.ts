import { getOrInsert } from '../../../../protocol/collections.ts';
import { verifyToken } from '../../../apimachinery/jwt.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { EPOCH_UNIX_SECONDS, parseTime } from '../../../apimachinery/time.ts';
import { AUTHENTICATED, serviceAccountGroups, serviceAccountUser, type UserInfo } from '../authentication.ts';
import { type Claims, ISSUER, LEGACY_ISSUER, type LegacyClaims } from './claims.ts';

/** The result of authenticating a token. */
export interface Believed {
  readonly user: UserInfo;
  readonly audiences: readonly string[];
}

type Lookup = (resource: string, namespace: string, name: string) => KubeObject | undefined;

/** A token stays valid for this long after its bound object is marked for deletion. */
const DELETION_LEEWAY_SECONDS = 60;

/**
 * Authenticates tokens signed by this cluster while their ServiceAccount and bound object exist. Source: kubernetes
 * v1.32 pkg/serviceaccount/claims.go, legacy.go and jwt.go. Differs: tokens are signed with HS256 instead of RS256,
 * because the simulation has no asymmetric cryptography. If a client presents both a certificate and a token, the token
 * is used.
 */
export class ServiceAccountTokens {
  private readonly key: string;
  private readonly lookup: Lookup;
  private readonly clock: { readonly nowUs: number };
  /** Caches verified claims by token. Only the time and the bound objects need to be checked again. */
  private readonly read = new Map<string, Readonly<Record<string, unknown>>>();
  private readonly users = new Map<string, UserInfo>();

  constructor(key: string, lookup: Lookup, clock: { readonly nowUs: number }) {
    this.key = key;
    this.lookup = lookup;
    this.clock = clock;
  }

  /** Returns the authenticated user or an error message. Empty `audiences` means the API server's own. */
  believe(token: string, audiences: readonly string[] = []): Believed | string {
    const claims = this.claimsOf(token);
    if (claims === undefined) return 'invalid bearer token';
    if (claims.iss === LEGACY_ISSUER) return this.believeLegacy(token, claims as unknown as LegacyClaims);
    return claims.iss === ISSUER
      ? this.believeBound(token, claims as unknown as Claims, audiences.length === 0 ? [ISSUER] : audiences)
      : 'invalid bearer token';
  }

  private claimsOf(token: string): Readonly<Record<string, unknown>> | undefined {
    const known = this.read.get(token);
    if (known !== undefined) return known;
    const claims = verifyToken(token, this.key);
    if (claims === undefined) return undefined;
    if (this.read.size >= MEMORY) this.forget();
    this.read.set(token, claims);
    return claims;
  }

  private forget(): void {
    this.read.clear();
    this.users.clear();
  }

  private believeBound(token: string, claims: Claims, wanted: readonly string[]): Believed | string {
    const now = EPOCH_UNIX_SECONDS + Math.floor(this.clock.nowUs / 1_000_000);
    if (now >= claims.exp) return '[invalid bearer token, service account token has expired]';
    if (now < claims.nbf) return '[invalid bearer token, service account token is not valid yet]';
    const audiences = claims.aud.filter((audience) => wanted.includes(audience));
    if (audiences.length === 0)
      return `[invalid bearer token, token audiences [${claims.aud.map((one) => `"${one}"`).join(' ')}] is invalid for the target audiences [${wanted.map((one) => `"${one}"`).join(' ')}]]`;
    const { namespace, serviceaccount, pod, secret, node } = claims['kubernetes.io'];
    const gone =
      this.missing('serviceaccounts', namespace, serviceaccount, 'service account') ??
      (pod && this.missing('pods', namespace, pod, 'pod')) ??
      (secret && this.missing('secrets', namespace, secret, 'secret')) ??
      (node && !pod && this.missing('nodes', '', node, 'node'));
    return gone ? `[invalid bearer token, ${gone}]` : { user: this.userOf(token, claims), audiences };
  }

  private missing(
    resource: string,
    namespace: string,
    { name, uid }: { readonly name: string; readonly uid: string },
    what: string,
  ): string | undefined {
    const found = this.lookup(resource, namespace, name);
    if (found === undefined) return `${what} "${namespace === '' ? name : `${namespace}/${name}`}" not found`;
    if (found.metadata.uid !== uid) return `${what} UID (${found.metadata.uid}) does not match claim (${uid})`;
    const deletion = found.metadata.deletionTimestamp;
    if (deletion === undefined || this.clock.nowUs < parseTime(deletion) + DELETION_LEEWAY_SECONDS * 1_000_000)
      return undefined;
    return `${what} has been deleted`;
  }

  private userOf(token: string, { jti, 'kubernetes.io': { namespace, serviceaccount, pod, node } }: Claims): UserInfo {
    return getOrInsert(this.users, token, () => {
      const place = 'authentication.kubernetes.io';
      const extra = {
        [`${place}/credential-id`]: [`JTI=${jti}`],
        ...(node ? { [`${place}/node-name`]: [node.name], [`${place}/node-uid`]: [node.uid] } : {}),
        ...(pod ? { [`${place}/pod-name`]: [pod.name], [`${place}/pod-uid`]: [pod.uid] } : {}),
      };
      return accountUser(namespace, serviceaccount.name, serviceaccount.uid, extra);
    });
  }

  private believeLegacy(token: string, claims: LegacyClaims): Believed | string {
    const namespace = claims['kubernetes.io/serviceaccount/namespace'];
    const secret = this.lookup('secrets', namespace, claims['kubernetes.io/serviceaccount/secret.name']);
    if (secret === undefined || secret.metadata.deletionTimestamp !== undefined)
      return '[invalid bearer token, Token has been invalidated]';
    const name = claims['kubernetes.io/serviceaccount/service-account.name'];
    const uid = claims['kubernetes.io/serviceaccount/service-account.uid'];
    const gone = this.missing('serviceaccounts', namespace, { name, uid }, 'service account');
    if (gone) return `[invalid bearer token, ${gone}]`;
    const user = getOrInsert(this.users, token, () => accountUser(namespace, name, uid, undefined));
    return { user, audiences: [ISSUER] };
  }
}

const MEMORY = 4_096;

function accountUser(namespace: string, name: string, uid: string, extra: UserInfo['extra']): UserInfo {
  return Object.freeze({
    name: serviceAccountUser(namespace, name),
    uid,
    groups: Object.freeze([...serviceAccountGroups(namespace), AUTHENTICATED]),
    ...(extra ? { extra } : {}),
    outside: true,
  });
}
