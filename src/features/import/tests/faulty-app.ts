// A generated app of any size with a mix of mistakes, for measuring `kubeglass check`.
import { core, deployment, joined } from './manifests.ts';

const PORT = 'ports: [{containerPort: 8080}]';
const USUAL = `${PORT}\nresources: {requests: {cpu: 50m, memory: 64Mi}}\nreadinessProbe: {httpGet: {port: 8080}}`;

const service = (port = 8080, label = 'web'): string =>
  core('Service', 'web', `spec: {selector: {app: ${label}}, ports: [{port: ${port}}]}`);

/** Each is a Deployment with its Service, and has one mistake. */
const FAULTY: readonly (readonly string[])[] = [
  [
    deployment(`${USUAL}\nenvFrom: [{configMapRef: {name: web-setings}}]`),
    service(),
    core('ConfigMap', 'web-settings', 'data: {MODE: live}'),
  ],
  [deployment(USUAL), service(8080, 'web-app')],
  [deployment('readinessProbe: {tcpSocket: {port: 8080}}', '', 'nginx'), service(80)],
  [
    deployment(`${USUAL}\nenv: [{name: TOKEN, valueFrom: {secretKeyRef: {name: web, key: TOKEN}}}]`),
    service(),
    core('Secret', 'web', 'stringData: {token: abc}'),
  ],
  [deployment('', '', 'postgres'), service(5432)],
  [
    deployment(
      `${USUAL}\nvolumeMounts: [{name: data, mountPath: /data}]`,
      'volumes: [{name: data, persistentVolumeClaim: {claimName: web}}]',
    ),
    service(),
    core(
      'PersistentVolumeClaim',
      'web',
      'spec: {storageClassName: standrd, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
    ),
  ],
  [deployment(`${USUAL}\ncomand: [serve]`), service()],
  [deployment(`${PORT}\nresources: {limits: {memory: 128m}}`), service()],
  [deployment(`${PORT}\nreadinessProbe: {httpGet: {port: http}}`), service()],
  [deployment('securityContext: {runAsNonRoot: true}', '', 'nginx'), service(80)],
];

const AREAS = 'cart order stock price user search mail audit report invoice ticket review coupon media ledger';
const ROLES = 'reader writer sync export cleaner router indexer notifier planner archive';

/** Up to 150 Deployments with Services, of which up to ten have a mistake. Users reach the first through an Ingress. */
export function faultyApp(deployments: number, mistakes: number): string {
  const names = ROLES.split(' ').flatMap((role) => AREAS.split(' ').map((area) => `${area}-${role}`));
  const apps = names.slice(0, deployments).map((name, index) => {
    const calls = index % 5 === 0 ? `\nenv: [{name: API_URL, value: "http://${names[index + 1]}:8080"}]` : '';
    const documents = FAULTY.slice(0, mistakes)[deployments - 1 - index] ?? [deployment(USUAL + calls), service()];
    return joined(...documents).replace(/\bweb\b/g, name);
  });
  const backend = `defaultBackend: {service: {name: ${names[0]}, port: {number: 8080}}}`;
  return joined(...apps, core('Ingress', 'shop', `spec: {${backend}}`).replace('v1', 'networking.k8s.io/v1'));
}
