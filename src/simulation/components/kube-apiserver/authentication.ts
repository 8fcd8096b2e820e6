/** An authenticated user. Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/authentication/user. */
export interface UserInfo {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
  /** True if the user isn't a cluster component: it used a token, impersonation or its own certificate. */
  readonly outside?: boolean;
}

export const ANONYMOUS = 'system:anonymous';
export const AUTHENTICATED = 'system:authenticated';
export const UNAUTHENTICATED = 'system:unauthenticated';
export const MASTERS = 'system:masters';
const SERVICE_ACCOUNT = 'system:serviceaccount:';

export const anonymous: UserInfo = Object.freeze({ name: ANONYMOUS, groups: Object.freeze([UNAUTHENTICATED]) });

/** Parses a ServiceAccount's user name into its namespace and name. Returns undefined for other users. */
export function serviceAccountOf(user: string): { readonly namespace: string; readonly name: string } | undefined {
  if (!user.startsWith(SERVICE_ACCOUNT)) return undefined;
  const parts = user.slice(SERVICE_ACCOUNT.length).split(':');
  return parts.length === 2 && parts[0] !== '' && parts[1] !== '' ? { namespace: parts[0], name: parts[1] } : undefined;
}

export const serviceAccountUser = (namespace: string, name: string): string => `${SERVICE_ACCOUNT}${namespace}:${name}`;
export const serviceAccountGroups = (namespace: string): readonly string[] => [
  'system:serviceaccounts',
  `system:serviceaccounts:${namespace}`,
];

/** Returns the organizations (groups) in the certificates of cluster components and the admin. */
export function groupsOf(name: string): readonly string[] {
  if (name === 'kubernetes-admin' || name === 'system:apiserver') return [MASTERS];
  if (name.startsWith('system:node:')) return ['system:nodes'];
  const account = serviceAccountOf(name);
  return account === undefined ? [] : serviceAccountGroups(account.namespace);
}

/**
 * Returns whether the user is a person rather than a component. People's denials are explained, and their request
 * bodies are checked field by field.
 */
export const isPerson = (user: UserInfo): boolean => user.outside === true || !user.name.startsWith('system:');
