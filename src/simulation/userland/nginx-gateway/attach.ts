import { selectorFromLabelSelector } from '../../apimachinery/labels.ts';
import type { Known } from './known.ts';
import type { CheckedListener } from './listeners.ts';
import { GROUP, type HttpRoute, type Listener, type ParentRef } from './objects.ts';
import { routeRefused, routeUnsupported, type GatewayVerdict } from './verdicts.ts';

/** A route's attachment to a listener, with the hostnames that they have in common. '' means all hosts. */
export interface Attachment {
  readonly listener: CheckedListener;
  readonly hosts: readonly string[];
}

/**
 * Finds the listeners that a route attaches to, or the reason why there are none. Routes can attach to an invalid
 * listener, but aren't served. Source: nginx-gateway-fabric v1.6 internal/mode/static/state/graph/route_common.go,
 * bindL7RouteToListeners.
 */
export function attach(
  route: HttpRoute,
  { sectionName = '', port }: ParentRef,
  at: number,
  listeners: readonly CheckedListener[],
  gatewayNamespace: string,
  known: Known,
): { readonly attachments: readonly Attachment[]; readonly problem?: GatewayVerdict } {
  const named = listeners.filter(({ source }) => sectionName === '' || source.name === sectionName);
  const refused = (problem: GatewayVerdict) => ({ attachments: [], problem });
  if (named.length === 0) return refused(routeRefused.noParent);
  if (port !== undefined) return refused(routeUnsupported(`spec.parentRefs[${at}].port: Forbidden: cannot be set`));
  const open = named.filter(({ isAttachable }) => isAttachable);
  if (open.length === 0) return refused(routeRefused.invalidListener);
  const allowed = open.filter(({ source }) => allows(source, route, gatewayNamespace, known));
  if (allowed.length === 0) return refused(routeRefused.notAllowed);
  const attachments = allowed
    .map((listener) => ({ listener, hosts: commonHosts(listener.source.hostname ?? '', route.spec.hostnames ?? []) }))
    .filter(({ hosts }) => hosts.length > 0);
  if (attachments.length === 0) return refused(routeRefused.noHostname);
  const serves = attachments.some(({ listener }) => listener.problems.length === 0);
  return { attachments, ...(serves ? {} : { problem: routeRefused.invalidListener }) };
}

function allows(
  { allowedRoutes = {} }: Listener,
  { metadata }: HttpRoute,
  gatewayNamespace: string,
  { labelsOfNamespace }: Known,
): boolean {
  const { kinds, namespaces: { from = 'Same', selector } = {} } = allowedRoutes;
  if (kinds && !kinds.some(({ group = GROUP, kind }) => group === GROUP && kind === 'HTTPRoute')) return false;
  const namespace = metadata.namespace!;
  if (from !== 'Selector') return from === 'All' || namespace === gatewayNamespace;
  return selector !== undefined && selectorFromLabelSelector(selector).matches(labelsOfNamespace(namespace));
}

/**
 * Intersects a listener's hostname with a route's, keeping the more specific of two that match. Source: Gateway API
 * v1.2, the rules for hostnames of listeners and routes.
 */
export function commonHosts(listener: string, route: readonly string[]): readonly string[] {
  if (route.length === 0) return [listener];
  return route.flatMap((host) => {
    if (listener === '' || fitsHost(listener, host)) return host;
    return fitsHost(host, listener) ? listener : [];
  });
}

/** Whether a host, or a narrower wildcard, matches a pattern such as `*.example.com`. */
export const fitsHost = (pattern: string, host: string): boolean =>
  pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)));
