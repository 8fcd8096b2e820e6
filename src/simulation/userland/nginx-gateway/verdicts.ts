/** A condition without lastTransitionTime and observedGeneration, which are added when the status is written. */
export interface GatewayVerdict {
  readonly type: string;
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

const yes = (type: string, message: string, reason = type): GatewayVerdict => ({
  type,
  status: 'True',
  reason,
  message,
});
const no = (type: string, reason: string, message: string): GatewayVerdict => ({
  type,
  status: 'False',
  reason,
  message,
});

/**
 * Keeps the last condition of each type, at the position of the first. Source: nginx-gateway-fabric v1.6
 * internal/framework/conditions, DeduplicateConditions.
 */
export const settled = (verdicts: readonly GatewayVerdict[]): readonly GatewayVerdict[] => [
  ...new Map(verdicts.map((one) => [one.type, one])).values(),
];

/**
 * Source of all messages in this file: nginx-gateway-fabric v1.6 internal/framework/conditions and
 * internal/mode/static/state/conditions.
 */
export const ofClass = [
  yes('Accepted', 'GatewayClass is accepted'),
  yes('SupportedVersion', 'Gateway API CRD versions are supported'),
];
export const classConflict = [
  no('Accepted', 'GatewayClassConflict', 'The resource is ignored due to a conflicting GatewayClass resource'),
];

export const ofGateway = [yes('Accepted', 'Gateway is accepted'), yes('Programmed', 'Gateway is programmed')];
const refusedGateway = (reason: string, message: string, programmed = reason): readonly GatewayVerdict[] => [
  no('Accepted', reason, message),
  no('Programmed', programmed, message),
];
export const gatewayConflict = refusedGateway(
  'GatewayConflict',
  'The resource is ignored due to a conflicting Gateway resource',
);
export const gatewayInvalid = (message: string): readonly GatewayVerdict[] => refusedGateway('Invalid', message);
export const gatewayUnsupported = (message: string): readonly GatewayVerdict[] =>
  refusedGateway('UnsupportedValue', message);
export const someListenersInvalid = [yes('Accepted', 'Gateway has at least one valid listener', 'ListenersNotValid')];
export const allListenersInvalid = refusedGateway('ListenersNotValid', 'Gateway has no valid listeners', 'Invalid');

export const ofListener = [
  yes('Accepted', 'Listener is accepted'),
  yes('Programmed', 'Listener is programmed'),
  yes('ResolvedRefs', 'All references are resolved'),
  no('Conflicted', 'NoConflicts', 'No conflicts'),
];
/** `also` holds additional conditions with more detail. */
const refusedListener = (
  reason: string,
  message: string,
  also: readonly GatewayVerdict[] = [],
): readonly GatewayVerdict[] => [no('Accepted', reason, message), ...also, no('Programmed', 'Invalid', message)];
export const listenerUnsupported = (message: string): readonly GatewayVerdict[] =>
  refusedListener('UnsupportedValue', message);
export const protocolUnsupported = (message: string): readonly GatewayVerdict[] =>
  refusedListener('UnsupportedProtocol', message);
export const protocolConflict = (message: string): readonly GatewayVerdict[] =>
  refusedListener('ProtocolConflict', message, [yes('Conflicted', message, 'ProtocolConflict')]);
/** `reason`: InvalidCertificateRef or RefNotPermitted. */
export const certificateRefused = (reason: string, message: string): readonly GatewayVerdict[] =>
  refusedListener(reason, message, [no('ResolvedRefs', reason, message)]);

export const ofRoute = [yes('Accepted', 'The route is accepted'), yes('ResolvedRefs', 'All references are resolved')];
export const routeRefused = {
  notAllowed: no('Accepted', 'NotAllowedByListeners', 'Route is not allowed by any listener'),
  noHostname: no('Accepted', 'NoMatchingListenerHostname', 'Listener hostname does not match the Route hostnames'),
  noParent: no('Accepted', 'NoMatchingParent', 'Listener is not found for this parent ref'),
  invalidListener: no('Accepted', 'InvalidListener', 'Listener is invalid for this parent ref'),
  invalidGateway: no('Accepted', 'InvalidGateway', 'Gateway is invalid'),
  gatewayIgnored: no('Accepted', 'GatewayIgnored', 'The Gateway is ignored by the controller'),
} as const;
export const routeUnsupported = (message: string): GatewayVerdict => no('Accepted', 'UnsupportedValue', message);
export const partlyInvalid = (message: string): GatewayVerdict =>
  yes('PartiallyInvalid', `Dropped Rule(s): ${message}`, 'UnsupportedValue');
/** `reason`: BackendNotFound, RefNotPermitted, InvalidKind or UnsupportedValue. */
export const backendRefused = (reason: string, message: string): GatewayVerdict => no('ResolvedRefs', reason, message);
