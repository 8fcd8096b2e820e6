// Turns recorded rules, lookups and policies into tables.
import type { NetworkPolicyPeer } from 'kubernetes-types/networking/v1.d.ts';
import type { FollowedPacket, ObjectRecord, ProxyRoute, ServiceRules } from '../../../protocol/index.ts';
import { keyOf, nameIn } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { Selector } from '../../../read-cluster/selectors.ts';
import { ipOf, isResolved, portOf, questionOf } from '../../../read-cluster/traced-requests.ts';
import { selectorFromLabelSelector } from '../../../simulation/apimachinery/labels.ts';
import { translate } from '../../i18n/index.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { Rule } from './access.ts';
import type { Row, Table } from './model.ts';
import type { Past } from './past.ts';

export function rulesTable(node: string, mode: ServiceRules['mode'] | undefined, rest: Partial<Table>): Table {
  const t = translate('networkView');
  const about = { name: t('rules.name', { node }), key: `${node}/kube-proxy` };
  const explanation = mode ? t(`rules.${mode}`) : '';
  return { kind: 'rules', title: t('rules.title'), note: mode, rows: [], explanation, ...about, ...rest };
}

/** The endpoints in a node's rules, with those that the Service no longer had marked as stale. */
export function endpointRows(past: Past, { service, endpoints }: ServiceRules, chosen: string | undefined): Row[] {
  const t = translate('networkView');
  const actual = past.endpoints(service);
  if (endpoints.length === 0) return [{ text: t('rules.noEndpoints'), tone: 'bad', isMarked: true }];
  return [...new Set([...endpoints, ...(chosen ? [chosen] : [])])].map((text) => {
    const pod = past.podAt(ipOf(text), Number(portOf(text)));
    const row = { text, isMarked: text === chosen, version: pod && versionOf(pod) };
    if (actual && !actual.includes(ipOf(text))) return { ...row, note: t('rules.stale'), tone: 'bad', isStruck: true };
    const isDead = pod && past.machine(nodeNameOf(pod) ?? '')?.powered === false;
    return isDead ? { ...row, note: t('rules.dead'), tone: 'bad' } : row;
  });
}

/** One row for each name that was tried. A name is asked for once for each record type. */
export function namesTable(names: readonly FollowedPacket[], server: ObjectRecord | undefined): Table {
  const t = translate('networkView');
  const rows = [...new Set(names.map(questionOf))].map((text): Row => {
    const queries = names.filter((one) => questionOf(one) === text);
    const { found = [], outcome } = queries.find(isResolved) ?? queries[0]!;
    const more = found.length > 1 ? ` +${found.length - 1}` : '';
    if (found.length > 0) return { text, note: `→ ${found[0]}${more}`, isMarked: true };
    if (outcome === 'open') return { text, note: t('dns.unknown'), isStruck: true };
    return outcome ? { text, note: t('dns.silent'), tone: 'bad' } : { text, note: t('dns.waiting') };
  });
  return { kind: 'names', title: t('dns.title'), note: names[0]?.asked, rows, server };
}

/** `path` is the request's host and path. */
export function routesTable({ kind, rules, matched, count }: ProxyRoute, path: string): Table {
  const t = translate('networkView');
  const objects = [...new Set(rules.map(({ object }) => object))];
  const key = rules[matched]?.object ?? (objects.length === 1 ? objects[0] : undefined);
  const rows: Row[] = rules.map((rule, at) => ({
    text: rule.host + rule.path,
    note: `→ ${nameIn(rule.service) || t('route.redirect')}`,
    isMarked: at === matched,
  }));
  if (matched < 0) rows.push({ text: t('route.none', { path }), tone: 'bad', isMarked: true });
  const title = `${kind === 'Gateway' && key ? 'HTTPRoute' : kind} ${nameIn(key ?? '')}`.trim();
  return { kind: 'routes', title, rows, omitted: count - rules.length, key: key || undefined };
}

export const selectorText = (selector: Selector): string =>
  selectorFromLabelSelector(selector).toString().replace('kubernetes.io/metadata.name=', '');

function peerText({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): string {
  const t = translate('networkView');
  const labels = namespaceSelector && selectorText(namespaceSelector);
  const namespaces = namespaceSelector && (labels ? t('policy.namespace', { labels }) : t('policy.allNamespaces'));
  const pods = podSelector && (selectorText(podSelector) || t('policy.allPods'));
  return ipBlock?.cidr ?? [pods, namespaces].filter(Boolean).join(', ');
}

export function policyTable(policy: ObjectRecord, isEnforced: boolean): Table {
  const t = translate('networkView');
  const { spec = {}, metadata } = policy.object;
  const rows = ((spec.policyTypes ?? []) as readonly string[]).flatMap((type) => {
    const direction = type === 'Egress' ? 'egress' : 'ingress';
    const allowed = ((spec[direction] ?? []) as readonly Rule[]).flatMap(({ from, to = from, ports = [] }) => {
      const numbers = [...new Set(ports.flatMap(({ port }) => port ?? []))].map((port) => ` :${port}`).join('');
      return (to?.length ? to.map(peerText) : [t('policy.anywhere')]).map((peer) => peer + numbers);
    });
    const label = t(`policy.${direction}`);
    return (allowed.length > 0 ? allowed : [t('policy.nothing')]).map((peer) => ({ text: `${label} ${peer}` }));
  });
  const warning = isEnforced ? undefined : t('policy.unenforced');
  return { kind: 'policy', title: `NetworkPolicy ${metadata.name}`, rows, warning, key: keyOf(policy) };
}
