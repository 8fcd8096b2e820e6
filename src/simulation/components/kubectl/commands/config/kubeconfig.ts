import { readYaml, toYaml } from '../../../../../yaml/index.ts';
import { fail } from '../../errors.ts';
import type { KubectlContext, Session } from '../../session.ts';
import { NO_SPACE } from '../../../../contracts/no-space.ts';

interface NamedContext {
  readonly name: string;
  readonly context: { readonly cluster?: string; readonly user?: string; readonly namespace?: string };
}

interface NamedCluster {
  readonly name: string;
  readonly cluster: Readonly<Record<string, string | boolean>>;
}

interface NamedUser {
  readonly name: string;
  readonly user: Readonly<Record<string, string>>;
}

/** A kubeconfig file, with fields in the order of Go's struct. */
export interface Kubeconfig {
  readonly kind: 'Config';
  readonly apiVersion: 'v1';
  readonly preferences: object;
  readonly clusters: readonly NamedCluster[];
  readonly users: readonly NamedUser[];
  readonly contexts: readonly NamedContext[];
  readonly 'current-context': string;
}

/** The fields that name a file. Each has a `-data` field that holds the file's contents instead. */
export const FILE_FIELD = /^(certificate-authority|client-certificate|client-key)$/;

const CURRENT = 'kubernetes-admin@kubernetes';

/** The kubeconfig that kubeadm writes on the control plane. */
const initial: Kubeconfig = {
  kind: 'Config',
  apiVersion: 'v1',
  preferences: {},
  clusters: [
    {
      name: 'kubernetes',
      cluster: { 'certificate-authority-data': 'LS0tLS1CRUdJTg==', server: 'https://control-plane:6443' },
    },
  ],
  users: [
    {
      name: 'kubernetes-admin',
      user: { 'client-certificate-data': 'LS0tLS1CRUdJTg==', 'client-key-data': 'LS0tLS1CRUdJTg==' },
    },
  ],
  contexts: [{ name: CURRENT, context: { cluster: 'kubernetes', user: 'kubernetes-admin' } }],
  'current-context': CURRENT,
};

export const pathOf = (context: KubectlContext): string => context.kubeconfig ?? '/root/.kube/config';

/** Returns the current kubeconfig, or the cluster's initial one if there is no file. */
export function readKubeconfig(context: Omit<KubectlContext, 'client'>): Kubeconfig {
  const text = context.kubeconfig === undefined ? undefined : context.readFile?.(context.kubeconfig);
  if (text === undefined && !context.isKubeconfigNew) {
    if (context.defaultUser) return ofUser(context.defaultUser);
    return context.namespace ? withNamespace(initial, context.namespace) : initial;
  }
  const read = (readYaml(text ?? '') ?? {}) as Partial<Kubeconfig>;
  return {
    kind: 'Config',
    apiVersion: 'v1',
    preferences: read.preferences ?? {},
    clusters: read.clusters ?? [],
    users: read.users ?? [],
    contexts: read.contexts ?? [],
    'current-context': read['current-context'] ?? '',
  };
}

const ofUser = (name: string): Kubeconfig => ({
  ...initial,
  users: initial.users.map((one) => ({ ...one, name })),
  contexts: [{ name: `${name}@kubernetes`, context: { cluster: 'kubernetes', user: name, namespace: name } }],
  'current-context': `${name}@kubernetes`,
});

/** The administrator's kubeconfig, or that of a `defaultUser`. */
export const initialKubeconfig = (user?: string): Kubeconfig => (user ? ofUser(user) : initial);

const withNamespace = (config: Kubeconfig, namespace: string): Kubeconfig => ({
  ...config,
  contexts: config.contexts.map((one) => ({ ...one, context: { ...one.context, namespace } })),
});

export function writeKubeconfig(session: Session, config: Kubeconfig): void {
  const { context } = session;
  if (context.kubeconfig === undefined || !context.writeFile) fail(`open ${pathOf(context)}: read-only file system`);
  const problem = context.writeFile(context.kubeconfig, toYaml(config));
  if (problem === NO_SPACE) fail(`write ${pathOf(context)}: ${problem.toLowerCase()}`);
}

export const contextNamed = (config: Kubeconfig, name: string): NamedContext | undefined =>
  config.contexts.find((one) => one.name === name);
