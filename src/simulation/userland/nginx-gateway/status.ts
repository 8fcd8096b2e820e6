import type { Condition, KubeObject } from '../../apimachinery/meta.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import { setCondition } from '../../apimachinery/conditions.ts';
import { formatTime } from '../../apimachinery/time.ts';
import { type Client, isFailure, type Resource, resources } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import { gatewayClasses, gateways, GROUP, type GatewayStatus, httpRoutes } from './objects.ts';
import type { Plan } from './plan.ts';
import type { GatewayVerdict } from './verdicts.ts';

/**
 * Updates the status of the Gateway API objects whose status changed. Source: nginx-gateway-fabric v1.6
 * internal/mode/static/status.
 */
export class StatusWriter {
  private readonly client: Client;
  private readonly controllerName: string;
  /** The Service whose address is published in Gateway status. */
  private readonly service: { readonly namespace: string; readonly name: string };

  constructor(client: Client, controllerName: string, service: StatusWriter['service']) {
    this.client = client;
    this.controllerName = controllerName;
    this.service = service;
  }

  *write(plan: Plan): Process<void> {
    for (const [one, verdicts] of plan.classes)
      yield* this.update(gatewayClasses, one, { conditions: this.conditions(one, verdicts, one.status?.conditions) });
    for (const { route, parents } of plan.routes) yield* this.writeRoute(route, parents);
    const addresses = plan.gateways.length === 0 ? [] : yield* this.addresses();
    for (const one of plan.gateways) yield* this.writeGateway(one, addresses);
  }

  /** Leaves the status of other controllers' parents unchanged. */
  private *writeRoute(
    route: Plan['routes'][number]['route'],
    parents: Plan['routes'][number]['parents'],
  ): Process<void> {
    const before = route.status?.parents ?? [];
    const own = parents.map(({ parentRef, verdicts }) => ({
      parentRef,
      controllerName: this.controllerName,
      conditions: this.conditions(
        route,
        verdicts,
        before.find((one) => deepEqual(one.parentRef, parentRef))?.conditions,
      ),
    }));
    const others = before.filter(({ controllerName }) => controllerName !== this.controllerName);
    yield* this.update(httpRoutes, route, { parents: [...others, ...own] });
  }

  private *writeGateway(
    { gateway, verdicts, listeners }: Plan['gateways'][number],
    addresses: GatewayStatus['addresses'],
  ): Process<void> {
    const { status } = gateway;
    yield* this.update(gateways, gateway, {
      ...(listeners && addresses?.length ? { addresses } : {}),
      conditions: this.conditions(gateway, verdicts, status?.conditions),
      ...(listeners
        ? {
            listeners: listeners.map(({ name, attachedRoutes, verdicts: own }) => ({
              name,
              supportedKinds: [{ group: GROUP, kind: 'HTTPRoute' }],
              attachedRoutes,
              conditions: this.conditions(
                gateway,
                own,
                status?.listeners?.find((one) => one.name === name)?.conditions,
              ),
            })),
          }
        : {}),
    });
  }

  /** Unchanged conditions keep their lastTransitionTime. */
  private conditions(
    { metadata: { generation } }: KubeObject,
    verdicts: readonly GatewayVerdict[],
    before: readonly Condition[] = [],
  ): readonly Condition[] {
    const lastTransitionTime = formatTime(this.client.actor.engine.nowUs);
    return verdicts.map((verdict) => {
      const condition = { ...verdict, observedGeneration: generation, lastTransitionTime } as Condition;
      const old = before.filter(({ type }) => type === verdict.type);
      return setCondition(old, condition)[0]!;
    });
  }

  private *update<T extends KubeObject>(resource: Resource<T>, object: T, status: object): Process<void> {
    if (!deepEqual(object['status'], status)) yield* this.client.resource(resource).updateStatus({ ...object, status });
  }

  /** Returns the external addresses of the controller's Service. Empty until it has a load balancer. */
  private *addresses(): Process<NonNullable<GatewayStatus['addresses']>> {
    const { namespace, name } = this.service;
    const service = yield* this.client.resource(resources.services).get(namespace, name);
    if (isFailure(service) || service.spec?.type !== 'LoadBalancer') return [];
    return (service.status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) =>
      ip ? { type: 'IPAddress', value: ip } : { type: 'Hostname', value: hostname! },
    );
  }
}
