import type { NetworkPolicy, NetworkPolicyPort, NetworkPolicySpec } from 'kubernetes-types/networking/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, mapSame } from '../fill.ts';
import { selectorText } from '../label-validation.ts';
import { generationOnly } from '../strategies.ts';
import { deferred } from '../lazy.ts';

/** Source: kubernetes v1.32 pkg/registry/networking/networkpolicy/strategy.go. */
export const networkPolicyKind = declareKind<Typed<NetworkPolicy>>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'NetworkPolicy',
  resource: 'networkpolicies',
  shortNames: ['netpol'],
  categories: [],
  namespaced: true,
  subresources: [],
  etcdPrefix: 'networkpolicies',
  default: (policy) => changeField(policy, 'spec', defaultSpec),
  strategy: {
    ...generationOnly(),
    validate: deferred('validateNetworkPolicy'),
    validateUpdate: (policy, old) => (policy.spec === old.spec ? [] : deferred('validateNetworkPolicy')(policy)),
  },
  printer: {
    columns: [
      nameColumn,
      column('Pod-Selector', 'podSelector selects the pods to which this NetworkPolicy object applies.'),
      ageColumn,
    ],
    row: ({ metadata, spec }, nowUs) => [
      metadata.name ?? '',
      selectorText(spec?.podSelector),
      ageOf(metadata.creationTimestamp, nowUs),
    ],
  },
});

/** Source: kubernetes v1.32 pkg/apis/networking/v1/defaults.go. */
function defaultSpec(spec: NetworkPolicySpec): NetworkPolicySpec {
  const policyTypes = spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'];
  const result = spec.policyTypes?.length ? spec : { ...spec, policyTypes };
  const defaultPort = (port: NetworkPolicyPort) => fill(port, { protocol: 'TCP' });
  const ingress = changeField(result, 'ingress', (rules) =>
    mapSame(rules, (rule) => changeField(rule, 'ports', (ports) => mapSame(ports, defaultPort))),
  );
  return changeField(ingress, 'egress', (rules) =>
    mapSame(rules, (rule) => changeField(rule, 'ports', (ports) => mapSame(ports, defaultPort))),
  );
}
