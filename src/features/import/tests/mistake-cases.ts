// Small manifests with one mistake each, by `rule.variant`, and some that only look as if they had one.
import { core, deployment, job, joined } from './manifests.ts';

const GROUPS = [
  [/^(Deployment|StatefulSet|DaemonSet)$/, 'apps/v1'],
  [/^(Ingress|NetworkPolicy)$/, 'networking.k8s.io/v1'],
  [/^(Gateway|HTTPRoute)$/, 'gateway.networking.k8s.io/v1'],
  [/Role/, 'rbac.authorization.k8s.io/v1'],
  [/Autoscaler/, 'autoscaling/v2'],
  [/StorageClass/, 'storage.k8s.io/v1'],
] as const;

const object = (kind: string, name: string, rest = ''): string =>
  core(kind, name, rest).replace('v1', GROUPS.find(([kinds]) => kinds.test(kind))?.[1] ?? 'v1');
const withSpec = (kind: string, name: string, spec: string): string => object(kind, name, `spec: {${spec}}`);

const PORT = 'ports: [{containerPort: 8080}]\n';
const app = (container = '', pod = ''): string => deployment(PORT + container, pod);
const nginx = (container = '', pod = ''): string => deployment(container, pod, 'nginx');
const busybox = (container = '', pod = ''): string => deployment(container, pod, 'busybox');
const named = (name: string, text: string): string => text.replace(/\bweb\b/g, name);
const replicas = (count: number, text: string): string => text.replace('spec:', `$&\n  replicas: ${count}`);
const inOps = (text: string): string =>
  text.replace(/^metadata:\n/gm, '$&  namespace: ops\n').replace(/^metadata: \{/gm, '$&namespace: ops, ');
const service = (port = 'port: 80, targetPort: 8080', rest = 'selector: {app: web}'): string =>
  withSpec('Service', 'web', `ports: [{${port}}], ${rest}`);
const exposed = (port?: string): string => service(port, 'type: NodePort, selector: {app: web}');
const env = (name: string, value: string): string => `env: [{name: ${name}, value: "${value}"}]`;
const api = named('api', joined(app(), service()));
const calling = (url: string, name = 'API_URL'): string => joined(app(env(name, url)), exposed());
const backend = (name = 'web', port = 'number: 80', path = '/'): string =>
  `http: {paths: [{path: "${path}", pathType: ImplementationSpecific, backend: {service: {name: ${name}, port: {${port}}}}}]}`;
const ingress = (rule = backend(), annotation = ''): string =>
  withSpec(
    'Ingress',
    `in${annotation && `, annotations: {nginx.ingress.kubernetes.io/${annotation}}`}`,
    `rules: [{${rule}}]`,
  );
const gateway = (listener = ''): string =>
  withSpec(
    'Gateway',
    'edge',
    `gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP, ${listener}}]`,
  );
const route = (parent = 'name: edge', to = 'name: web, port: 80'): string =>
  withSpec('HTTPRoute', 'in', `parentRefs: [{${parent}}], hostnames: [a.example], rules: [{backendRefs: [{${to}}]}]`);
const site = joined(app(), service());
const policy = (rest: string, name = 'api'): string =>
  withSpec('NetworkPolicy', 'guard', `podSelector: {matchLabels: {app: ${name}}}, ${rest}`);
const mount = (path: string): string => `volumeMounts:\n  - name: v\n    mountPath: ${path}\n`;
const FILES = 'volumes: [{name: v, configMap: {name: files}}]';
const DISK = 'volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]';
const files = (name: string, text = 'x'): string => object('ConfigMap', 'files', `data: {${name}: "${text}"}`);
const claim = (rest = 'storageClassName: manual', mode = 'Once'): string =>
  withSpec(
    'PersistentVolumeClaim',
    'data',
    `accessModes: [ReadWrite${mode}], resources: {requests: {storage: 5Gi}}, ${rest}`,
  );
const volume = (size = '5Gi', rest = ''): string =>
  withSpec(
    'PersistentVolume',
    'disk',
    `storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: ${size}}, hostPath: {path: /a}, ${rest}`,
  );
const stores = app(mount('/data'), DISK);
const autoscaler = (target: string): string =>
  withSpec('HorizontalPodAutoscaler', 'scaler', `maxReplicas: 3, scaleTargetRef: {${target}}`);
const REQUEST = 'resources: {requests: {cpu: 100m}}';
const ACCOUNT = 'serviceAccountName: watcher';
const rbac = (
  rule = 'apiGroups: [""], resources: [pods]',
  subject = 'kind: ServiceAccount, name: watcher',
  role = 'kind: Role, name: reader',
): string =>
  joined(
    object('ServiceAccount', 'watcher'),
    object('Role', 'reader', `rules:\n  - {${rule}, verbs: [list]}`),
    object('RoleBinding', 'reads', `roleRef: {${role}}\nsubjects: [{${subject}}]`),
  );
const lists = (resource: string, pod = ACCOUNT): string =>
  deployment(`command: [sh, -c, "kubectl get ${resource} && sleep 9999"]`, pod, 'bitnami/kubectl');
const stateful = (serviceName: string): string =>
  named('db', app().replace('Deployment', 'StatefulSet').replace('spec:', `$&\n  serviceName: ${serviceName}`));
const hook = (script: string): string => `lifecycle: {postStart: {exec: {command: [sh, -c, "${script}"]}}}`;
const SECOND_NGINX = '  - {name: second, image: nginx}';
const postgres = (container = '', pod = ''): string =>
  deployment(`${env('POSTGRES_PASSWORD', 'a')}\n${container}`, pod, 'postgres');
const wordpress = (image: string): string =>
  joined(
    deployment('env: [{name: WORDPRESS_DB_PASSWORD, value: a}]', '', image),
    exposed('port: 80'),
    named(
      'mysql',
      deployment('env: [{name: MYSQL_ROOT_PASSWORD, value: a}, {name: MYSQL_DATABASE, value: wordpress}]', '', 'mysql'),
    ),
    named('mysql', service('port: 3306')),
  );
const hostPath = (path: string): string => `volumes: [{name: v, hostPath: {path: ${path}}}]`;
const peers = withSpec('Service', 'peers', `selector: {app: db}, ports: [{port: 8080}], clusterIP: None`);
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const term = (label: string): string =>
  `{${REQUIRED}: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: ${label}}}}]}`;
const reads = (kind: string, key = 'mode'): string =>
  app(`env: [{name: A, valueFrom: {${kind}KeyRef: {name: files, key: ${key}}}}]`);

/**
 * Each case starts with what it must give: the rule and its variant, `?` if it's only suspected, its symptom, and the
 * outcome of each fix that is offered.
 */
export const MISTAKE_CASES: readonly (readonly [expected: string, ...documents: string[]])[] = [
  ['missingObject.similar cannotStart works works', app('envFrom: [{configMapRef: {name: files-config}}]'), files('a')],
  ['missingObject.kind cannotStart works', reads('secret'), files('mode')],
  ['missingObject.namespace cannotStart works works', reads('configMap'), inOps(files('mode'))],
  ['missingObject.namespace requests works', site, inOps(ingress())],
  ['missingObject.similar requests works works', site, ingress(backend('web-svc'))],
  ['missingObject.similar noPods works', app('', `${ACCOUNT}-sa`), rbac()],
  ['missingObject.kind? untested', app('', ACCOUNT), rbac(undefined, undefined, 'kind: ClusterRole, name: reader')],
  [
    'missingObject.namespace? untested',
    app('', ACCOUNT),
    rbac(undefined, 'kind: ServiceAccount, name: watcher, namespace: ops'),
  ],
  [
    'missingObject.similar noScaling works works',
    app(REQUEST),
    autoscaler('apiVersion: apps/v1, kind: Deployment, name: web-app'),
  ],
  ['missingObject.kind noScaling works', app(REQUEST), autoscaler('apiVersion: apps/v1, kind: StatefulSet, name: web')],
  [
    'missingObject.similar pending works works',
    stores,
    claim('storageClassName: fast'),
    object('StorageClass', 'fast-ssd', 'provisioner: ebs.csi.aws.com'),
  ],
  ['missingObject.similar? untested untested', site, gateway(), route('name: edge-gateway')],
  [
    'missingKey cannotStart works works',
    reads('secret', 'MODE'),
    object('Secret', 'files', 'stringData: {mode: hunter2}'),
  ],
  [
    'missingKey.subPath? untested untested',
    app(`${mount('/etc/a.yml')}    subPath: app.yml`, FILES),
    files('app.yaml'),
  ],
  [
    'missingContainer untested',
    app(
      mount('/a'),
      'volumes: [{name: v, downwardAPI: {items: [{path: a, resourceFieldRef: {containerName: a, resource: limits.cpu}}]}}]',
    ),
  ],
  ['serviceLink? untested', named('vllm', site)],
  ['admission.unset noPods works', app(), withSpec('ResourceQuota', 'q', 'hard: {requests.cpu: 1}')],
  ['admission.quota noPods', replicas(3, app(REQUEST)), withSpec('ResourceQuota', 'q', 'hard: {requests.cpu: 200m}')],
  ['admission.range noPods', app(REQUEST), withSpec('LimitRange', 'q', 'limits: [{type: Container, max: {cpu: 50m}}]')],
  [
    'admission.security noPods',
    inOps(app()),
    object('Namespace', 'ops, labels: {pod-security.kubernetes.io/enforce: restricted}'),
  ],
  ['claim.size pending works works', stores, claim(), volume('3900Mi')],
  ['claim.modes pending works works', stores, claim(undefined, 'Many'), volume()],
  ['claim.class pending works works', stores, claim('storageClassName: manuel'), volume()],
  ['claim.class? unusedVolume works works', stores, claim(''), volume()],
  [
    'claim.labels pending works works',
    stores,
    claim('storageClassName: manual, selector: {matchLabels: {a: b}}'),
    volume(),
  ],
  ['claim.reserved pending works', stores, claim(), volume('5Gi', 'claimRef: {namespace: ops, name: data}')],
  ['claim.taken pending', stores, claim(), claim().replace('name: data', 'name: logs'), volume()],
  [
    'claim.manual? pending',
    stores,
    claim(),
    object('StorageClass', 'manual', 'provisioner: kubernetes.io/no-provisioner'),
  ],
  ['sharedClaim.ReadWriteOnce? untested untested', replicas(3, stores), claim('')],
  ['requests.unit? pending works', app('resources: {limits: {cpu: 100}}')],
  ['requests.cpu? pending', app('resources: {requests: {cpu: 68400m}}')],
  ['requests.cpu? pending', app('resources: {requests: {cpu: 5100m}, limits: {cpu: 500}}')],
  ['requests? pending works', app('resources: {requests: {memory: 512Gi}}')],
  ['requests.full? pending', replicas(4, app('resources: {requests: {cpu: 3}}'))],
  ['placement.value? pending', app('', 'nodeSelector: {kubernetes.io/hostname: minikube}')],
  ['placement.nodeName? cannotStart works', app('', 'nodeName: minikube')],
  ['placement.antiAffinity? pending works', replicas(4, app('', `affinity: {podAntiAffinity: ${term('web')}}`))],
  ['placement.affinity? pending works', app('', `affinity: {podAffinity: ${term('API')}}`), api],
  ['placement.hostPort? pending works works', replicas(4, nginx('ports: [{containerPort: 80, hostPort: 80}]'))],
  ['memoryLimit.heap?', app('args: [-Xmx2g]\nresources: {limits: {memory: 1Gi}}')],
  ['memoryLimit.unit cannotStart works', app('resources: {limits: {memory: 128m}}')],
  [
    'memoryLimit restarts works',
    deployment(`${env('MYSQL_ROOT_PASSWORD', 'a')}\nresources: {limits: {memory: 64Mi}}`, '', 'mysql'),
  ],
  ['shell jobFailed works', job('["echo hi; echo ho"]')],
  ['shell cannotStart works', busybox('args:\n  - sleep 9999')],
  ['shell? untested', app('command: [npm start]')],
  ['shell notReady works', nginx('readinessProbe: {exec: {command: [cat /etc/hosts]}}')],
  ['shell.flag restarts works', busybox('command: [sh]\nargs: [sleep 9999]')],
  ['shell.extra restarts works', busybox('command: [sh, -c]\nargs:\n  - sleep\n  - "9999"')],
  ['shell.operator restarts works', busybox('command: [echo, hi, "&&", sleep, "9999"]')],
  ['argument? untested', app('args: [--level debug]')],
  ['argument.entrypoint cannotStart works', deployment('command: [--appendonly, "yes"]', '', 'redis')],
  ['variable? untested', app(`args: [--level=$LEVEL]\n${env('LEVEL', 'debug')}`)],
  ['variable.later? untested', app('env:\n  - name: A\n    value: $(B)\n  - name: B\n    value: b')],
  ['requiredVariable restarts works', deployment('', '', 'postgres')],
  ['requiredVariable.similar restarts works', deployment(env('DB_PASSWORD', 'a'), '', 'mysql')],
  ['noProgram cannotStart works', busybox('command: [/bin/bash, -c, sleep 9999]')],
  ['exits.image restarts works', busybox()],
  ['endlessInit notReady works', app('', 'initContainers: [{name: cache, image: redis}]')],
  [
    'hidingMount.filesNeeded restarts works',
    nginx(mount('/etc/nginx'), FILES),
    files('nginx.conf', 'events {} http { include /etc/nginx/mime.types; }'),
  ],
  [
    'hidingMount.filesNeeded restarts works',
    nginx(mount('/etc/nginx'), FILES),
    files('a.conf', 'server { listen 8080; return 200; }'),
    service(),
  ],
  [
    'dataDirectory.missed? untested',
    deployment(mount('/var/lib/postgresql/data\n    subPath: a') + env('POSTGRES_PASSWORD', 'a'), DISK, 'postgres:18'),
    claim(''),
  ],
  [
    'dataDirectory.missed? untested',
    deployment(mount('/var/lib/postgres/data') + env('POSTGRES_PASSWORD', 'a'), DISK, 'postgres:16'),
    claim(''),
  ],
  ['hidingMount.files? untested', app(mount('/app'), FILES), files('a.json')],
  [
    'hidingMount.emptyNeeded? requests',
    nginx(mount('/usr/share/nginx/html'), 'volumes: [{name: v}]'),
    exposed('port: 80'),
  ],
  ['directoryMount restarts works', nginx(mount('/etc/nginx/nginx.conf'), FILES), files('nginx.conf', 'events {}')],
  [
    'dataDirectory restarts works',
    deployment(mount('/var/lib/postgresql/data') + env('POSTGRES_PASSWORD', 'a'), DISK, 'postgres:16'),
    claim(''),
  ],
  ['readOnly restarts works works', nginx('securityContext: {readOnlyRootFilesystem: true}')],
  [
    'fileMode restarts works',
    busybox(`${mount('/s')}command: [/s/a.sh]`, FILES),
    files('a.sh', '#!/bin/sh\\nsleep 9999'),
  ],
  ['user restarts works', nginx('securityContext: {runAsUser: 1000}')],
  ['user.root cannotStart works', nginx('securityContext: {runAsNonRoot: true}')],
  [
    'user.volume restarts works',
    busybox(`${mount('/d')}securityContext: {runAsUser: 7}\ncommand: [sh, -c, "touch /d/a && sleep 9999"]`, DISK),
    claim(''),
  ],
  [
    'configFile restarts works',
    nginx(`${mount('/etc/nginx/nginx.conf')}    subPath: a`, FILES),
    files('a', 'server { listen 80; }'),
  ],
  [
    'probePort.service? restarts works',
    app('livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 15}'),
    exposed(),
  ],
  ['probePort? untested', app('readinessProbe: {httpGet: {port: 3000}}')],
  ['probePort.listens notReady works', nginx('readinessProbe: {tcpSocket: {port: 8080}}')],
  ['probePort.listens restarts works', nginx('livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}')],
  [
    'probePort.listens notReady works',
    nginx('ports: [{name: a, containerPort: 81}]\nreadinessProbe: {httpGet: {port: a}}'),
  ],
  ['probePort.name notReady works', app('readinessProbe: {httpGet: {port: http}}')],
  ['probe.path restarts works', nginx('livenessProbe: {httpGet: {port: 80, path: /healthz}}')],
  ['probe.host notReady works', nginx('readinessProbe: {httpGet: {port: 80, host: 127.0.0.1}}')],
  ['probe.scheme notReady works', nginx('readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}')],
  ['probe.protocol notReady works', deployment('readinessProbe: {httpGet: {port: 6379}}', '', 'redis')],
  ['probe.command notReady', busybox('command: [sleep, "9999"]\nreadinessProbe: {exec: {command: [curl, localhost]}}')],
  [
    'earlyProbe.expected restarts works',
    busybox('command: [sh, -c, "sleep 90; httpd -f -p 80"]\nlivenessProbe: {tcpSocket: {port: 80}}'),
  ],
  ['gateway.section untested', site, gateway(), route('name: edge, sectionName: web')],
  ['gateway.namespace requests works', site, inOps(gateway()), route('name: edge, namespace: ops')],
  ['gateway.host requests works works', site, gateway('hostname: b.example'), route()],
  ['gateway.grant requests', inOps(site), gateway(), route(undefined, 'name: web, namespace: ops, port: 80')],
  ['splitRule? untested', site, ingress(`host: a.example}, {${backend()}`)],
  ['routePort requests works works', site, ingress(backend('web', 'number: 81'))],
  ['routePort requests works works', site, ingress(backend('web', 'name: http'))],
  ['routePort.target? untested untested', site, ingress(backend('web', 'number: 8080'))],
  ['routePort.target requests works works', site, gateway(), route(undefined, 'name: web, port: 8080')],
  ['backendProtocol? untested', site.replaceAll('8080', '8443'), ingress()],
  ['rewrite? requests works', nginx(), service('port: 80'), ingress(backend('web', undefined, '/shop'))],
  ['rewrite.group?', site, ingress(backend('web', undefined, '/shop'), 'rewrite-target: /$2')],
  ['rewrite.regex? requests works', site, ingress(backend('web', undefined, '/*'))],
  ['selector requests works works', app(), service(undefined, 'selector: {app: wbe}')],
  ['selector requests works works', app(), service(undefined, 'selector: {app: web, tier: front}')],
  ['selector requests works works', app(), service(undefined, 'selector: {run: web}')],
  ['selector.namespace requests works works', inOps(app()), service()],
  ['selector.missing? noEndpoints works', app(), service(undefined, '')],
  ['selector.other? untested', site, api.replace('{app: api}', '{app: web}')],
  ['selector.none? requests', service()],
  ['selector? untested', app(), policy('ingress: [{}]', 'Web')],
  [
    'wideSelector someRequests works',
    ...[nginx(), named('docs', deployment('', '', 'nginxinc/nginx-unprivileged'))].map((one) =>
      one.replace('labels:', '$&\n        shop: a'),
    ),
    service('port: 80', 'selector: {shop: a}'),
  ],
  ['targetPort.despite requests works', nginx(PORT), service()],
  ['targetPort.seen? requests works', nginx(env('PORT', '8080')), service()],
  ['targetPort.declared? requests works untested', app(), service('port: 80')],
  ['targetPort.setting? untested untested', app(env('PORT', '3000')), service()],
  ['targetPort.unnamed requests works works', app(), service('port: 80, targetPort: http')],
  ['protocol? untested untested', app(), service('port: 8080, protocol: UDP')],
  ['loopback.default?', app('command: [flask, run]'), service()],
  ['loopback? untested', app('args: [--host, 127.0.0.1]'), service()],
  ['serviceName requests works', calling('db-0.peers', 'DB_HOST'), stateful('db'), peers],
  ['serviceName? untested', stateful('db'), peers],
  ['host.namespace? requests works', calling('http://api'), inOps(api)],
  ['host.namespace? requests works works', inOps(calling('http://api')), api],
  ['host.similar? requests works works', calling('http://api-service'), api],
  [
    'host.similar notReady works works',
    app(
      '',
      'initContainers: [{name: a, image: busybox, command: [sh, -c, "until nc -z my-api 80; do sleep 2; done"]}]',
    ),
    api,
  ],
  [
    'host.similar restarts works works',
    nginx(mount('/etc/nginx/conf.d'), FILES),
    files('a.conf', 'server {\\nlocation / {\\nproxy_pass http://api-svc;\\n}}'),
    api,
  ],
  ['host.ordinal? requests works works', calling('db-1.peers', 'DB_HOST'), stateful('peers'), peers],
  ['localhost?', calling('postgres://a:b@localhost:5432/c', 'DATABASE_URL')],
  ['host.workload?', calling('http://api'), named('api', app())],
  ['localhost.service? untested', calling('http://localhost'), api],
  [
    'addressPort? requests works',
    calling('http://api:8081'),
    named('api', joined(app(), service('port: 8080', 'clusterIP: None, selector: {app: web}'))),
  ],
  ['addressPort.target? requests works works', calling('http://api:8080/v1'), api],
  ['browser.service?', calling('http://api', 'NEXT_PUBLIC_API_URL'), api],
  ['policy.ingress? requests works', calling('http://api'), api, policy('')],
  [
    'policy.labels? requests works',
    calling('http://api'),
    api,
    policy('ingress: [{from: [{podSelector: {matchLabels: {app: front}}}]}]'),
  ],
  ['policy.port? requests works', calling('http://api'), api, policy('ingress: [{ports: [{port: 80}]}]')],
  [
    'policy.namespace? requests works',
    calling('http://api.ops'),
    inOps(joined(api, policy('ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]'))),
  ],
  [
    'policy.dns? requests works',
    calling('http://api'),
    api,
    policy('policyTypes: [Egress], egress: [{to: [{podSelector: {}}]}]', 'web'),
  ],
  [
    'policy.namespaceLabels? requests works',
    site,
    ingress(),
    policy('ingress: [{from: [{namespaceSelector: {matchLabels: {name: ingress-nginx}}}]}]', 'web'),
  ],
  ['policy.controller? requests works', site, ingress(), policy('', 'web')],
  ['policy.users requests works', app(), exposed(), policy('', 'web')],
  ['autoscaler noScaling works', app(), autoscaler('apiVersion: apps/v1, kind: Deployment, name: web')],
  [
    'autoscaler.version noScaling works',
    app(REQUEST),
    autoscaler('apiVersion: extensions/v1beta1, kind: Deployment, name: web'),
  ],
  ['account? untested', app(), rbac()],
  ['account forbidden works', lists('pods', ''), rbac()],
  ['account.subject? untested', app('', ACCOUNT), rbac(undefined, 'kind: User, name: watcher')],
  ['account.token? untested', app('', `${ACCOUNT}\n      automountServiceAccountToken: false`), rbac()],
  ['role.group forbidden works', lists('deployments'), rbac('apiGroups: [""], resources: [deployments]')],
  ['role.name? untested', app('', ACCOUNT), rbac('apiGroups: [""], resources: [Pod]')],
  ['role.verb?', app('', ACCOUNT), rbac().replace('list', 'read')],
  ['role.scope?', app('', ACCOUNT), rbac('apiGroups: [""], resources: [nodes]')],
  ['forbidden.role forbidden works', lists('services'), rbac()],
  ['forbidden.namespace forbidden', lists('pods -A'), rbac()],
  ['image? cannotStart works', deployment('', '', 'ngnix')],
  ['rejected.deeper rejected works', app('resources:\nrequests:\n  cpu: 1')],
  ['rejected.shallower rejected works', app('volumes:\n  - name: v')],
  ['rejected.spelling rejected works', app('comand: [a]')],
  ['rejected.quote rejected works', app('env: [{name: A, value: 1}]')],
  ['rejected.quantity rejected works', app('resources: {limits: {memory: 512MB}}')],
  ['rejected.labels rejected works works', app().replace('app: web', 'app: site')],
  ['rejected.volume rejected works works', app(mount('/a'), 'volumes: [{name: data}]')],
  ['rejected.base64 rejected works', object('Secret', 'a', 'data: {pw: hunter2}')],
  ['rejected.separator rejected works', app() + service()],
  ['rejected.version rejected works', site, ingress().replace('networking', 'network')],
  ['missingObject.similar pending works', stores, claim('storageClassName: standrd')],
  ['rejected.choice rejected works', app(), exposed().replace('NodePort', 'Nodeport')],
  ['postStart restarts', nginx(hook('cat /nope'))],
  ['postStart.running? cannotStart', nginx(hook('sleep 5000'))],
  [
    'postStart.order cannotStart works',
    busybox(`command: [sleep, infinity]\n${hook('until nc -z localhost 80; do sleep 1; done')}`, SECOND_NGINX),
  ],
  ['requiredVariable.login requests works', wordpress('wordpress')],
  ['', wordpress('wordpress:4.8-apache')],
  ['samePort restarts', nginx('', SECOND_NGINX)],
  ['host.unserved?', app(env('DB_HOST', 'redis')), named('store', deployment('', '', 'redis'))],
  ['unmounted? untested', postgres('', DISK), claim('')],
  ['unmounted.claim? untested', postgres(), claim('')],
  ['hostPath?', app(mount('/data'), hostPath('/srv/data'))],
  ['', app(mount('/data'), hostPath('/var/run/docker.sock'))],
  ['', app(mount('/data'), hostPath('/var/log/app'))],
  ['', app(mount('/data'), hostPath('/srv/data')).replace('Deployment', 'DaemonSet')],
  ['', app(mount('/data'), `${hostPath('/srv/data')}\n      nodeSelector: {disk: ssd}`)],
  ['', site, ingress(backend(), 'rewrite-target: /')],
  ['', nginx(), service('port: 80'), ingress(backend('web', undefined, '/shop'), 'rewrite-target: /')],
  ['', site, ingress(backend('web', undefined, '/status'), 'rewrite-target: /api/health')],
  ['rewrite.slash? untested', site, ingress(backend('web', undefined, '/a(/|$)(.*)'), 'rewrite-target: /$1')],
  ['', claim('')],
  ['unexplained.zero? someRequests', replicas(0, site)],
  [
    'host.similar? partly partly',
    calling('postgres://postgres:5433/a', 'DB_URL'),
    named('db', joined(deployment(env('POSTGRES_PASSWORD', 'a'), '', 'postgres'), service('port: 5432'))),
  ],
  ['unexplained restarts', busybox('command: [sh, -c, "echo no; exit 3"]')],
  ['unexplained jobFailed', job('["false"]')],
  ['', busybox('command: [sleep, infinity]'), service()],
  ['', app('args: [--health-address=:8081]\nlivenessProbe: {httpGet: {port: 8081}}'), exposed()],
  ['', nginx(), service('name: a, port: 80}, {name: b, port: 443')],
  ['', calling('https://api.example.com', 'VITE_API_URL'), api],
  ['', calling('http://api'), api, policy('ingress: [{ports: [{port: 8080}]}]')],
  ['', deployment('livenessProbe: {exec: {command: [podcli, check]}}', '', 'stefanprodan/podinfo')],
  ['', deployment(env('POSTGRES_PASSWORD_FILE', '/run/pw'), '', 'postgres')],
  [
    '',
    named('web-worker', app()),
    service('port: 5432'),
    object('Rollout', 'web').replace('v1', 'argoproj.io/v1alpha1'),
  ],
  ['', app(), named('web-green', app()), service(undefined, 'selector: {app: web-green}')],
  ['', app('command: [gunicorn, -b, ":8080", app]'), service()],
  ['', lists('pods'), rbac()],
];

/** The text of the first case whose expectation starts with these words. */
export const caseOf = (start: string): string =>
  joined(...MISTAKE_CASES.find(([expected]) => expected.startsWith(start))!.slice(1));
