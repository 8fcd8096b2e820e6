import type { ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { SimulationCommand } from '../../../protocol/index.ts';
import { portsOf } from '../../../read-cluster/endpoints.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { templateOwnerOf } from '../../../read-cluster/owners.ts';
import { freeName } from '../../state/commands/free-name.ts';
import { currentNamespace, store, type Target, voidsStorm } from '../../state/index.ts';
import { addNodeStep } from '../../kit/changes/add-node.ts';
import { autoscale, planAutoscale } from '../../kit/changes/autoscale.ts';
import { loadSteps } from '../../kit/changes/load.ts';
import type { IconName } from '../../ui/index.ts';
import {
  names,
  portOf,
  rateOf,
  servesHttp,
  servicesAt,
  servicesOf,
  serviceToLoad,
  specOf,
  webServices,
  workloadToAutoscale,
} from './build-targets.ts';

/** What the Build rail can put into the cluster. */
const buildActionIds = [
  'deployment',
  'statefulset',
  'pod',
  'job',
  'cronjob',
  'service',
  'ingress',
  'gateway',
  'traffic',
  'autoscaler',
  'networkpolicy',
  'node',
] as const;
export type BuildActionId = (typeof buildActionIds)[number];

/** These change the whole cluster, so they aren't offered in a class's shared one or in a challenge. */
const FOR_TEACHER: readonly BuildActionId[] = ['node', 'gateway', 'traffic'];

/** The items to offer. `inStorm` leaves out traffic, which would void the storm's result. */
export const offeredBuildActions = (
  inStorm = voidsStorm('traffic')(store().playback.getState()),
): readonly BuildActionId[] => {
  const { isLocked } = store().playback.getState();
  const isLimited = isLocked || store().world.isConcealed;
  return buildActionIds.filter((id) => !(inStorm && id === 'traffic') && !(isLimited && FOR_TEACHER.includes(id)));
};

/** A command and its equivalent command line. */
export interface BuildAction {
  readonly command: SimulationCommand;
  readonly line: string;
  /** kubectl commands to run first, if any. */
  readonly before?: readonly string[];
  /** The key of an object that isn't drawn on the stage. It's selected so that the user sees the result. */
  readonly shows?: string;
  /** Runs the commands instead, for an item that has its own notices. Resolves to whether they succeeded. */
  readonly run?: () => Promise<boolean>;
}

const line = (text: string): BuildAction => ({ command: { type: 'kubectl', line: text }, line: text });

const icons: Readonly<Record<BuildActionId, IconName>> = {
  node: 'cluster',
  deployment: 'deployment',
  statefulset: 'statefulset',
  pod: 'pod',
  job: 'job',
  cronjob: 'cronjob',
  service: 'service',
  ingress: 'fork',
  gateway: 'split',
  traffic: 'traffic',
  autoscaler: 'heighten',
  networkpolicy: 'wall',
};
export const iconOf = (id: BuildActionId): IconName => icons[id];

/** Returns the action for an item dropped on `at`, or undefined if the Deployment or Service it needs is missing. */
export function buildAction(id: BuildActionId, at?: Target): BuildAction | undefined {
  switch (id) {
    case 'node':
      return addNodeStep();
    case 'deployment':
      return line(`kubectl create deployment ${free('deployments', 'web')} --image=nginx:1.27 --replicas=3`);
    case 'pod':
      return line(`kubectl run ${free('pods', 'solo')} --image=nginx:1.27`);
    case 'job':
      return line(`kubectl create job ${free('jobs', 'hello')} --image=busybox:1.36 -- sleep 5`);
    case 'cronjob':
      return line(
        `kubectl create cronjob ${free('cronjobs', 'tick')} --image=busybox:1.36 --schedule='* * * * *' -- date`,
      );
    case 'statefulset':
      return statefulSet(free('statefulsets', 'db'));
    case 'service':
      return service(at);
    case 'ingress':
      return ingress(at);
    case 'gateway':
      return gateway(at);
    case 'traffic':
      return traffic(at);
    case 'autoscaler':
      return autoscaler(at);
    case 'networkpolicy':
      return networkPolicy(at);
  }
}

/** Starts traffic to a Service, or doubles it. */
function traffic(at?: Target): BuildAction | undefined {
  const key = serviceToLoad(at);
  return key === undefined ? undefined : loadSteps(key, 'more')[0];
}

function autoscaler(at?: Target): BuildAction | undefined {
  const key = workloadToAutoscale(at);
  if (key === undefined) return undefined;
  const plan = planAutoscale(key);
  return { ...line(plan.line), before: plan.before, run: () => autoscale(key) };
}

/** The target's Service, if it's in the current namespace. */
const serviceOf = (at?: Target): string | undefined =>
  servicesAt(at?.key)
    .map(splitObjectKey)
    .find(({ namespace }) => namespace === currentNamespace())?.name;

/** Applies a manifest, because `kubectl create` has no StatefulSet subcommand. */
function statefulSet(name: string): BuildAction {
  const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${name} }
spec:
  serviceName: ${name}
  replicas: 2
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: nginx, image: 'nginx:1.27' }] }
`;
  return applied(manifest);
}

/**
 * Creates a NetworkPolicy that admits only labeled pods, as in the Kubernetes documentation. It selects the target
 * Deployment's pods, or else those of the Deployment that users need least, such as a database, or all pods. Without a
 * target, it also admits the Deployments that serve users, which may depend on those pods.
 */
function networkPolicy(at?: Target): BuildAction {
  const need = (one: string): number =>
    Number(servesHttp(one)) + Number(servicesOf(one).length > 0) + 2 * Number(servicesOf(one).some(rateOf));
  const name = deploymentOf(at) ?? names('deployments').toSorted((a, b) => need(a) - need(b))[0];
  const policy = free('networkpolicies', `access-${name ?? 'all'}`);
  const labels = store().world.object(`deployments/${currentNamespace()}/${name}`)?.object['spec']?.selector
    ?.matchLabels as Readonly<Record<string, string>> | undefined;
  const clients = deploymentOf(at)
    ? []
    : names('deployments').filter((one) => one !== name && servicesOf(one).some(rateOf));
  const peers = clients.map((one) => `    - podSelector: ${JSON.stringify(specOf('deployments', one).selector)}\n`);
  const manifest = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ${policy} }
spec:
  podSelector: ${JSON.stringify(labels ? { matchLabels: labels } : {})}
  ingress:
  - from:
    - podSelector: { matchLabels: { access: 'true' } }
${peers.join('')}`;
  return { ...applied(manifest), shows: `networkpolicies/${currentNamespace()}/${policy}` };
}

const applied = (manifest: string): BuildAction => ({
  command: { type: 'apply', manifest },
  line: `cat <<'EOF' | kubectl apply -f -\n${manifest}EOF`,
});

/** Exposes the port of the target Deployment, or else of one without a Service, or else of a web server. */
function service(at?: Target): BuildAction | undefined {
  const all = names('deployments').toSorted((a, b) => Number(servesHttp(b)) - Number(servesHttp(a)));
  const name = deploymentOf(at) ?? all.find((one) => servicesOf(one).length === 0) ?? all[0];
  if (name === undefined) return undefined;
  const unused = free('services', name);
  return line(`kubectl expose deployment ${name} --port=${portOf(name)}${unused === name ? '' : ` --name=${unused}`}`);
}

/**
 * Returns the target Service (or the target pod's Service, or else a web Service) and its first port. Returns undefined
 * if there is none.
 */
function serviceAt(at?: Target): { readonly to: string; readonly port: ServicePort | undefined } | undefined {
  const web = webServices();
  const to = serviceOf(at) ?? web.find(rateOf) ?? web[0];
  if (to === undefined) return undefined;
  const [port] = portsOf(store().world.object(`services/${currentNamespace()}/${to}`));
  return { to, port };
}

/** The install URL from the documentation. */
const INGRESS_NGINX =
  'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.12.0/deploy/static/provider/cloud/deploy.yaml';

/** Creates an Ingress that routes a host to a Service. Installs a controller if there is none and the user may. */
function ingress(at?: Target): BuildAction | undefined {
  const { to, port } = serviceAt(at) ?? {};
  if (to === undefined) return undefined;
  const name = free('ingresses', to);
  const installs = !store().world.object('ingressclasses/nginx') && !store().playback.getState().isLocked;
  return {
    ...line(`kubectl create ingress ${name} --class=nginx --rule='${name}.example/*=${to}:${port?.port ?? 80}'`),
    shows: `ingresses/${currentNamespace()}/${name}`,
    ...(installs && { before: [INGRESS_NGINX] }),
  };
}

/** The install URLs from the documentation. */
const GATEWAY_API = [
  'github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.0/standard-install.yaml',
  'raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.6.2/deploy/default/deploy.yaml',
].map((address) => `kubectl apply -f https://${address}`);

/**
 * Routes a host to a Service, with 10% of requests going to a canary version. Installs the Gateway API CRDs and a
 * controller if they're missing.
 */
function gateway(at?: Target): BuildAction | undefined {
  const { to, port: { port = 80 } = {} } = serviceAt(at) ?? {};
  if (to === undefined) return undefined;
  const canary = free('services', `${to}-canary`);
  const route = free('httproutes', to);
  const [door] = names('gateways');
  const made = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: door }
spec:
  gatewayClassName: nginx
  listeners: [{ name: http, port: 80, protocol: HTTP }]
---
`;
  const manifest = `${door === undefined ? made : ''}apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: ${route} }
spec:
  parentRefs: [{ name: ${door ?? 'door'} }]
  hostnames: [${route}.example]
  rules:
  - backendRefs:
    - { name: ${to}, port: ${port}, weight: 90 }
    - { name: ${canary}, port: 80, weight: 10 }
---
apiVersion: v1
kind: Service
metadata: { name: ${canary} }
spec:
  selector: { app: ${canary} }
  ports: [{ port: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${canary} }
spec:
  replicas: 1
  selector: { matchLabels: { app: ${canary} } }
  template:
    metadata: { labels: { app: ${canary} } }
    spec: { containers: [{ name: nginx, image: 'nginx:1.28' }] }
`;
  const isKnown = store().world.object('customresourcedefinitions/gateways.gateway.networking.k8s.io') !== undefined;
  return {
    ...applied(manifest),
    shows: `httproutes/${currentNamespace()}/${route}`,
    ...(isKnown ? {} : { before: GATEWAY_API }),
  };
}

function deploymentOf(at?: Target): string | undefined {
  const record =
    at?.kind === 'object' && at.key.startsWith(`pods/${currentNamespace()}/`)
      ? store().world.object(at.key)
      : undefined;
  const owner = record && templateOwnerOf(store().world, record);
  return owner?.kind === 'Deployment' ? owner.name : undefined;
}

const free = (resource: string, base: string): string => freeName(new Set(names(resource)), base);

/** Resolves to false if a command ended without a result. */
export async function runBuildAction({ command, line: code, before = [], shows, run }: BuildAction): Promise<boolean> {
  if (run) return run();
  for (const one of before) {
    const installed = await store().actAndNotify({ type: 'kubectl', line: one }, one);
    if (installed?.exitCode !== 0) return installed !== undefined;
  }
  const result = await store().actAndNotify(command, code);
  // Don't open the inspector during a lesson. The lesson explains the result, and on a phone the inspector would cover
  // its buttons.
  const isTaught = store().lesson.getState().id !== '';
  if (result?.exitCode === 0 && shows !== undefined && !isTaught)
    store().selection.getState().select({ kind: 'object', key: shows }, 'overview');
  return result !== undefined;
}
