import type { HTTPIngressPath, IngressRule } from 'kubernetes-types/networking/v1.d.ts';
import { listOf } from '../../../../diagnosis/routes.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { nameOf } from '../../../../simulation/cluster/commands/import-objects.ts';
import { PREFIX } from '../../../../simulation/userland/ingress-nginx/support.ts';
import { gatewayDefinitions } from '../../../../simulation/userland/nginx-gateway/definitions/index.ts';
import type { Inventory } from '../objects.ts';
import { type Found, readObjects } from '../read.ts';
import type { Adaptation } from '../types.ts';

const CLASS = 'nginx';
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';
const NODE_PORTS = { ingress: [30_080, 30_443], gateway: [31_080, 31_443] };

const isGatewayApi = ({ apiVersion }: KubeObject): boolean => apiVersion.startsWith('gateway.networking.k8s.io/');

export const gatewayObjects = (inventory: Inventory, kind: string): KubeObject[] =>
  inventory.objects.filter((one) => isGatewayApi(one) && one.kind === kind && typeof one.spec === 'object' && one.spec);

/** The Gateway API's definitions, if the files use it. They only name the kinds, because the cluster has the real ones. */
export function definitionsFor(found: readonly Found[]): Found[] {
  if (!found.some(({ object }) => isGatewayApi(object))) return [];
  const definitions = readObjects({ path: '', text: gatewayDefinitions() }, []);
  for (const version of definitions.flatMap(({ object }) => object.spec.versions))
    version.schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  return definitions;
}

/** The Ingress keeps its class, so that the user's own file can be applied again. */
function* adaptIngress(ingress: KubeObject, inventory: Inventory): Generator<Adaptation> {
  const [{ spec = {}, metadata }, object] = [ingress, nameOf(ingress)];
  const name: string = spec.ingressClassName ?? metadata.annotations?.[CLASS_ANNOTATION] ?? CLASS;
  yield { code: name === CLASS ? 'ingress' : 'ingress-class', object, detail: name };
  if (name !== CLASS) {
    spec.ingressClassName = name;
    inventory.ensure({ apiVersion: 'networking.k8s.io/v1', kind: 'IngressClass', metadata: { name } });
    const paths: HTTPIngressPath[] = (spec.rules ?? []).flatMap((rule: IngressRule) => rule.http?.paths ?? []);
    // Cloud load balancers write a prefix as `/*`.
    for (const one of paths) one.path &&= one.path.replace(/\/\*$/, '/');
  }
  if (!spec.tls?.length && metadata.annotations?.[`${PREFIX}force-ssl-redirect`] !== 'true') return;
  const plain = { [`${PREFIX}ssl-redirect`]: 'false', [`${PREFIX}force-ssl-redirect`]: 'false' };
  Object.assign(metadata, { annotations: { ...metadata.annotations, ...plain } });
  yield { code: 'plain-http', object };
}

/** A route often names a Gateway that the cluster's administrator owns. */
function addGateways(inventory: Inventory): void {
  for (const { apiVersion, metadata, spec } of gatewayObjects(inventory, 'HTTPRoute')) {
    const [{ name, namespace = metadata.namespace, kind = 'Gateway', sectionName = 'http' } = {}] = listOf<
      Partial<Record<string, string>>
    >(spec.parentRefs);
    const isNamed = kind === 'Gateway' && typeof name === 'string' && typeof namespace === 'string';
    if (!isNamed || gatewayObjects(inventory, kind).length > 0) continue;
    const listeners = [
      { name: sectionName, port: 80, protocol: 'HTTP', allowedRoutes: { namespaces: { from: 'All' } } },
    ];
    inventory.ensure({ apiVersion, kind, metadata: { name, namespace }, spec: { gatewayClassName: CLASS, listeners } });
  }
}

function* freeNodePorts(inventory: Inventory, taken: readonly number[]): Generator<Adaptation> {
  for (const service of inventory.ofKind('Service'))
    for (const port of service.spec?.ports ?? []) {
      if (!taken.includes(port.nodePort)) continue;
      yield { code: 'node-port', object: nameOf(service), detail: String(port.nodePort) };
      delete port.nodePort;
    }
}

export interface Controllers {
  readonly addOns: { readonly ingress?: true; readonly gateway?: true };
  readonly adaptations: readonly Adaptation[];
}

/** Hands the app's Ingresses and Gateways to the simulated controllers, in place. */
export function adaptToControllers(inventory: Inventory): Controllers {
  const adaptations = inventory.ofKind('Ingress').flatMap((one) => [...adaptIngress(one, inventory)]);
  const [ingress, served] = [adaptations.length > 0, inventory.objects.filter(isGatewayApi)];
  for (const one of ingress ? inventory.ofKind('IngressClass') : [])
    inventory.set({ ...one, spec: { controller: 'k8s.io/ingress-nginx' } });
  addGateways(inventory);
  for (const one of gatewayObjects(inventory, 'Gateway')) {
    adaptations.push({ code: 'gateway', object: nameOf(one) });
    one.spec.gatewayClassName = CLASS;
    delete one.spec.addresses;
  }
  const { limitations } = inventory;
  const left = limitations.filter(
    ({ code, object }) => code !== 'operator' || !served.some(({ kind }) => kind === object.kind),
  );
  limitations.splice(0, limitations.length, ...left);
  const gateway = served.length > 0;
  adaptations.push(
    ...freeNodePorts(inventory, [...(ingress ? NODE_PORTS.ingress : []), ...(gateway ? NODE_PORTS.gateway : [])]),
  );
  return { addOns: { ...(ingress && { ingress }), ...(gateway && { gateway }) }, adaptations };
}
