import type { Ingress } from 'kubernetes-types/networking/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn } from '../columns.ts';
import { balancerAddresses } from '../core/service/printer.ts';
import { declareKind } from '../declare.ts';
import { fill } from '../fill.ts';
import { specAndStatus } from '../strategies.ts';
import { deferred } from '../lazy.ts';

/** Source: kubernetes v1.32 pkg/registry/networking/ingress/strategy.go; pkg/printers/internalversion/printers.go, printIngress. */
export const ingressKind = declareKind<Typed<Ingress>>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'Ingress',
  resource: 'ingresses',
  shortNames: ['ing'],
  categories: [],
  namespaced: true,
  subresources: ['status'],
  etcdPrefix: 'ingress',
  default: (ingress) => fill(ingress, { status: { loadBalancer: {} } }),
  strategy: {
    ...specAndStatus(),
    prepareForCreate: (ingress) => ({
      ...ingress,
      status: { loadBalancer: {} },
      metadata: { ...ingress.metadata, generation: 1 },
    }),
    validate: deferred('validateIngressCreate'),
    validateUpdate: (ingress, old, release) =>
      ingress.spec === old.spec ? [] : deferred('validateIngress')(ingress, release),
    validateStatusUpdate: deferred('validateIngressStatus'),
    warningsOnCreate: classWarnings,
  },
  printer: {
    columns: [
      nameColumn,
      column('Class', 'The name of the IngressClass resource that should be used for additional configuration'),
      column('Hosts', 'Hosts that incoming requests are matched against before the ingress rule'),
      column('Address', 'Address is a list containing ingress points for the load-balancer'),
      column('Ports', 'Ports of TLS configurations that open'),
      ageColumn,
    ],
    row: ({ metadata, spec, status }, nowUs) => [
      metadata.name ?? '',
      spec?.ingressClassName ?? '<none>',
      hostText(spec),
      balancerAddresses(status?.loadBalancer?.ingress).join(','),
      spec?.tls?.length ? '80, 443' : '80',
      ageOf(metadata.creationTimestamp, nowUs),
    ],
  },
});

function hostText(spec: Ingress['spec']): string {
  const rules = spec?.rules ?? [];
  const hosts: string[] = [];
  let more = false;
  for (const { host } of rules) {
    more ||= hosts.length === 3;
    if (!more && host) hosts.push(host);
  }
  if (hosts.length === 0) return '*';
  return more ? `${hosts.join(',')} + ${rules.length - 3} more...` : hosts.join(',');
}

/** Source: kubernetes v1.32 pkg/registry/networking/ingress/strategy.go, WarningsOnCreate. */
function classWarnings(ingress: Typed<Ingress>): string[] {
  if (ingress.metadata.annotations?.['kubernetes.io/ingress.class'] === undefined) return [];
  return ['annotation "kubernetes.io/ingress.class" is deprecated, please use \'spec.ingressClassName\' instead'];
}
