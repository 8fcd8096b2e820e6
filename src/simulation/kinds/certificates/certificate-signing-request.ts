import type { CertificateSigningRequest } from 'kubernetes-types/certificates/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { humanDuration } from '../../apimachinery/time.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { withField } from '../fill.ts';
import { statusOnly } from '../strategies.ts';
import { deferred } from '../lazy.ts';

export type Csr = Typed<CertificateSigningRequest>;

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
    validate: deferred('validateSigningRequest'),
    validateStatusUpdate: deferred('validateSigningStatus'),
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
