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
import {
  apply,
  containers,
  controllers,
  extensions,
  features,
  firstUses,
  kubectl,
  validation,
} from './lazy-first-uses.ts';

/** A scenario, and the names of the lazy modules that it must load. It must not load any other. */
export interface LazyScenario extends Scenario {
  readonly loads: readonly string[];
}

const SECOND = 1_000_000;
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

/** An import doesn't load kubectl, which would bring the kubelet's features with it. */
const importPod = (container: object, volumes: readonly object[] = []): SimulationCommand => ({
  type: 'import',
  manifest: JSON.stringify([
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'a', namespace: 'default' },
      spec: { volumes, containers: [{ name: 'a', image: 'nginx', ...container }] },
    },
  ]),
});
const httpGet = { path: '/', port: 80 };
const claimTemplate = { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };

const everyProgram = [...containers, 'shell', 'Python', 'JavaScript', 'regular expressions', 'nginx notes'];
const named = (name: string): Scenario => scenarios.find((one) => one.name === name)!;

export const lazyScenarios: readonly LazyScenario[] = [
  {
    name: 'a node of the opening cluster is powered off and on',
    seed: shop.seed,
    topology: shop.topology,
    commands: [
      ...shop.commands.map(({ atUs, command }) => [atUs, command] as const),
      [50 * SECOND, { type: 'fault', fault: 'power-off', target: 'node-2' }],
      [430 * SECOND, { type: 'fault', fault: 'power-on', target: 'node-2' }],
    ],
    untilUs: 520 * SECOND,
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
      validation,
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
    ['terminal', 'shell', 'kubectl', 'jq'],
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
      validation,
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
  scenario(
    'a postStart hook',
    ['import', 'more kubelet features'],
    [importPod({ lifecycle: { postStart: { httpGet } } })],
  ),
  scenario(
    'a preStop hook',
    ['import', 'more kubelet features'],
    [
      importPod({
        lifecycle: { preStop: { httpGet } },
        livenessProbe: { tcpSocket: { port: 1 }, failureThreshold: 1 },
      }),
    ],
  ),
  scenario(
    'a provisioned volume',
    ['import', 'more kubelet features', validation, controllers, 'cloud controllers'],
    [
      importPod({ volumeMounts: [{ name: 'a', mountPath: '/a' }] }, [
        { name: 'a', ephemeral: { volumeClaimTemplate: claimTemplate } },
      ]),
    ],
    { ...defaultTopology, storage: true },
  ),
  scenario(
    'a resized pod',
    ['newer fields', 'kubectl', validation],
    [
      kubectl(
        `run b --image=nginx --overrides='{"spec":{"containers":[{"name":"b","image":"nginx","resources":{"requests":{"cpu":"10m"}}}]}}'`,
      ),
      kubectl('get pods'),
      kubectl(
        `patch pod b --subresource=resize -p '{"spec":{"containers":[{"name":"b","resources":{"requests":{"cpu":"20m"}}}]}}'`,
      ),
    ],
    { ...defaultTopology, kubernetesVersion: '1.37' },
  ),
  scenario('a large cluster', ['large clusters'], [], { ...workers({ count: 61 }), hollow: true }),
  scenario('Helm', ['terminal', 'shell', 'Helm', features], [type('helm create web; helm install web web')]),
  scenario('hollow nodes', ['kubectl', ...everyProgram], [apply(nginxDeployment())], {
    ...workers({ count: 3 }),
    hollow: true,
  }),
  scenario(
    'workloads that are already running',
    ['running workloads', 'kubectl', 'container images', 'container tools', 'more controllers'],
    [],
    {
      ...workers({ count: 3 }),
      dns: true,
      running: [{ name: 'web', image: 'httpd', replicas: 3 }],
    },
  ),
];
