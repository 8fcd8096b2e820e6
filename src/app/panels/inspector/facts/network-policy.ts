import type { NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1.d.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import type { Selector } from '../../../../read-cluster/selectors.ts';
import { selectorFromLabelSelector } from '../../../../simulation/apimachinery/labels.ts';
import { type Fact, type FieldName, facts, type Section } from './fact.ts';

interface Rule {
  readonly from?: readonly NetworkPolicyPeer[];
  readonly to?: readonly NetworkPolicyPeer[];
  readonly ports?: readonly NetworkPolicyPort[];
}

/** Lists a NetworkPolicy's rules. */
export function networkPolicyFacts({ object }: ObjectRecord): readonly Section[] {
  const { podSelector = {}, policyTypes = [], ingress = [], egress = [] } = object['spec'] ?? {};
  return [
    {
      title: 'network',
      facts: [
        ...facts(['Selector', selectorText(podSelector) || '{}'], ['Policy Types', policyTypes.join(', ')]),
        ...(policyTypes.includes('Ingress') ? rules('From', ingress) : []),
        ...(policyTypes.includes('Egress') ? rules('To', egress) : []),
      ],
    },
  ];
}

function rules(field: FieldName & ('From' | 'To'), list: readonly Rule[]): Fact[] {
  if (list.length === 0) return [{ label: field, field, value: '[]', tone: 'bad' }];
  return list.map(({ from, to, ports = [] }) => {
    const peers = from ?? to ?? [];
    return {
      label: field,
      field,
      value: peers.length === 0 ? '*' : peers.map(peerText).join(' | '),
      ...(ports.length === 0 ? {} : { note: ports.map(portText).join(', ') }),
    };
  });
}

function peerText({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer): string {
  if (ipBlock) return [ipBlock.cidr, ...(ipBlock.except ?? []).map((cidr) => `except ${cidr}`)].join(' ');
  const pods = podSelector && `podSelector ${selectorText(podSelector) || '{}'}`;
  const namespaces = namespaceSelector && `namespaceSelector ${selectorText(namespaceSelector) || '{}'}`;
  return [pods, namespaces].filter(Boolean).join(', ');
}

const portText = ({ protocol = 'TCP', port, endPort }: NetworkPolicyPort): string =>
  [protocol, port === undefined ? '' : endPort === undefined ? port : `${port}–${endPort}`].filter(Boolean).join(' ');

const selectorText = (selector: Selector): string => selectorFromLabelSelector(selector).toString();
