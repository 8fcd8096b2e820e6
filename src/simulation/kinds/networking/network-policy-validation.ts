import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from 'kubernetes-types/networking/v1.d.ts';
import { isInCidr } from '../../apimachinery/cidr.ts';
import { forbidden, goText, invalid, path, required, type FieldError, type Path } from '../../apimachinery/field.ts';
import { quote } from '../../apimachinery/go-format.ts';
import { validateLabelSelector } from '../../apimachinery/label-selector-validation.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isValidCIDR, isValidPortName, isValidPortNum } from '../../apimachinery/validation.ts';
import { invalidFor, oneOf } from '../values.ts';

const at = path('spec');

/** Source: kubernetes v1.32 pkg/apis/networking/validation, ValidateNetworkPolicySpec. */
export function validateNetworkPolicy(policy: Typed<NetworkPolicy>): FieldError[] {
  const spec = policy.spec;
  const errors = validateLabelSelector(spec?.podSelector, at.child('podSelector'));
  for (const [i, rule] of (spec?.ingress ?? []).entries())
    errors.push(...validateRule(rule.ports, rule.from, at.child('ingress').index(i), 'from'));
  for (const [i, rule] of (spec?.egress ?? []).entries())
    errors.push(...validateRule(rule.ports, rule.to, at.child('egress').index(i), 'to'));
  const types = spec?.policyTypes ?? [];
  if (types.length > 2) {
    const shown = goText(`[]networking.PolicyType{${types.map(quote).join(', ')}}`);
    return [...errors, invalid(at.child('policyTypes'), shown, 'may not specify more than two policyTypes')];
  }
  return [
    ...errors,
    ...types.flatMap((type, i) => oneOf(type, ['Ingress', 'Egress'], at.child('policyTypes').index(i))),
  ];
}

function validateRule(
  ports: readonly NetworkPolicyPort[] | undefined,
  peers: readonly NetworkPolicyPeer[] | undefined,
  place: Path,
  side: string,
): FieldError[] {
  return [
    ...(ports ?? []).flatMap((port, i) => validatePort(port, place.child('ports').index(i))),
    ...(peers ?? []).flatMap((peer, i) => validatePeer(peer, place.child(side).index(i))),
  ];
}

/** Source: kubernetes v1.32 pkg/apis/networking/validation, ValidateNetworkPolicyPort. */
function validatePort({ protocol, port, endPort }: NetworkPolicyPort, place: Path): FieldError[] {
  const errors = protocol == null ? [] : oneOf(protocol, ['TCP', 'UDP', 'SCTP'], place.child('protocol'));
  const [first, last] = [place.child('port'), place.child('endPort')];
  if (port == null)
    return endPort == null
      ? errors
      : [...errors, invalid(last, endPort, 'may not be specified when `port` is not specified')];
  if (typeof port !== 'number') {
    if (endPort != null) errors.push(invalid(last, endPort, 'may not be specified when `port` is non-numeric'));
    return [...errors, ...invalidFor(first, port, isValidPortName(port))];
  }
  errors.push(...invalidFor(first, port, isValidPortNum(port)));
  if (endPort == null) return errors;
  // The error shows the value of `port`, not `endPort`.
  if (endPort < port) errors.push(invalid(last, port, 'must be greater than or equal to `port`'));
  return [...errors, ...invalidFor(last, endPort, isValidPortNum(endPort))];
}

function validatePeer(peer: NetworkPolicyPeer, place: Path): FieldError[] {
  const errors = [
    ...validateLabelSelector(peer.podSelector, place.child('podSelector')),
    ...validateLabelSelector(peer.namespaceSelector, place.child('namespaceSelector')),
  ];
  if (peer.ipBlock) errors.push(...validateBlock(peer.ipBlock, place.child('ipBlock')));
  const others = [peer.podSelector, peer.namespaceSelector].filter((selector) => selector != null).length;
  if (others === 0 && !peer.ipBlock) errors.push(required(place, 'must specify a peer'));
  else if (others > 0 && peer.ipBlock) errors.push(forbidden(place, 'may not specify both ipBlock and another peer'));
  return errors;
}

/**
 * Validation stops at the first malformed `except` entry. Source: kubernetes v1.32 pkg/apis/networking/validation,
 * ValidateIPBlock.
 */
function validateBlock(block: NonNullable<NetworkPolicyPeer['ipBlock']>, place: Path): FieldError[] {
  if (!block.cidr) return [required(place.child('cidr'), '')];
  if (isValidCIDR(block.cidr).length > 0) return [invalid(place.child('cidr'), block.cidr, 'not a valid CIDR')];
  const errors: FieldError[] = [];
  for (const [i, except] of (block.except ?? []).entries()) {
    const here = place.child('except').index(i);
    if (isValidCIDR(except).length > 0) return [...errors, invalid(here, except, 'not a valid CIDR')];
    if (!isInside(except, block.cidr)) errors.push(invalid(here, except, 'must be a strict subset of `cidr`'));
  }
  return errors;
}

/**
 * Whether the first IPv4 block is a strict subset of the second. For two IPv6 blocks, only the prefix lengths are
 * compared.
 */
function isInside(inner: string, outer: string): boolean {
  const [innerAddress = '', innerBits = '0'] = inner.split('/');
  const [outerAddress = '', outerBits = '0'] = outer.split('/');
  if (Number(innerBits) <= Number(outerBits)) return false;
  if (innerAddress.includes(':') || outerAddress.includes(':'))
    return innerAddress.includes(':') && outerAddress.includes(':');
  return isInCidr(innerAddress, `${outerAddress}/${Number(outerBits)}`);
}
