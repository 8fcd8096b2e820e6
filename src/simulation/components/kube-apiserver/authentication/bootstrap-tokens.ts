import type { Secret } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject, Typed } from '../../../apimachinery/meta.ts';
import { bootstrapTokenOf, TOKEN_NAMESPACE, tokenSecretName } from '../../../kinds/core/bootstrap-token.ts';
import { AUTHENTICATED, type UserInfo } from '../authentication.ts';

const TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

type Lookup = (resource: string, namespace: string, name: string) => KubeObject | undefined;

/**
 * Returns the user for a bootstrap token, or undefined if the token is unknown or expired. Source: kubernetes v1.32
 * plugin/pkg/auth/authenticator/token/bootstrap/bootstrap.go.
 */
export function bootstrapUser(token: string, lookup: Lookup, nowUs: number): UserInfo | undefined {
  const [, id, shown] = TOKEN.exec(token) ?? [];
  const found = id === undefined ? undefined : lookup('secrets', TOKEN_NAMESPACE, tokenSecretName(id));
  const known = found && !found.metadata.deletionTimestamp ? bootstrapTokenOf(found as Typed<Secret>) : undefined;
  if (!known || known.secret !== shown || known.expiresUs <= nowUs || !known.usages.includes('authentication'))
    return undefined;
  const groups = ['system:bootstrappers', ...known.groups, AUTHENTICATED];
  return Object.freeze({ name: `system:bootstrap:${id}`, groups: Object.freeze(groups), outside: true });
}
