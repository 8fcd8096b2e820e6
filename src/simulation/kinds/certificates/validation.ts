import { duplicate, invalid, notSupported, path, required, type FieldError } from '../../apimachinery/field.ts';
import { isDNS1123Subdomain } from '../../apimachinery/validation.ts';
import { sortedKeys } from '../values.ts';
import { readRequest } from './certification-request.ts';
import type { Csr } from './certificate-signing-request.ts';

const usages = new Set([
  'signing',
  'digital signature',
  'content commitment',
  'key encipherment',
  'key agreement',
  'data encipherment',
  'cert sign',
  'crl sign',
  'encipher only',
  'decipher only',
  'any',
  'server auth',
  'client auth',
  'code signing',
  'email protection',
  's/mime',
  'ipsec end system',
  'ipsec tunnel',
  'ipsec user',
  'timestamping',
  'ocsp signing',
  'microsoft sgc',
  'netscape sgc',
]);

/** Source: kubernetes v1.32 pkg/apis/certificates/validation/validation.go, validateCertificateSigningRequest. */
export function validateSigningRequest({ spec }: Csr): FieldError[] {
  const at = path('spec');
  const problem = readRequest(spec?.request ?? '');
  const errors = typeof problem === 'string' ? [invalid(at.child('request'), spec?.request ?? '', problem)] : [];
  if (!spec?.usages?.length) errors.push(required(at.child('usages'), ''));
  for (const [i, usage] of (spec?.usages ?? []).entries()) {
    if (!usages.has(usage))
      errors.push(
        notSupported(
          at.child('usages').index(i),
          usage,
          sortedKeys(Object.fromEntries([...usages].map((one) => [one, true]))),
        ),
      );
    else if (spec.usages!.indexOf(usage) < i) errors.push(duplicate(at.child('usages').index(i), usage));
  }
  errors.push(...signerErrors(spec?.signerName ?? ''));
  if (spec?.expirationSeconds != null && spec.expirationSeconds < 600)
    errors.push(
      invalid(
        at.child('expirationSeconds'),
        spec.expirationSeconds,
        'may not specify a duration less than 600 seconds (10 minutes)',
      ),
    );
  return errors;
}

/** Source: the same file, validateSignerName. */
function signerErrors(name: string): FieldError[] {
  const at = path('spec', 'signerName');
  if (name === '') return [required(at, '')];
  if (name === 'kubernetes.io/legacy-unknown')
    return [invalid(at, name, 'the legacy signerName is not allowed via this API version')];
  const [domain, ...rest] = name.split('/');
  if (rest.length === 0)
    return [invalid(at, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'")];
  const errors = isDNS1123Subdomain(domain).map((message) => invalid(at, domain, message));
  if (!domain.includes('.'))
    errors.push(invalid(at, domain, 'should be a domain with at least two segments separated by dots'));
  return errors;
}

export function validateSigningStatus({ status }: Csr): FieldError[] {
  const conditions = status?.conditions ?? [];
  const at = path('status', 'conditions');
  const errors = conditions.flatMap((condition, i) => [
    ...(condition.type ? [] : [required(at.index(i).child('type'), '')]),
    ...(condition.status ? [] : [required(at.index(i).child('status'), '')]),
    ...((condition.type === 'Approved' || condition.type === 'Denied' || condition.type === 'Failed') &&
    condition.status &&
    condition.status !== 'True'
      ? [notSupported(at.index(i).child('status'), condition.status, ['True'])]
      : []),
    ...(conditions.findIndex(({ type }) => type === condition.type) < i
      ? [duplicate(at.index(i).child('type'), condition.type)]
      : []),
  ]);
  const has = (type: string): boolean => conditions.some((condition) => condition.type === type);
  return has('Approved') && has('Denied')
    ? [...errors, invalid(at, 'Approved', 'Approved and Denied conditions are mutually exclusive')]
    : errors;
}
