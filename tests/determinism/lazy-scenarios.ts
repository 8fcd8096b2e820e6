import {
  defaultTopology,
  minikubeCluster,
  shop,
  type SimulationCommand,
  type Topology,
  workers,
} from '../../src/protocol/index.ts';
import { nginxDeployment } from '../harness/manifests.ts';
import { type Scenario, scenarios } from './scenarios.ts';

/** A scenario, and the names of the lazy modules that it must load. It must not load any other. */
export interface LazyScenario extends Scenario {
  readonly loads: readonly string[];
}

const SECOND = 1_000_000;
const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line });
const apply = (manifest: string): SimulationCommand => ({ type: 'apply', manifest });
const type = (line: string): SimulationCommand => ({ type: 'terminal', terminal: 'page', input: `${line}\n` });

/** Sends the commands two at a time, so that the second one has to wait for what the first one loads. */
const scenario = (
  name: string,
  loads: readonly string[],
  commands: readonly SimulationCommand[],
  topology: Topology = defaultTopology,
): LazyScenario => ({
  name,
  seed: name,
  topology,
  loads,
  commands: commands.map((command, i) => [(20 + 40 * (i >> 1)) * SECOND, command]),
  untilUs: (30 + 20 * commands.length + 20) * SECOND,
});

const regexpLocation = `apiVersion: v1
kind: ConfigMap
metadata: { name: site }
data: { default.conf: 'server { listen 80; location ~ ^/a+$ { return 200 ok; } }' }
---
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  volumes: [{ name: site, configMap: { name: site } }]
  containers:
    - name: web
      image: nginx
      volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }]
      readinessProbe: { httpGet: { path: /aa, port: 80 } }`;

const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: cats.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: cats, kind: Cat }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            color: { type: string, pattern: '^b', x-kubernetes-validations: [{ rule: 'self.size() > 2' }] }`;

const object = (apiVersion: string, kind: string, rest: string): SimulationCommand =>
  apply(`---\n{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: a }, ${rest} }`);
const workload =
  'selector: { matchLabels: { app: a } }, template: { metadata: { labels: { app: a } }, spec: { containers: [{ name: a, image: nginx }] } }';
const storage = 'accessModes: [ReadWriteOnce]';
const podRules = "[{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }]";
const runPod = kubectl('run b --image=nginx');

const [validation, controllers, features] = ['more validation', 'more controllers', 'more API features'];
const extensions = [features, 'CRD validation', 'CEL', 'regular expressions'];

/** Each of these is the first in its run to need its modules, so none can rely on another kind's download. */
const firstUses: readonly (readonly [name: string, loads: readonly string[], ...commands: SimulationCommand[]])[] = [
  ['a Job', [validation, controllers], kubectl('create job a --image=nginx')],
  ['a StatefulSet', [validation, controllers], object('apps/v1', 'StatefulSet', `spec: { ${workload} }`)],
  ['a DaemonSet', [controllers], object('apps/v1', 'DaemonSet', `spec: { ${workload} }`)],
  ['a PodDisruptionBudget', [controllers], kubectl('create pdb a --selector=app=a --min-available=1')],
  [
    'an HPA',
    [validation, controllers],
    object(
      'autoscaling/v1',
      'HorizontalPodAutoscaler',
      'spec: { maxReplicas: 2, scaleTargetRef: { kind: Deployment, name: a } }',
    ),
  ],
  [
    'a PVC',
    [validation, controllers],
    object('v1', 'PersistentVolumeClaim', `spec: { ${storage}, resources: { requests: { storage: 1Gi } } }`),
  ],
  [
    'a PersistentVolume',
    [validation, controllers],
    object('v1', 'PersistentVolume', `spec: { ${storage}, capacity: { storage: 1Gi }, hostPath: { path: /a } }`),
  ],
  ['an Ingress', [validation], kubectl('create ingress a --rule=a/=a:80')],
  ['a deleted namespace', [controllers], kubectl('create namespace a'), runPod, kubectl('delete namespace a')],
  [
    'a LimitRange',
    [validation, features],
    object('v1', 'LimitRange', 'spec: { limits: [{ type: Container, max: { cpu: 1 } }] }'),
    kubectl('get pods'),
    runPod,
  ],
  ['a ResourceQuota', [validation, features], kubectl('create quota a --hard=pods=1'), kubectl('get pods'), runPod],
  [
    'Pod Security',
    [features],
    kubectl('label namespace default pod-security.kubernetes.io/enforce=restricted'),
    kubectl('get pods'),
    runPod,
  ],
  [
    'a webhook',
    extensions,
    object(
      'admissionregistration.k8s.io/v1',
      'ValidatingWebhookConfiguration',
      `webhooks: [{ name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: { service: { namespace: a, name: a } }, rules: ${podRules} }]`,
    ),
    kubectl('get pods'),
    runPod,
  ],
  [
    'server-side apply',
    [features],
    kubectl(`create configmap a`),
    kubectl('get pods'),
    {
      type: 'kubectl',
      line: 'apply --server-side -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }',
    },
  ],
  ['a changed pod', [validation], runPod, kubectl('get pods'), kubectl('label pod b a=a')],
  ['an access review', [features, 'more kubectl commands'], kubectl('auth can-i get pods')],
];

const containers = ['container tools', 'container images'];
const everyProgram = [...containers, 'shell', 'Python', 'JavaScript', 'regular expressions', 'nginx notes'];
const named = (name: string): Scenario => scenarios.find((one) => one.name === name)!;

export const lazyScenarios: readonly LazyScenario[] = [
  {
    name: 'a node of the opening cluster is powered off',
    seed: shop.seed,
    topology: shop.topology,
    commands: [
      ...shop.commands.map(({ atUs, command }) => [atUs, command] as const),
      [50 * SECOND, { type: 'fault', fault: 'power-off', target: 'node-2' }],
    ],
    untilUs: 430 * SECOND,
    loads: ['newer fields', 'stand-ins'],
  },
  {
    ...named('a cluster made of bare machines'),
    loads: [
      'terminal',
      'shell',
      'field order',
      'kubeadm',
      'component configuration',
      controllers,
      features,
      'kubectl',
      ...containers,
      'add-ons',
      'regular expressions',
    ],
  },
  scenario(
    'interpreters',
    ['kubectl', ...containers, 'shell', 'Python', 'JavaScript'],
    [
      kubectl(`run a --image=python:3.12 --restart=Never -- python3 -c 'exit(2 + 3)'`),
      kubectl(`run b --image=node:22 --restart=Never -- node -e 'process.exit(2 * 3)'`),
      kubectl(`run c --image=busybox --restart=Never -- sh -c 'exit $(echo abc | grep -c b)'`),
    ],
  ),
  scenario(
    'a configured server, and a command run in it',
    ['kubectl', 'regular expressions', 'nginx notes', 'more kubectl commands', ...containers],
    [apply(regexpLocation), kubectl('get pods'), kubectl('exec web -- ls /etc/nginx')],
  ),
  scenario(
    'an object with a resourceVersion',
    ['kubectl', 'copied objects'],
    [apply('{ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": "default", "resourceVersion": "1" } }')],
  ),
  scenario(
    'a custom resource',
    ['kubectl', ...extensions],
    [
      apply(definition),
      kubectl('get crd'),
      apply('{ apiVersion: example.com/v1, kind: Cat, metadata: { name: a }, color: blue }'),
    ],
  ),
  scenario(
    'a later version',
    [
      'newer fields',
      'newer kinds',
      'newer documentation',
      'newer error messages',
      'kubectl',
      'more kubectl commands',
      'API documentation',
    ],
    [kubectl('get resourceclaims'), kubectl('explain pod.spec.hostnameOverride'), kubectl('create configmap Bad')],
    { ...defaultTopology, kubernetesVersion: '1.37' },
  ),
  scenario(
    'a terminal',
    ['terminal', 'shell', 'kubectl', 'more kubectl commands', 'API documentation', 'Kustomize'],
    [
      type(
        'kubectl create configmap a --from-literal=a="$(kubectl explain pod.spec | head -3)" --dry-run=client -o yaml > a.yaml',
      ),
      type(`echo 'resources: [a.yaml]' > kustomization.yaml; kubectl apply -k .`),
    ],
  ),
  scenario(
    'jq, and an NFS volume without a server',
    ['terminal', 'shell', 'kubectl', 'jq', 'NFS'],
    [
      apply(
        `apiVersion: v1
kind: Pod
metadata: { name: a }
spec:
  volumes: [{ name: a, nfs: { server: 192.168.77.7, path: /a } }]
  containers: [{ name: a, image: nginx, volumeMounts: [{ name: a, mountPath: /a }] }]`,
      ),
      type(`kubectl label pod a kind=$(kubectl get pod a -o json | jq -r .kind)`),
    ],
  ),
  scenario(
    'a CronJob whose schedule changes, with kube-proxy in IPVS mode',
    ['kubectl', validation, controllers, 'cron schedules', 'proxy modes'],
    [
      apply(`apiVersion: batch/v1
kind: CronJob
metadata: { name: a }
spec:
  schedule: '0 * * * *'
  jobTemplate: { spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: nginx }] } } } }`),
      kubectl(`patch cronjob a -p '{"spec":{"schedule":"* * * * *"}}'`),
    ],
    { ...defaultTopology, proxyMode: 'ipvs' },
  ),
  scenario(
    'a NetworkPolicy',
    ['newer fields', 'kubectl', validation, 'NetworkPolicies'],
    [
      apply(
        '---\n{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: a }, spec: { podSelector: {} } }',
      ),
    ],
    shop.topology,
  ),
  scenario(
    'a stand-in',
    ['stand-ins', 'kubectl'],
    [{ type: 'stand-in', images: ['my-app:1.0'] }, kubectl(`run a --image=my-app:1.0 -- sh -c 'exit 1'`)],
  ),
  scenario(
    'a behavior',
    ['stand-ins', 'container images', 'kubectl'],
    [{ type: 'behavior', behaviors: [{ workload: 'a', requiresEnv: ['A'] }] }, kubectl('run a --image=my-app:1.0')],
  ),
  scenario('a cloud with an autoscaler', ['kubectl', 'cloud controllers'], [apply(nginxDeployment())], {
    ...workers({ count: 2 }),
    cloud: true,
    autoscaler: { min: 1, max: 3 },
  }),
  scenario(
    'an import',
    ['import'],
    [{ type: 'import', manifest: '[{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"a"}}]' }],
  ),
  scenario(
    'minikube',
    [
      'terminal',
      'kubeadm',
      'kubectl',
      controllers,
      features,
      'more kubectl commands',
      'add-ons',
      'component configuration',
      'container images',
      'container tools',
      'field order',
      'newer fields',
      'shell',
    ],
    [type('minikube node add')],
    minikubeCluster,
  ),
  ...firstUses.map(([name, loads, ...commands]) => scenario(name, ['kubectl', ...loads], commands)),
  { ...named('a leader of three control planes is lost'), loads: ['Raft', 'kubectl'] },
  scenario(
    'common actions on a Deployment',
    ['kubectl', 'more kubectl commands'],
    [
      apply(nginxDeployment()),
      kubectl('get pods'),
      kubectl('scale deployment --all --replicas=4'),
      kubectl('delete pods --all'),
      kubectl('set image deployment --all *=nginx:1.27'),
      kubectl('drain node-1 --ignore-daemonsets'),
    ],
  ),
  scenario('Helm', ['terminal', 'shell', 'Helm', features], [type('helm create web; helm install web web')]),
  scenario('hollow nodes', ['kubectl', ...everyProgram], [apply(nginxDeployment())], {
    ...workers({ count: 3 }),
    hollow: true,
  }),
  scenario(
    'workloads that are already running',
    [
      'running workloads',
      features,
      controllers,
      validation,
      'API aggregation',
      'kubectl',
      'cloud controllers',
      'add-ons',
      'CRD validation',
      'CEL',
      'proxy modes',
      ...everyProgram,
    ],
    [],
    {
      ...workers({ count: 3 }),
      dns: true,
      running: [{ name: 'web', image: 'httpd', replicas: 3 }],
    },
  ),
];
