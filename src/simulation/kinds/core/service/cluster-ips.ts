import type { ServiceSpec } from 'kubernetes-types/core/v1.d.ts';
import { duplicate, goText, invalid, path, required } from '../../../apimachinery/field.ts';
import type { FieldError } from '../../../apimachinery/field.ts';
import { goStrings, quote } from '../../../apimachinery/go-format.ts';
import { isIPv6, isValidIP } from '../../../apimachinery/validation.ts';
import { invalidFor, oneOf } from '../../values.ts';
import { isHeadless } from './preparation.ts';

const at = path('spec');
const addressesAt = at.child('clusterIPs');
const familiesAt = at.child('ipFamilies');

export const onceSet = 'may not change once set';

/**
 * Validates a Service's clusterIPs and ipFamilies before any address is allocated. Source: kubernetes v1.32
 * pkg/apis/core/validation, ValidateServiceClusterIPsRelatedFields.
 */
export function validateClusterIPs(spec: ServiceSpec): FieldError[] {
  if (spec.type === 'ExternalName') return [];
  const addresses = spec.clusterIPs ?? [];
  const errors = [...validateSame(spec, addresses), ...validateFamilies(spec)];
  const wrong = addresses.flatMap((address, i) => validateAddress(address, i, addresses));
  errors.push(...wrong);
  if (addresses.length > 2) errors.push(invalid(addressesAt, shown(addresses), 'may only hold up to 2 values'));
  if (wrong.length > 0) return errors;
  if (addresses.length > 1 && addresses.every((address) => isIPv6(address) === isIPv6(addresses[0] ?? ''))) {
    errors.push(invalid(addressesAt, shown(addresses), 'may specify no more than one IP for each IP family'));
  }
  return isHeadless(spec) ? errors : [...errors, ...validateMatch(addresses, spec.ipFamilies ?? [])];
}

function shown(addresses: readonly string[] | undefined) {
  return goText(addresses === undefined ? '[]string(nil)' : goStrings(addresses));
}

function validateSame(spec: ServiceSpec, addresses: readonly string[]): FieldError[] {
  if (!spec.clusterIP)
    return addresses.length > 0
      ? [invalid(addressesAt, shown(addresses), 'must be empty when `clusterIP` is not specified')]
      : [];
  if (addresses.length === 0) return [required(addressesAt, '')];
  return addresses[0] === spec.clusterIP
    ? []
    : [invalid(addressesAt, shown(addresses), 'first value must match `clusterIP`')];
}

function validateFamilies(spec: ServiceSpec): FieldError[] {
  const families = spec.ipFamilies ?? [];
  const errors = families.flatMap((family, i) => [
    ...oneOf(family, ['IPv4', 'IPv6'], familiesAt.index(i)),
    ...(families.indexOf(family) < i ? [duplicate(familiesAt.index(i), family)] : []),
  ]);
  if (spec.ipFamilyPolicy == null) return errors;
  return [
    ...errors,
    ...oneOf(spec.ipFamilyPolicy, ['PreferDualStack', 'RequireDualStack', 'SingleStack'], at.child('ipFamilyPolicy')),
  ];
}

function validateAddress(address: string, index: number, all: readonly string[]): FieldError[] {
  if (index === 0 && address === 'None')
    return all.length > 1 ? [invalid(addressesAt, shown(all), "'None' must be the first and only value")] : [];
  return invalidFor(addressesAt.index(index), address, isValidIP(address));
}

function validateMatch(addresses: readonly string[], families: readonly string[]): FieldError[] {
  return addresses.slice(0, families.length).flatMap((address, i) => {
    const family = isIPv6(address) ? 'IPv6' : 'IPv4';
    if (families[i] === family || (families[i] !== 'IPv4' && families[i] !== 'IPv6')) return [];
    return [
      invalid(addressesAt.index(i), address, `expected an ${families[i]} value as indicated by \`ipFamilies[${i}]\``),
    ];
  });
}

/**
 * Rejects settings that an IPv4-only cluster can't support. Source: kubernetes v1.32
 * pkg/registry/core/service/storage/alloc.go, initIPFamilyFields.
 */
export function validateOnIPv4Cluster(spec: ServiceSpec): FieldError[] {
  if (spec.type === 'ExternalName' || (isHeadless(spec) && Object.keys(spec.selector ?? {}).length === 0)) return [];
  const errors = (spec.ipFamilies ?? []).flatMap((family, i) =>
    family === 'IPv6' ? [invalid(familiesAt.index(i), family, 'not configured on this cluster')] : [],
  );
  if (spec.ipFamilyPolicy !== 'RequireDualStack') return errors;
  return [
    ...errors,
    invalid(at.child('ipFamilyPolicy'), spec.ipFamilyPolicy, 'this cluster is not configured for dual-stack services'),
  ];
}

/**
 * Cluster IPs are immutable, except that a secondary address may be added or removed. Source: kubernetes v1.32
 * pkg/apis/core/validation, validateUpgradeDowngradeClusterIPs.
 */
export function validateKeptIPs(spec: ServiceSpec, before: ServiceSpec): FieldError[] {
  if (spec.type === 'ExternalName' || before.type === 'ExternalName' || (isHeadless(spec) && isHeadless(before)))
    return [];
  const [now, then] = [spec.clusterIPs ?? [], before.clusterIPs ?? []];
  const value = shown(spec.clusterIPs);
  if (now.length === then.length)
    return then.flatMap((ip, i) => (ip === now[i] ? [] : [invalid(addressesAt.index(i), value, onceSet)]));
  const errors: FieldError[] = [];
  if (now.length === 0) errors.push(invalid(addressesAt.index(0), value, 'primary clusterIP can not be unset'));
  if (now.length > 0 && then.length > 0 && now[0] !== then[0])
    errors.push(invalid(addressesAt.index(0), value, onceSet));
  return [...errors, ...validateRelease(spec, now, then, 'clusterIP')];
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateUpgradeDowngradeIPFamilies. */
export function validateKeptFamilies(spec: ServiceSpec, before: ServiceSpec): FieldError[] {
  if (spec.type === 'ExternalName' || before.type === 'ExternalName' || isHeadless(spec) || isHeadless(before))
    return [];
  const [now, then] = [spec.ipFamilies ?? [], before.ipFamilies ?? []];
  const first = familiesAt.index(0);
  const value = goText(`[]core.IPFamily{${now.map(quote).join(', ')}}`);
  if (now.length === then.length)
    return then.flatMap((family, i) => (family === now[i] ? [] : [invalid(first, value, onceSet)]));
  const errors: FieldError[] = [];
  if (then.length > now.length && !spec.clusterIPs?.length)
    errors.push(invalid(first, value, 'primary ipFamily can not be unset'));
  if (now.length > 0 && then.length > 0 && now[0] !== then[0])
    errors.push(invalid(first, shown(spec.clusterIPs), onceSet));
  return [...errors, ...validateRelease(spec, now, then, 'ipFamily')];
}

/** Removing the secondary address or family requires the SingleStack policy. */
function validateRelease(
  spec: ServiceSpec,
  now: readonly string[],
  then: readonly string[],
  what: string,
): FieldError[] {
  if (then.length <= now.length || now.length !== 1 || spec.ipFamilyPolicy === 'SingleStack') return [];
  const detail = `must be set to 'SingleStack' when releasing the secondary ${what}`;
  return [invalid(at.child('ipFamilyPolicy'), spec.ipFamilyPolicy, detail)];
}
