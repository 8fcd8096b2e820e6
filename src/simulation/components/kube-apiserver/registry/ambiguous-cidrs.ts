import type { NetworkPolicyPeer } from 'kubernetes-types/networking/v1.d.ts';
import { networkOf } from '../../../apimachinery/cidr.ts';
import { type FieldError, invalid, path, type Path } from '../../../apimachinery/field.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Scope } from '../scope.ts';

type Field = readonly [at: Path, cidr: string];

const listed = (at: Path, cidrs: readonly string[] | undefined): Field[] =>
  (cidrs ?? []).map((cidr, index) => [at.index(index), cidr.trim()]);

function blocksOf({ spec }: KubeObject, side: string, peers: string): Field[] {
  const rules = (spec?.[side] ?? []) as readonly Readonly<Record<string, readonly NetworkPolicyPeer[] | undefined>>[];
  return rules.flatMap((rule, index) =>
    (rule[peers] ?? []).flatMap(({ ipBlock }, peer) => {
      const at = path('spec').child(side).index(index).child(peers).index(peer).child('ipBlock');
      return ipBlock ? [[at.child('cidr'), ipBlock.cidr] as const, ...listed(at.child('except'), ipBlock.except)] : [];
    }),
  );
}

/** The CIDRs of a valid object, by the ID of its resource. */
const cidrFields: Readonly<Record<string, ((object: KubeObject) => Field[]) | undefined>> = {
  'networking.k8s.io/networkpolicies': (policy) => [
    ...blocksOf(policy, 'ingress', 'from'),
    ...blocksOf(policy, 'egress', 'to'),
  ],
  '/services': ({ spec }) => listed(path('spec').child('loadBalancerSourceRanges'), spec?.loadBalancerSourceRanges),
  '/nodes': ({ spec }) => listed(path('spec').child('podCIDRs'), spec?.podCIDRs),
};

/**
 * Finds the CIDRs of an otherwise valid object that have bits set beyond their prefix length, such as `192.168.1.5/24`.
 * From v1.36 on, they are errors unless `old` has them too. From v1.33 on, the others are added to the scope's warnings.
 * Source: the responses of a real v1.34.3 API server, with and without StrictIPCIDRValidation. Differs: an IPv4 address
 * with leading zeros is an error in every version, and an IPv4-mapped IPv6 address in none.
 */
export function checkCidrs(scope: Scope, object: KubeObject, old?: KubeObject): FieldError[] {
  const fieldsOf = cidrFields[scope.resource.id];
  if (!fieldsOf || !scope.release.has('AmbiguousCIDRWarning')) return [];
  const isStrict = scope.release.has('StrictIPCIDRValidation');
  const errors: FieldError[] = [];
  for (const [at, cidr] of fieldsOf(object)) {
    const { network, host } = networkOf(cidr);
    if (host === undefined) continue;
    if (isStrict && !(old && fieldsOf(old).some(([, other]) => other === cidr)))
      errors.push(invalid(at, cidr, 'must not have bits set beyond the prefix length'));
    else {
      const advice = `should be "${network}" or "${host}"?`;
      scope.warnings = [
        ...scope.warnings,
        `${at.toString()}: CIDR value "${cidr}" is ambiguous in this context (${advice})`,
      ];
    }
  }
  return errors;
}
