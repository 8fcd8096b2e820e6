import { compareStrings } from '../../../apimachinery/equality.ts';
import type { NonResourceResponse } from '../../../apimachinery/request.ts';

const first = ['ping', 'log', 'etcd'];
const onlyReady = ['etcd-readiness', 'informer-sync'];
const hooks = [
  'start-apiserver-admission-initializer',
  'generic-apiserver-start-informers',
  'priority-and-fairness-config-consumer',
  'priority-and-fairness-filter',
  'storage-object-count-tracker-hook',
  'start-apiextensions-informers',
  'start-apiextensions-controllers',
  'crd-informer-synced',
  'start-system-namespaces-controller',
  'start-cluster-authentication-info-controller',
  'start-kube-apiserver-identity-lease-controller',
  'start-kube-apiserver-identity-lease-garbage-collector',
  'start-legacy-token-tracking-controller',
  'start-service-ip-repair-controllers',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
  'aggregator-reload-proxy-client-cert',
  'start-kube-aggregator-informers',
  'apiservice-status-local-available-controller',
  'apiservice-status-remote-available-controller',
  'apiservice-registration-controller',
  'apiservice-discovery-controller',
  'kube-apiserver-autoregistration',
].map((name) => `poststarthook/${name}`);
const last = [
  'autoregister-completion',
  'poststarthook/apiservice-openapi-controller',
  'poststarthook/apiservice-openapiv3-controller',
];

/**
 * Serves `/healthz`, `/livez` and `/readyz`, and their individual checks. A server that responds is always healthy.
 * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/server/healthz/healthz.go, handleRootHealth.
 */
export function health([name, ...check]: readonly string[], search: string): NonResourceResponse {
  const ready = name === 'readyz';
  const checks = [...first, ...(ready ? onlyReady : []), ...hooks, ...last, ...(ready ? ['shutdown'] : [])];
  if (check.length > 0) return checks.includes(check.join('/')) ? text(200, 'ok') : text(404, '404 page not found\n');
  const parameters = search.split('&').map((pair) => pair.split('='));
  if (!parameters.some(([key]) => key === 'verbose')) return text(200, 'ok');
  const excluded = parameters.filter(([key]) => key === 'exclude').map(([, value = '']) => value);
  const unknown = excluded
    .filter((one) => !checks.includes(one))
    .sort(compareStrings)
    .map((one) => `"${one}"`);
  const lines = checks.map((one) => `[+]${one} ${excluded.includes(one) ? 'excluded: ' : ''}ok\n`);
  const warning =
    unknown.length > 0 ? `warn: some health checks cannot be excluded: no matches for ${unknown.join(', ')}\n` : '';
  return text(200, `${lines.join('')}${warning}${name} check passed\n`);
}

const text = (code: number, body: string): NonResourceResponse => ({
  code,
  contentType: 'text/plain; charset=utf-8',
  body,
});
