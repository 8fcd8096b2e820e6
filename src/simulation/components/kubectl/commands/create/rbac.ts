import { strings, text, texts } from '../../arguments/flags.ts';
import { builtIn } from '../../arguments/mapping.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Command } from '../../command.ts';
import { fail } from '../../errors.ts';
import { pairs } from '../run-pod.ts';
import { generator, named } from './generator.ts';
import { refusePaths, resourceRules, verbsOf } from './rules.ts';

const GROUP = 'rbac.authorization.k8s.io';
const ruleFlags = [strings('verb'), strings('resource'), texts('resource-name')];

export const role: Command = generator({
  name: 'role',
  flags: ruleFlags,
  mapping: builtIn(GROUP, 'roles'),
  *make(session, name, { flags }) {
    const verbs = verbsOf(flags);
    if (flags.list('resource').length === 0) fail('at least one resource must be specified');
    return {
      apiVersion: `${GROUP}/v1`,
      kind: 'Role',
      metadata: named(name),
      rules: yield* resourceRules(session, flags, verbs),
    };
  },
});

const aggregationFlags = ['verb', 'resource', 'resource-name', 'non-resource-url'];

export const clusterRole: Command = generator({
  name: 'clusterrole',
  flags: [...ruleFlags, strings('non-resource-url'), strings('aggregation-rule')],
  mapping: builtIn(GROUP, 'clusterroles'),
  *make(session, name, { flags }) {
    const base = { apiVersion: `${GROUP}/v1`, kind: 'ClusterRole', metadata: named(name) };
    if (flags.list('aggregation-rule').length > 0) {
      if (aggregationFlags.some((flag) => flags.list(flag).length > 0))
        fail('aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames');
      return {
        aggregationRule: { clusterRoleSelectors: [{ matchLabels: labelsOf(flags.list('aggregation-rule')) }] },
        ...base,
        rules: null,
      };
    }
    const verbs = verbsOf(flags);
    const urls = flags.list('non-resource-url');
    if (flags.list('resource').length === 0 && urls.length === 0)
      fail('one of resource or nonResourceURL must be specified');
    const rules = yield* resourceRules(session, flags, verbs);
    if (urls.length > 0) refusePaths(verbs, urls);
    return { ...base, rules: urls.length === 0 ? rules : [...rules, { nonResourceURLs: urls, verbs }] };
  },
});

function labelsOf(pairs: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const [key, value, ...more] = pair.split('=');
      return value === undefined || more.length > 0
        ? fail(`invalid argument "${pair}" for "--aggregation-rule" flag: unexpected pair format`)
        : [key, value];
    }),
  );
}

const subjectFlags = [texts('user'), texts('group'), texts('serviceaccount')];

function subjectsOf(flags: Flags): { subjects?: object[] } {
  const accounts = flags.list('serviceaccount').map((spec) => {
    const [namespace, name, ...more] = spec.split(':');
    if (!namespace || !name || more.length > 0) fail('serviceaccount must be <namespace>:<name>');
    return { kind: 'ServiceAccount', name, namespace };
  });
  const people = (kind: string, names: readonly string[]): object[] =>
    names.map((name) => ({ apiGroup: GROUP, kind, name }));
  const subjects = [...people('User', flags.list('user')), ...people('Group', flags.list('group')), ...accounts];
  return subjects.length > 0 ? { subjects } : {};
}

export const roleBinding: Command = generator({
  name: 'rolebinding',
  flags: [text('role'), text('clusterrole'), ...subjectFlags],
  mapping: builtIn(GROUP, 'rolebindings'),
  options: { context: 'failed to create rolebinding: ' },
  make: (_session, name, { flags }) => {
    const [roleName, clusterRoleName] = [flags.text('role'), flags.text('clusterrole')];
    if ((roleName === '') === (clusterRoleName === '')) fail('exactly one of clusterrole or role must be specified');
    const roleRef = { apiGroup: GROUP, kind: roleName ? 'Role' : 'ClusterRole', name: roleName || clusterRoleName };
    return { apiVersion: `${GROUP}/v1`, kind: 'RoleBinding', metadata: named(name), roleRef, ...subjectsOf(flags) };
  },
});

export const clusterRoleBinding: Command = generator({
  name: 'clusterrolebinding',
  flags: [text('clusterrole'), ...subjectFlags],
  mapping: builtIn(GROUP, 'clusterrolebindings'),
  options: { context: 'failed to create clusterrolebinding: ' },
  make: (_session, name, { flags }) => ({
    apiVersion: `${GROUP}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: named(name),
    ...subjectsOf(flags),
    roleRef: {
      apiGroup: GROUP,
      kind: 'ClusterRole',
      name: flags.text('clusterrole') || fail('required flag(s) "clusterrole" not set'),
    },
  }),
});

/** Matches an Ingress rule. Trailing text is ignored. */
const RULE =
  /^(?<host>[\w.*-]*)(?<path>\/.*)=(?<service>[\w-]+):(?<port>[\w-]+)(?:,(?<tls>tls)(?:=(?<secret>[\w-]+))?)?/;

/** Source: kubectl cmd/create/create_ingress.go. */
export const ingress: Command = generator({
  name: 'ingress',
  aliases: ['ing'],
  flags: [texts('rule'), text('class'), text('default-backend'), texts('annotation')],
  mapping: builtIn('networking.k8s.io', 'ingresses'),
  options: { context: 'failed to create ingress: ' },
  make: (_session, name, { flags }) => {
    const rules = flags
      .list('rule')
      .map(
        (rule) =>
          RULE.exec(rule)?.groups ??
          fail(`rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`),
      );
    if (rules.length === 0 && flags.text('default-backend') === '')
      fail(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      );
    const annotations = Object.assign({}, ...flags.list('annotation').map(annotationOf)) as Record<string, string>;
    const fallback =
      flags.text('default-backend') === '' ? {} : { defaultBackend: defaultBackend(flags.text('default-backend')) };
    const tls = tlsOf(rules);
    return {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: named(name, Object.keys(annotations).length > 0 ? { annotations } : {}),
      status: { loadBalancer: {} },
      spec: {
        ...fallback,
        ...(flags.text('class') ? { ingressClassName: flags.text('class') } : {}),
        ...(rules.length > 0 ? { rules: rulesByHost(rules) } : {}),
        ...(tls.length > 0 ? { tls } : {}),
      },
    };
  },
});

const annotationOf = (pair: string): Record<string, string> =>
  pair.includes('=') ? pairs(pair) : fail(`annotation ${pair} is invalid and should be in format key=[value]`);

function defaultBackend(spec: string): object {
  const [name, port, ...more] = spec.split(':');
  return port === undefined || more.length > 0
    ? fail('default-backend should be in format servicename:serviceport')
    : backend(name, port);
}

type Groups = Readonly<Record<string, string | undefined>>;

const backend = (name: string, port: string): object => ({
  service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
});

function rulesByHost(rules: readonly Groups[]): object[] {
  const byHost = new Map<string, object[]>();
  for (const { host = '', path = '', service = '', port = '' } of rules) {
    const prefix = path.endsWith('*');
    const one = {
      backend: backend(service, port),
      path: prefix ? path.slice(0, -1) : path,
      pathType: prefix ? 'Prefix' : 'Exact',
    };
    byHost.set(host, [...(byHost.get(host) ?? []), one]);
  }
  return [...byHost].map(([host, paths]) => ({ ...(host ? { host } : {}), http: { paths } }));
}

function tlsOf(rules: readonly Groups[]): object[] {
  const bySecret = new Map<string, string[]>();
  for (const { host = '', tls, secret = '' } of rules)
    if (tls) bySecret.set(secret, [...(bySecret.get(secret) ?? []), ...(host ? [host] : [])]);
  return [...bySecret].map(([secretName, hosts]) => ({
    ...(hosts.length > 0 ? { hosts } : {}),
    ...(secretName ? { secretName } : {}),
  }));
}
