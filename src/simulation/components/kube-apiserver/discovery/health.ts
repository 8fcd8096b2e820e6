import { compareStrings } from '../../../apimachinery/equality.ts';
import type { NonResourceResponse } from '../../../apimachinery/request.ts';
import type { Process } from '../../../engine/index.ts';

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
 * Serves `/healthz`, `/livez` and `/readyz`, and their individual checks. A failure has the status 500 and lists every
 * check. `checkEtcd` is called only if the answer depends on it.
 * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/server/healthz/healthz.go, handleRootHealth.
 * Differs: of the API server's health checks, only those for etcd can fail.
 */
export function* health(
  [name, ...path]: readonly string[],
  search: string,
  checkEtcd: () => Process<boolean>,
): Process<NonResourceResponse> {
  const ready = name === 'readyz';
  const checks = [...first, ...(ready ? onlyReady : []), ...hooks, ...last, ...(ready ? ['shutdown'] : [])];
  if (path.length > 0) {
    const check = path.join('/');
    if (!checks.includes(check)) return text(404, '404 page not found\n');
    return !needsEtcd(check) || (yield* checkEtcd()) ? text(200, 'ok') : text(500, ETCD_ERROR);
  }
  const parameters = search.split('&').map((pair) => pair.split('='));
  const excluded = parameters.filter(([key]) => key === 'exclude').map(([, value = '']) => value);
  const passed = !checks.some((one) => needsEtcd(one) && !excluded.includes(one)) || (yield* checkEtcd());
  if (passed && !parameters.some(([key]) => key === 'verbose')) return text(200, 'ok');
  const unknown = excluded
    .filter((one) => !checks.includes(one))
    .sort(compareStrings)
    .map((one) => `"${one}"`);
  const lines = checks.map((one) => {
    if (excluded.includes(one)) return `[+]${one} excluded: ok\n`;
    return passed || !needsEtcd(one) ? `[+]${one} ok\n` : `[-]${one} failed: reason withheld\n`;
  });
  const warning =
    unknown.length > 0 ? `warn: some health checks cannot be excluded: no matches for ${unknown.join(', ')}\n` : '';
  return text(passed ? 200 : 500, `${lines.join('')}${warning}${name} check ${passed ? 'passed' : 'failed'}\n`);
}

const ETCD_ERROR = 'internal server error: error getting data from etcd: context deadline exceeded\n';

const needsEtcd = (check: string): boolean => check.startsWith('etcd');

export const text = (code: number, body: string): NonResourceResponse => ({
  code,
  contentType: 'text/plain; charset=utf-8',
  body,
});
