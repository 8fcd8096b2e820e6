import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { type Gateway, type GatewayClass, GROUP, type HttpRoute, type ReferenceGrant } from './objects.ts';

/** What the controller knows of the cluster. Keys are `namespace/name`. */
export interface Known {
  readonly classes: readonly GatewayClass[];
  readonly gateways: readonly Gateway[];
  readonly routes: readonly HttpRoute[];
  readonly grants: readonly ReferenceGrant[];
  readonly service: (key: string) => Typed<Service> | undefined;
  /** Whether a Secret with a certificate exists. */
  readonly hasCertificate: (key: string) => boolean;
  readonly labelsOfNamespace: (name: string) => Readonly<Record<string, string>>;
}

/**
 * Whether a ReferenceGrant allows a cross-namespace reference. References within a namespace are always allowed.
 * Source: Gateway API v1.2, ReferenceGrant.
 */
export function isGranted(
  { grants }: Known,
  from: { readonly kind: string; readonly namespace: string },
  to: { readonly kind: string; readonly namespace: string; readonly name: string },
): boolean {
  if (from.namespace === to.namespace) return true;
  return grants.some(
    ({ metadata, spec }) =>
      metadata.namespace === to.namespace &&
      spec.from.some((one) => one.group === GROUP && one.kind === from.kind && one.namespace === from.namespace) &&
      spec.to.some((one) => one.group === '' && one.kind === to.kind && (one.name ?? to.name) === to.name),
  );
}
