// NetworkPolicies that drop connections which the other objects set up.
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1.d.ts';
import { memoized } from '../../protocol/collections.ts';
import { portsOf } from '../../read-cluster/endpoints.ts';
import { labelsText } from '../../read-cluster/selectors.ts';
import { selectorFromLabelSelector } from '../../simulation/apimachinery/labels.ts';
import type { KubeObject, Typed } from '../../simulation/apimachinery/meta.ts';
import { type Direction, type Door, type End, PolicyRules } from '../../simulation/components/cni/policy/rules.ts';
import type { Cluster } from '../cluster.ts';
import { connectionsIn } from '../connections.ts';
import { portNumber } from '../listening.ts';
import type { Fix, Mistake } from '../model.ts';
import { routesIn } from '../routes.ts';
import { append, at, change, listText, nameOf, podLabel, present, set } from '../sides.ts';
import { routeSymptom, usersSymptom } from '../symptoms.ts';
import { selectedBy, serversOf, type Workload, workloadsIn } from '../workloads.ts';
import { evidenceOf } from './addresses.ts';
import { labelMismatch, workloadLike } from './selectors.ts';

const NAME_LABEL = 'kubernetes.io/metadata.name';
const PEERS = { ingress: 'from', egress: 'to' } as const;
type PolicyMistake = Omit<Mistake, 'rule'>;
type Rule = { readonly ports?: NetworkPolicyPort[] } & Partial<Record<'from' | 'to', NetworkPolicyPeer[]>>;

const rulesOf = memoized((policy: KubeObject) => new PolicyRules(policy as Typed<NetworkPolicy>));
const inNamespace = (name: string): NetworkPolicyPeer => ({
  namespaceSelector: { matchLabels: { [NAME_LABEL]: name } },
});

const endOf = (cluster: Cluster, pod: KubeObject): End => ({
  ip: pod.status?.podIP ?? '',
  pod: pod as End['pod'],
  namespaceLabels: cluster.get('Namespace', undefined, pod.metadata.namespace!)?.metadata.labels ?? {},
});

/** The policies that isolate a workload, if none of them allows the connection. Those with rules come first. */
function blocking(
  cluster: Cluster,
  { object, labels }: Workload,
  direction: Direction,
  peer: End,
  door: Door,
): KubeObject[] {
  const policies = cluster.beside(object, 'NetworkPolicy').filter((one) => rulesOf(one).isolates(labels, direction));
  const rankOf = ({ spec }: KubeObject): number =>
    2 * Number(Boolean(spec.podSelector?.matchLabels)) + Number(Boolean(spec[direction]));
  return policies.some((one) => rulesOf(one).allows(direction, peer, door))
    ? []
    : policies.sort((a, b) => rankOf(b) - rankOf(a));
}

/** The running pod and the port that a Service's port leads to. */
function targetOf(cluster: Cluster, service: KubeObject | undefined, wanted: number | string | undefined) {
  const [workload] = service ? selectedBy(cluster, service) : [];
  const pod = workload?.pods.find(({ status }) => status?.podIP);
  const index = pod
    ? portsOf(service!).findIndex(({ port, name }) => !wanted || port === wanted || name === wanted)
    : -1;
  if (index < 0) return undefined;
  const { targetPort = 0, protocol } = portsOf(service!)[index];
  const [port, end] = [portNumber(serversOf(cluster, workload), targetPort), endOf(cluster, pod!)];
  return port
    ? {
        workload,
        end,
        door: { port, protocol, target: end.pod } as Door,
        side: at(service!, `spec.ports.${index}.targetPort`),
      }
    : undefined;
}
type Target = NonNullable<ReturnType<typeof targetOf>>;

const allow = (policy: KubeObject, direction: Direction, name: string, rule: Rule): Fix => ({
  label: direction === 'ingress' ? 'allowFrom' : 'allowTo',
  values: { name },
  edits: [append(at(policy, `spec.${direction}`), policy.spec[direction], rule)],
});

/** A rule that allows the peer, but on another port. */
function wrongPort(
  policy: KubeObject,
  direction: Direction,
  peer: End,
  { door, side: target }: Target,
): PolicyMistake | undefined {
  const rules: Rule[] = policy.spec[direction] ?? [];
  const index = rules.findIndex(
    (rule) =>
      rule.ports?.every(({ port }) => port !== 53) &&
      rulesOf({ ...policy, spec: { ...policy.spec, [direction]: [rule] } }).allows(direction, peer, undefined),
  );
  if (index < 0) return undefined;
  const side = at(policy, `spec.${direction}.${index}.ports.0.port`);
  const values = {
    ports: listText(rules[index].ports!.map(({ port, protocol }) => `${port}/${protocol}`)),
    port: door.port,
  };
  return {
    variant: 'port',
    values,
    sides: [side, target],
    fixes: [
      side.value === String(door.port)
        ? set(at(policy, `spec.${direction}.${index}.ports.0.protocol`), door.protocol)
        : change(side, door.port),
    ],
  };
}

/** A peer that matches nothing, and so was most likely meant for the blocked one. */
function* wrongPeers(
  cluster: Cluster,
  policy: KubeObject,
  direction: Direction,
  end: End,
  workload?: Workload,
): Generator<PolicyMistake> {
  const { namespace = '', labels = {} } = end.pod!.metadata;
  for (const [i, rule] of ((policy.spec[direction] ?? []) as Rule[]).entries())
    for (const [j, { podSelector, namespaceSelector }] of (rule[PEERS[direction]] ?? []).entries()) {
      const path = `spec.${direction}.${i}.${PEERS[direction]}.${j}`;
      const [pods, namespaces] = [podSelector, namespaceSelector].map((one) => selectorFromLabelSelector(one ?? {}));
      const isDead = (kind: string, selector: typeof pods): boolean =>
        !cluster.ofKind(kind).some(({ metadata }) => selector.matches(metadata.labels ?? {}));
      const side = at(policy, `${path}.namespaceSelector`);
      const fix: Fix = {
        ...set(side, inNamespace(namespace).namespaceSelector),
        label: 'selectNamespace',
        values: { namespace },
      };
      if (pods.matches(labels) && isDead('Namespace', namespaces))
        yield {
          variant: 'namespaceLabels',
          values: { selector: String(namespaces), labels: labelsText(end.namespaceLabels), namespace },
          sides: [side, at(cluster.get('Namespace', undefined, namespace)!, 'metadata.labels')],
          fixes: [fix],
        };
      else if (
        workload &&
        podSelector?.matchLabels &&
        pods.matches(labels) &&
        !namespaceSelector &&
        namespace !== policy.metadata.namespace
      )
        yield {
          variant: 'namespace',
          sides: [at(policy, `${path}.podSelector`), at(workload.object, 'metadata.namespace')],
          fixes: [fix],
        };
      else if (workload && podSelector?.matchLabels && !podSelector.matchExpressions && isDead('Pod', pods)) {
        const found = labelMismatch(podSelector.matchLabels, workload, (key) =>
          at(policy, `${path}.podSelector.matchLabels`, key),
        );
        yield {
          variant: 'labels',
          values: { selector: String(pods), labels: labelsText(workload.labels) },
          sides: found.sides,
          fixes: present(found.fix),
        };
      }
    }
}

const nearMiss = (
  cluster: Cluster,
  policies: readonly KubeObject[],
  direction: Direction,
  peer: End,
  target: Target,
  workload?: Workload,
): PolicyMistake | undefined =>
  policies.flatMap((one) =>
    present(wrongPort(one, direction, peer, target), ...wrongPeers(cluster, one, direction, peer, workload)),
  )[0];

function blockedCall(cluster: Cluster, client: Workload, from: End, target: Target): PolicyMistake | undefined {
  for (const [direction, own, peer, end] of [
    ['egress', client, target.workload, target.end],
    ['ingress', target.workload, client, from],
  ] as const) {
    const policies = blocking(cluster, own, direction, end, target.door);
    if (policies.length === 0) continue;
    const selector = {
      podSelector: { matchLabels: ownLabels(peer) },
      ...(peer.namespace !== own.namespace && inNamespace(peer.namespace)),
    };
    const fixes = [
      allow(policies[0], direction, peer.name, { [PEERS[direction]]: [selector], ports: [{ port: target.door.port }] }),
    ];
    return (
      nearMiss(cluster, policies, direction, end, target, peer) ?? {
        variant: direction,
        values: { labels: labelsText(peer.labels) },
        sides: [{ ...at(policies[0], `spec.${direction}`), value: peer.name, label: 'blocks' }, podLabel(peer)],
        fixes,
      }
    );
  }
  return undefined;
}

export function* blockedCalls(cluster: Cluster): Generator<Mistake> {
  if (cluster.own('NetworkPolicy').length === 0) return;
  const dns = cluster.ofKind('Pod').find(({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-dns');
  for (const connection of connectionsIn(cluster)) {
    const {
      program: { workload },
      service,
      port,
      host,
      call,
      side,
      isForBrowser,
      isClear,
    } = connection;
    const [pod, target] = [workload.pods.find(({ status }) => status?.podIP), targetOf(cluster, service, port)];
    // Some clusters have a network plugin that ignores policies.
    const isEnforced = call?.stopped ?? (cluster.source.files && call?.outcome !== 'ok');
    if (!pod || isForBrowser || !isEnforced || host === 'localhost' || !(service ?? call ?? isClear)) continue;
    const [evidence, values] = [
      evidenceOf(cluster, connection),
      { from: workload.name, to: target?.workload.name, host },
    ];
    const server = dns && !/^\d/.test(host) && endOf(cluster, dns);
    const [policy] = server
      ? blocking(cluster, workload, 'egress', server, { port: 53, protocol: 'UDP', target: server.pod })
      : [];
    const rule = {
      to: [inNamespace('kube-system')],
      ports: ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol })),
    };
    const cause: PolicyMistake | false | undefined = policy
      ? {
          variant: 'dns',
          sides: [at(policy, policy.spec.egress ? 'spec.egress' : 'spec.policyTypes'), side],
          fixes: [allow(policy, 'egress', 'DNS', rule)],
        }
      : target && target.workload !== workload && blockedCall(cluster, workload, endOf(cluster, pod), target);
    const isolated = cause && cause.sides[0].field!.includes('ingress') && nameOf(target!.workload.object);
    if (cause)
      yield {
        rule: 'policy',
        ...evidence,
        ...cause,
        affects: present(isolated, ...evidence.affects!),
        values: { ...values, ...cause.values },
      };
  }
}

/** Users who come through an ingress controller, or from outside the cluster. */
export function* blockedUsers(cluster: Cluster): Generator<Mistake> {
  if (cluster.own('NetworkPolicy').length === 0) return;
  for (const route of routesIn(cluster)) {
    const home = route.object.kind === 'Ingress' ? 'ingress-nginx' : 'nginx-gateway';
    const controller = cluster
      .ofKind('Pod')
      .find(({ metadata, status }) => metadata.namespace === home && status?.phase === 'Running');
    const [target, symptom] = [targetOf(cluster, route.service, route.port), routeSymptom(cluster, route)];
    if (!controller || !target || !symptom) continue;
    const policies = blocking(cluster, target.workload, 'ingress', endOf(cluster, controller), target.door);
    if (policies.length === 0) continue;
    const cause: PolicyMistake = nearMiss(cluster, policies, 'ingress', endOf(cluster, controller), target) ?? {
      variant: 'controller',
      sides: [at(policies[0], 'spec.ingress'), at(route.object, `${route.field}.name`)],
      fixes: [allow(policies[0], 'ingress', home, { from: [inNamespace(home)] })],
    };
    const assumes = cause.variant === 'port' ? undefined : cluster.source.files && 'controller';
    yield {
      rule: 'policy',
      ...cause,
      values: { from: home, to: target.workload.name, ...cause.values },
      symptom,
      assumes,
      affects: [nameOf(route.service!)],
    };
  }
  for (const stream of cluster.source.streams ?? []) {
    const service = cluster.get('Service', ...(stream.service.split('/') as [string, string]));
    const [target, symptom] = [targetOf(cluster, service, stream.port), usersSymptom(cluster, (one) => one === stream)];
    const outsider: End = { ip: '198.51.100.1', pod: undefined, namespaceLabels: {} };
    const [policy] = target && symptom ? blocking(cluster, target.workload, 'ingress', outsider, target.door) : [];
    if (!policy) continue;
    const fixes: Fix[] = [
      {
        ...allow(policy, 'ingress', String(target!.door.port), { ports: [{ port: target!.door.port }] }),
        label: 'allowAll',
      },
    ];
    const cause: PolicyMistake = wrongPort(policy, 'ingress', outsider, target!) ?? {
      variant: 'users',
      sides: [at(policy, 'spec.ingress'), at(service!, 'spec.type')],
      fixes,
    };
    yield { rule: 'policy', ...cause, values: { to: target!.workload.name, ...cause.values }, symptom };
  }
}

/** A policy or a disruption budget whose selector just misses a workload. */
export function* idleSelectors(cluster: Cluster): Generator<Mistake> {
  for (const object of cluster.own('NetworkPolicy', 'PodDisruptionBudget')) {
    const field = object.kind === 'NetworkPolicy' ? 'podSelector' : 'selector';
    const { matchLabels, matchExpressions } = object.spec?.[field] ?? {};
    const selector = selectorFromLabelSelector({ matchLabels });
    const near = workloadsIn(cluster).filter(({ namespace }) => namespace === object.metadata.namespace);
    if (
      matchExpressions ||
      near.some(
        ({ labels, pods }) =>
          selector.matches(labels) || pods.some(({ metadata }) => selector.matches(metadata.labels ?? {})),
      )
    )
      continue;
    const meant =
      matchLabels && workloadLike(matchLabels, '', near.length === 1 ? [{ ...near[0], services: [] }] : near);
    if (!meant) continue;
    const { sides, fix } = labelMismatch(matchLabels, meant, (key) => at(object, `spec.${field}.matchLabels`, key));
    yield {
      rule: 'selector',
      values: { selector: labelsText(matchLabels), labels: labelsText(meant.labels) },
      sides,
      assumes: 'intent',
      fixes: present(fix),
    };
  }
}

/** A Job's pods are selected by its name only if the user gave them no label, because a name changes more often. */
function ownLabels({ labels }: Workload): Workload['labels'] {
  const own = Object.entries(labels).filter(([key]) => !/(^|\/)job-name$/.test(key));
  return own.length > 0 ? Object.fromEntries(own) : labels;
}
