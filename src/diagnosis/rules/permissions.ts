// RBAC objects that don't add up to the permission that they were written for.
import type { PolicyRule, Subject } from 'kubernetes-types/rbac/v1.d.ts';
import { memoized } from '../../protocol/collections.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import { ruleMatches } from '../../simulation/apimachinery/policy-rule.ts';
import type { Cluster } from '../cluster.ts';
import type { Mistake } from '../model.ts';
import { isSimilar, onlyOne } from '../names.ts';
import { append, at, change, inPod, nameOf, present, set } from '../sides.ts';
import { type Workload, WORKLOAD_KINDS, workloadsIn } from '../workloads.ts';

/** The API groups of the resources that roles name most often. */
const GROUPS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '': 'pods services endpoints configmaps secrets nodes namespaces persistentvolumes persistentvolumeclaims serviceaccounts',
    apps: 'deployments statefulsets daemonsets replicasets',
    batch: 'jobs cronjobs',
    autoscaling: 'horizontalpodautoscalers',
    'networking.k8s.io': 'ingresses networkpolicies',
    'coordination.k8s.io': 'leases',
  }).flatMap(([group, resources]) => resources.split(' ').map((resource) => [resource, group] as const)),
);
const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete'];
const CLUSTER_SCOPED = /^(nodes|persistentvolumes)$/;

const accountOf = ({ spec }: Workload): string => spec.serviceAccountName ?? 'default';
const rulesOf = (role: KubeObject | undefined): PolicyRule[] => role?.rules ?? [];
const subjectsOf = (binding: KubeObject): Subject[] => binding.subjects ?? [];
const bindingsIn = memoized((cluster: Cluster) => cluster.own('RoleBinding', 'ClusterRoleBinding'));
const roleOf = (cluster: Cluster, { roleRef, metadata }: KubeObject): KubeObject | undefined =>
  cluster.get(roleRef.kind, roleRef.kind === 'Role' ? metadata.namespace : undefined, roleRef.name);

const bindingsOf = (cluster: Cluster, namespace: string | undefined, name: string | undefined): KubeObject[] =>
  bindingsIn(cluster).filter((binding) =>
    subjectsOf(binding).some(
      (one) =>
        one.kind === 'ServiceAccount' &&
        one.name === name &&
        (one.namespace ?? binding.metadata.namespace) === namespace,
    ),
  );

const unboundIn = (cluster: Cluster): Workload[] =>
  workloadsIn(cluster).filter((one) => bindingsOf(cluster, one.namespace, accountOf(one)).length === 0);

const refusedRequest = (cluster: Cluster, { pods }: Workload) =>
  pods.flatMap((pod) => cluster.readingsOf(pod, 'api-request')).find(({ code }) => code === 403);

/** Only a refused request proves that the app needs a permission. */
function evidenceOf(
  cluster: Cluster,
  workloads: readonly Workload[],
): Pick<Mistake, 'symptom' | 'assumes' | 'affects'> {
  const refused = workloads.filter((one) => refusedRequest(cluster, one));
  return refused.length > 0
    ? { symptom: 'forbidden', affects: refused.map(({ object }) => nameOf(object)) }
    : { assumes: 'api' };
}

export function* accounts(cluster: Cluster): Generator<Mistake> {
  if (cluster.rejected(...WORKLOAD_KINDS, 'RoleBinding', 'ClusterRoleBinding').length > 0) return;
  const [all, unbound] = [workloadsIn(cluster), unboundIn(cluster)];
  for (const account of cluster.own('ServiceAccount')) {
    const { name = '', namespace } = account.metadata;
    const users = all.filter((one) => one.namespace === namespace && accountOf(one) === name);
    const [binding] = bindingsOf(cluster, namespace, name);
    const near = unbound.filter((one) => one.namespace === namespace && accountOf(one) === 'default');
    const meant =
      near.find((one) => refusedRequest(cluster, one) ?? isSimilar(name, one.name)) ??
      (cluster.source.files && onlyOne(near));
    if (binding && users.length === 0 && meant) {
      const side = inPod(meant, 'serviceAccountName');
      const subject = at(binding, `subjects.${subjectsOf(binding).findIndex((one) => one.name === name)}.name`);
      yield {
        rule: 'account',
        sides: [
          { ...side, value: 'default' },
          { ...subject, label: 'subject' },
        ],
        ...evidenceOf(cluster, [meant]),
        fixes: [set(side, name)],
      };
    }
    const tokenless = users.find(
      ({ spec }) =>
        (spec.automountServiceAccountToken ?? account.automountServiceAccountToken) === false &&
        !spec.volumes?.some(({ projected }) => projected),
    );
    if (binding && tokenless && users.length === 1) {
      const side = [inPod(tokenless, 'automountServiceAccountToken'), at(account, 'automountServiceAccountToken')].find(
        ({ value }) => value,
      )!;
      yield {
        rule: 'account',
        variant: 'token',
        sides: [side, at(binding, 'subjects')],
        assumes: 'api',
        symptom: tokenless.trouble?.log ? tokenless.trouble.symptom : undefined,
        affects: [nameOf(tokenless.object)],
        fixes: [set(side, true)],
      };
    }
  }
}

/** A binding for a user, or for a default ServiceAccount that no pod has, beside a workload without any binding. */
export function* subjects(cluster: Cluster): Generator<Mistake> {
  const [all, unbound] = [workloadsIn(cluster), unboundIn(cluster)];
  for (const binding of bindingsIn(cluster))
    for (const [i, { kind, name, namespace = binding.metadata.namespace }] of subjectsOf(binding).entries()) {
      const isStray =
        kind === 'User' ||
        (name === 'default' && !all.some((one) => one.namespace === namespace && accountOf(one) === name));
      const meant =
        isStray &&
        onlyOne(
          unbound.filter((one) => accountOf(one) === name || (name === 'default' && one.namespace === namespace)),
        );
      if (!meant) continue;
      const subject = { kind: 'ServiceAccount', name: accountOf(meant), namespace: meant.namespace };
      const values = {
        first: `${kind} ${kind === 'User' ? '' : `${namespace}/`}${name}`,
        second: `${subject.namespace}/${subject.name}`,
      };
      const fix = set(at(binding, `subjects.${i}`), subject, `ServiceAccount ${values.second}`);
      yield {
        rule: 'account',
        variant: 'subject',
        values,
        sides: [at(binding, `subjects.${i}`), inPod(meant, 'serviceAccountName')],
        ...evidenceOf(cluster, [meant]),
        fixes: [fix],
      };
    }
}

function* wrongRules(role: KubeObject, isClusterWide: boolean): Generator<Omit<Mistake, 'rule'>> {
  const rules = rulesOf(role);
  for (const [i, { verbs, resources = [] }] of rules.entries()) {
    const index = verbs.findIndex(
      (verb) => ![...VERBS, '*', 'deletecollection', 'impersonate', 'proxy', 'use'].includes(verb),
    );
    if (index >= 0 && resources.some((one) => GROUPS.has(one)))
      yield { variant: 'verb', values: { names: VERBS.join(', ') }, sides: [at(role, `rules.${i}.verbs.${index}`)] };
  }
  for (const [i, { apiGroups = [], resources = [] }] of rules.entries())
    for (const [j, written] of resources.entries()) {
      const [resource] = written.split('/');
      const name = [resource, `${resource}s`, `${resource}es`]
        .map((one) => one.toLowerCase())
        .find((one) => GROUPS.has(one));
      // Other groups have resources with the same names, such as `pods` in `metrics.k8s.io`.
      if (!name || apiGroups.some((one) => one.includes('.') && !one.includes('/') && one !== GROUPS.get(name)))
        continue;
      const [group, side] = [GROUPS.get(name)!, at(role, `rules.${i}.resources.${j}`)];
      const isGranted = rules.some(
        (one) =>
          one.resources?.some((other) => other.startsWith(name)) &&
          one.apiGroups?.some((other) => other === group || other === '*'),
      );
      const groups = at(role, `rules.${i}.apiGroups`);
      const values = { name, group: group || '""', names: apiGroups.map((one) => one || '""').join(', ') };
      if (written === 'pods/logs')
        yield { variant: 'name', values: { name: 'pods/log' }, sides: [side], fixes: [change(side, 'pods/log')] };
      else if (!isGranted && name !== resource)
        yield { variant: 'name', values, sides: [side], fixes: [change(side, written.replace(resource, name))] };
      else if (!isGranted)
        yield {
          variant: 'group',
          values,
          sides: [groups, side],
          fixes: [
            {
              label: 'addTo',
              values: { name: values.group, to: 'apiGroups' },
              edits: [append(groups, apiGroups, group)],
            },
          ],
        };
      else if (!isClusterWide && CLUSTER_SCOPED.test(name)) yield { variant: 'scope', sides: [side] };
    }
}

export function* roles(cluster: Cluster): Generator<Mistake> {
  for (const role of cluster.own('Role', 'ClusterRole')) {
    const bindings = bindingsIn(cluster).filter((one) => roleOf(cluster, one) === role);
    const users = workloadsIn(cluster).filter((one) =>
      bindingsOf(cluster, one.namespace, accountOf(one)).some((binding) => bindings.includes(binding)),
    );
    if (users.length === 0) continue;
    for (const cause of wrongRules(
      role,
      bindings.some(({ kind }) => kind === 'ClusterRoleBinding'),
    ))
      yield {
        rule: 'role',
        ...cause,
        sides: cause.variant === 'scope' ? [...cause.sides, at(bindings[0], 'kind')] : cause.sides,
        ...evidenceOf(cluster, users),
      };
  }
}

/** Compares a request that the API server refused with what the pod's roles allow. */
export function* refusedRequests(cluster: Cluster): Generator<Mistake> {
  for (const workload of workloadsIn(cluster)) {
    const request = refusedRequest(cluster, workload);
    if (!request) continue;
    const bindings = bindingsOf(cluster, workload.namespace, accountOf(workload));
    const resource = present(request.resource, request.subresource).join('/');
    const values = { verb: request.verb, resource, name: accountOf(workload), workload: workload.name };
    const [common, account] = [
      { rule: 'forbidden', values, symptom: 'forbidden', affects: [nameOf(workload.object)] } as const,
      inPod(workload, 'serviceAccountName'),
    ];
    const allowing = bindings.filter((one) => rulesOf(roleOf(cluster, one)).some((rule) => ruleMatches(request, rule)));
    const role = bindings.map((one) => roleOf(cluster, one)).find(Boolean);
    if (allowing.length > 0) {
      // A reading doesn't say which namespace was asked for, and the binding may be newer than it.
      if (cluster.source.files && allowing.every(({ kind }) => kind === 'RoleBinding'))
        yield { ...common, variant: 'namespace', sides: [at(allowing[0], 'metadata.namespace'), account] };
    } else if (role) {
      const edits = [
        append(at(role, 'rules'), role.rules, {
          apiGroups: [request.group],
          resources: [resource],
          verbs: [request.verb],
        }),
      ];
      yield {
        ...common,
        variant: 'role',
        sides: [at(role, 'rules'), account],
        fixes: [{ label: 'allow', values, edits }],
      };
    } else yield { ...common, sides: [account] };
  }
}
