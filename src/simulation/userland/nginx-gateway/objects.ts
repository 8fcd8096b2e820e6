import type { Condition, LabelSelector, Typed } from '../../apimachinery/meta.ts';
import { inGroup } from '../../client-go/resources.ts';

/** A reference from one object to another. */
interface Reference {
  readonly group?: string;
  readonly kind?: string;
  readonly namespace?: string;
  readonly name: string;
}

export type GatewayClass = Typed<{
  readonly spec: { readonly controllerName: string };
  readonly status?: { readonly conditions?: readonly Condition[] };
}>;

export interface Listener {
  readonly name: string;
  /** Undefined or '' matches every host. */
  readonly hostname?: string;
  readonly port: number;
  readonly protocol: string;
  readonly tls?: { readonly mode?: string; readonly certificateRefs?: readonly Reference[] };
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from?: 'All' | 'Same' | 'Selector'; readonly selector?: LabelSelector };
    readonly kinds?: readonly { readonly group?: string; readonly kind: string }[];
  };
}

interface ListenerStatus {
  readonly name: string;
  readonly supportedKinds: readonly { readonly group: string; readonly kind: string }[];
  readonly attachedRoutes: number;
  readonly conditions: readonly Condition[];
}

export interface GatewayStatus {
  readonly addresses?: readonly { readonly type: string; readonly value: string }[];
  readonly conditions?: readonly Condition[];
  readonly listeners?: readonly ListenerStatus[];
}

export type Gateway = Typed<{
  readonly spec: {
    readonly gatewayClassName: string;
    readonly listeners: readonly Listener[];
    readonly addresses?: readonly unknown[];
  };
  readonly status?: GatewayStatus;
}>;

/** A match on a header or query parameter. */
export interface ValueMatch {
  readonly type?: 'Exact' | 'RegularExpression';
  readonly name: string;
  readonly value: string;
}

/** A request must satisfy all of the fields that are set. */
export interface Match {
  readonly path?: { readonly type?: 'Exact' | 'PathPrefix' | 'RegularExpression'; readonly value?: string };
  readonly method?: string;
  readonly headers?: readonly ValueMatch[];
  readonly queryParams?: readonly ValueMatch[];
}

export interface PathModifier {
  readonly type: 'ReplaceFullPath' | 'ReplacePrefixMatch';
  readonly replaceFullPath?: string;
  readonly replacePrefixMatch?: string;
}

interface HeaderValue {
  readonly name: string;
  readonly value: string;
}

export interface Filter {
  readonly type: string;
  readonly requestRedirect?: {
    readonly scheme?: string;
    readonly hostname?: string;
    readonly path?: PathModifier;
    readonly port?: number;
    readonly statusCode?: number;
  };
  readonly urlRewrite?: { readonly hostname?: string; readonly path?: PathModifier };
  readonly requestHeaderModifier?: {
    readonly set?: readonly HeaderValue[];
    readonly add?: readonly HeaderValue[];
    readonly remove?: readonly string[];
  };
  readonly responseHeaderModifier?: Filter['requestHeaderModifier'];
}

export interface BackendRef extends Reference {
  readonly port?: number;
  /** Defaults to 1. */
  readonly weight?: number;
}

export interface Rule {
  readonly matches?: readonly Match[];
  readonly filters?: readonly Filter[];
  readonly backendRefs?: readonly BackendRef[];
}

export interface ParentRef extends Reference {
  /** A listener's name. If undefined, the reference covers all listeners. */
  readonly sectionName?: string;
  readonly port?: number;
}

export interface RouteParentStatus {
  readonly parentRef: ParentRef;
  readonly controllerName: string;
  readonly conditions: readonly Condition[];
}

export type HttpRoute = Typed<{
  readonly spec: {
    readonly parentRefs?: readonly ParentRef[];
    readonly hostnames?: readonly string[];
    readonly rules?: readonly Rule[];
  };
  readonly status?: { readonly parents?: readonly RouteParentStatus[] };
}>;

export type ReferenceGrant = Typed<{
  readonly spec: {
    readonly from: readonly { readonly group: string; readonly kind: string; readonly namespace: string }[];
    readonly to: readonly { readonly group: string; readonly kind: string; readonly name?: string }[];
  };
}>;

export const GROUP = 'gateway.networking.k8s.io';

export const gatewayClasses = inGroup<GatewayClass>(GROUP, 'gatewayclasses', false);
export const gateways = inGroup<Gateway>(GROUP, 'gateways');
export const httpRoutes = inGroup<HttpRoute>(GROUP, 'httproutes');
export const referenceGrants = inGroup<ReferenceGrant>(GROUP, 'referencegrants', true, 'v1beta1');
