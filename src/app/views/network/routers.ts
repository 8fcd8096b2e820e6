// Where the rules of an Ingress, a Gateway or an HTTPRoute lead, and what users get there.
import type { ObjectRecord, RouteRule } from '../../../protocol/index.ts';
import { portsOf } from '../../../read-cluster/endpoints.ts';
import { keyOf, nameIn } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { listenersOf, parentOf, routesOf as attachedRoutes, rulesOf } from '../../kit/routing/gateway.ts';
import { missingSecrets, routesOf } from '../../kit/routing/ingress.ts';
import { routerStatus, type RouterStatus } from '../../kit/routing/status.ts';
import type { World } from '../../state/index.ts';
import type { Row, Table } from './model.ts';
import type { Past } from './past.ts';

export interface Backend {
  /** What its rule matches. Empty for the later backends of one rule. */
  readonly from: string;
  readonly service: string;
  /** `shop:80`. */
  readonly to: string;
  /** Its share of the rule's requests, if the rule has several backends. */
  readonly percent?: number | undefined;
  readonly works: boolean;
  readonly diagnosis: string;
}

/** An Ingress or an HTTPRoute. */
export interface RuleSet {
  readonly key: string;
  readonly kind: string;
  readonly status: RouterStatus;
  readonly backends: readonly Backend[];
}

export interface Routing {
  readonly status: RouterStatus;
  readonly warning?: string | undefined;
  readonly listeners?: Table | undefined;
  readonly ruleSets: readonly RuleSet[];
}

export const routersOf = (world: World): string[] =>
  ['ingresses', 'gateways', 'httproutes'].flatMap((resource) =>
    world.byResource.keys(resource).filter(world.filter.shows),
  );

function backendsOf(record: ObjectRecord, world: World): Backend[] {
  const t = translate('networkView');
  if (record.resource === 'ingresses')
    return routesOf(record, world).map(({ from, service, to, state, pods: count, other }) => {
      const diagnosis = t(`backend.${state}`, { count, other, status: 503 });
      return { from, service, to, works: state === 'works', diagnosis };
    });
  return rulesOf(record, world).flatMap(({ from, shares }) =>
    shares.map(({ service, to, percent, state, pods: count, requests }, at) => ({
      from: at === 0 ? from : '',
      service,
      to,
      percent: shares.length > 1 ? percent : undefined,
      works: state === 'works',
      diagnosis: [
        t(`backend.${state}`, { count, status: 500 }),
        ...(requests > 0 ? [t('backend.requests', { count: requests })] : []),
      ].join(' '),
    })),
  );
}

/** What a rule referred to that didn't exist when a request matched it. */
export function missingPart(world: World, past: Past, rule: RouteRule): 'noService' | 'noPort' | undefined {
  const key = `services/${rule.service}`;
  const [service, router] = [past.all('services').find((one) => keyOf(one) === key), past.object(rule.object)];
  if (!service) return rule.service ? 'noService' : undefined;
  // The trace has no port, so it comes from the backends with this Service, preferably those of the same path.
  const all = (router ? backendsOf(router, world) : []).filter((backend) => backend.service === key);
  const own = all.filter(({ from }) => from.endsWith(rule.host + rule.path));
  const known = new Set(portsOf(service).flatMap(({ name, port }) => [name, String(port)]));
  const hasPort = (own.length > 0 ? own : all).some(({ to }) => known.has(to.split(':')[1]));
  return all.length > 0 && !hasPort ? 'noPort' : undefined;
}

function ruleSetOf(world: World, key: string): RuleSet {
  const record = world.object(key)!;
  const kind = String(record.object.kind);
  return { key, kind, status: routerStatus(record, world), backends: backendsOf(record, world) };
}

function listenerTable(world: World, key: string): Table | undefined {
  const t = translate('networkView');
  const gateway = world.object(key);
  if (!gateway) return undefined;
  const listeners = listenersOf(gateway);
  const rows = listeners.map(({ at: text, routes: count, verdict }): Row =>
    verdict.state === 'no'
      ? { text, note: verdict.reason, tone: 'bad' }
      : { text, note: t('route.attached', { count }) },
  );
  const explanation = listeners.flatMap(({ verdict }) => (verdict.state === 'no' ? verdict.message : [])).join(' ');
  return { kind: 'routes', title: `Gateway ${nameIn(key)}`, rows, explanation, key };
}

/** `key` must name a router that exists. A Gateway's routes that are in trouble come first. */
export function routingOf(world: World, key: string): Routing {
  const record = world.object(key)!;
  const status = routerStatus(record, world);
  if (record.resource === 'httproutes')
    return { status, listeners: listenerTable(world, parentOf(record) ?? ''), ruleSets: [ruleSetOf(world, key)] };
  if (record.resource === 'ingresses') {
    const names = missingSecrets(record, world).join(', ');
    const warning = names && translate('networkView')('route.noSecret', { names });
    return { status, warning, ruleSets: [ruleSetOf(world, key)] };
  }
  const isFine = (one: RuleSet): number => Number(one.status.isServed && one.backends.every(({ works }) => works));
  const ruleSets = attachedRoutes(key, world).map((route) => ruleSetOf(world, route));
  const listeners = listenerTable(world, key);
  return {
    status,
    warning: listeners?.explanation,
    listeners,
    ruleSets: ruleSets.sort((a, b) => isFine(a) - isFine(b)),
  };
}
