import type {
  CertificateSigningRequest,
  CertificateSigningRequestCondition,
} from 'kubernetes-types/certificates/v1.d.ts';
import { duplicate, invalid, notSupported, path, required } from '../../apimachinery/field.ts';
import type { FieldError } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { humanDuration } from '../../apimachinery/time.ts';
import { isDNS1123Subdomain } from '../../apimachinery/validation.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { withField } from '../fill.ts';
import { statusOnly } from '../strategies.ts';
import { sortedKeys } from '../values.ts';
import { readRequest } from './certification-request.ts';

type Csr = Typed<CertificateSigningRequest>;

/**
 * Admission fills in the requesting user. Source: kubernetes v1.32 pkg/registry/certificates/certificates/strategy.go.
 */
export const certificateSigningRequestKind = declareKind<Csr>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'CertificateSigningRequest',
  resource: 'certificatesigningrequests',
  shortNames: ['csr'],
  categories: [],
  namespaced: false,
  subresources: ['approval', 'status'],
  etcdPrefix: 'certificatesigningrequests',
  nameRule: 'path-segment',
  strategy: {
    ...statusOnly(),
    // The spec is immutable.
    prepareForUpdate: (csr, old) => withField(withField(csr, 'spec', old.spec), 'status', old.status),
    validate,
    validateStatusUpdate: (csr) => conditionErrors(csr.status?.conditions ?? []),
  },
  printer: {
    columns: [
      nameColumn,
      ageColumn,
      column('SignerName', 'signerName indicates the requested signer.'),
      column('Requestor', 'username contains the name of the user that created the CertificateSigningRequest.'),
      column('RequestedDuration', 'expirationSeconds is the requested duration of validity of the issued certificate.'),
      column('Condition', 'conditions applied to the request.'),
    ],
    row: (csr, nowUs) => [
      csr.metadata.name ?? '',
      ageOf(csr.metadata.creationTimestamp, nowUs),
      csr.spec.signerName || '<none>',
      csr.spec.username ?? '',
      csr.spec.expirationSeconds == null ? '<none>' : humanDuration(csr.spec.expirationSeconds * 1_000_000),
      csrCondition(csr),
    ],
  },
});

/** `Approved,Issued`. Source: kubernetes v1.32 pkg/printers/internalversion/printers.go, extractCSRStatus. */
export function csrCondition({ status }: Csr): string {
  const has = (type: string): boolean => status?.conditions?.some((condition) => condition.type === type) === true;
  const verdict = has('Denied') ? 'Denied' : has('Approved') ? 'Approved' : 'Pending';
  return `${verdict}${has('Failed') ? ',Failed' : ''}${status?.certificate ? ',Issued' : ''}`;
}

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
function validate({ spec }: Csr): FieldError[] {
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

function conditionErrors(conditions: readonly CertificateSigningRequestCondition[]): FieldError[] {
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
