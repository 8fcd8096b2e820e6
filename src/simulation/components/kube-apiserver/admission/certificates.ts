import type {
  CertificateSigningRequest,
  CertificateSigningRequestCondition,
} from 'kubernetes-types/certificates/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Status } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { readRequest } from '../../../kinds/certificates/certification-request.ts';
import type { Access } from '../access.ts';
import { MASTERS } from '../authentication.ts';
import { type AdmissionPlugin, type AdmissionRequest, forbidden } from './plugin.ts';

const GROUP = 'certificates.k8s.io';
const verdicts = new Set(['Approved', 'Denied']);

/**
 * Records the requester on a CertificateSigningRequest, and checks that the user who approves or signs it is authorized
 * for its signer. Source: kubernetes v1.32
 * plugin/pkg/admission/certificates/{approval,signing,subjectrestriction}/admission.go and, for what each subresource
 * may change, pkg/registry/certificates/certificates/strategy.go.
 */
export function certificates(access: Access, clock: { readonly nowUs: number }): AdmissionPlugin {
  return {
    name: 'Certificates',
    admit: (request) => {
      const { group, resource, object, old, operation, subresource } = request;
      if (group !== GROUP || resource !== 'certificatesigningrequests' || object === undefined) return object;
      if (operation === 'CREATE') return refuseMasters(request, object) ?? asked(request, object);
      if (subresource === 'approval') return refuseSigner(access, request, 'approve') ?? approval(object, old!, clock);
      if (subresource !== 'status') return object;
      const signs = !deepEqual(object.status?.certificate, old?.status?.certificate);
      return (signs ? refuseSigner(access, request, 'sign') : undefined) ?? signing(object, old!, clock);
    },
  };
}

function asked({ user: { name, uid, groups, extra } }: AdmissionRequest, object: KubeObject): KubeObject {
  const {
    username: _name,
    uid: _uid,
    groups: _groups,
    extra: _extra,
    ...spec
  } = (object.spec ?? {}) as CertificateSigningRequest['spec'];
  return { ...object, spec: { ...spec, username: name, groups, ...(uid ? { uid } : {}), ...(extra ? { extra } : {}) } };
}

function refuseMasters(request: AdmissionRequest, { spec, metadata }: KubeObject): Status | undefined {
  if (spec?.signerName !== 'kubernetes.io/kube-apiserver-client') return undefined;
  const subject = readRequest(spec.request ?? '');
  if (typeof subject === 'string' || !subject.organizations.includes(MASTERS)) return undefined;
  return forbidden(
    GROUP,
    request.resource,
    metadata.name ?? '',
    `use of ${spec.signerName} signer with ${MASTERS} group is not allowed`,
  );
}

/**
 * Checks authorization for the signer's exact name or for `domain/*`. Source: kubernetes v1.32
 * plugin/pkg/admission/certificates/util.go, IsAuthorizedForSignerName.
 */
function refuseSigner(
  access: Access,
  { user, resource, name, old }: AdmissionRequest,
  verb: 'approve' | 'sign',
): Status | undefined {
  const signer = old?.spec?.signerName as string;
  const may = (one: string): boolean =>
    access.authorize({ user, verb, group: GROUP, resource: 'signers', subresource: '', namespace: '', name: one })
      .decision === 'allow';
  if (may(signer) || may(`${signer.split('/')[0]}/*`)) return undefined;
  return forbidden(GROUP, resource, name, `user not permitted to ${verb} requests with signerName "${signer}"`);
}

type Conditions = readonly CertificateSigningRequestCondition[];

/** The approval subresource can change only the conditions. */
function approval(object: KubeObject, old: KubeObject, clock: { readonly nowUs: number }): KubeObject {
  const conditions = (object.status?.conditions ?? []) as Conditions;
  return {
    ...object,
    spec: old.spec,
    status: { ...old.status, conditions: dated(conditions, (old.status?.conditions ?? []) as Conditions, clock) },
  };
}

/** Signing can't change the Approved and Denied conditions. */
function signing(object: KubeObject, old: KubeObject, clock: { readonly nowUs: number }): KubeObject {
  const before = (old.status?.conditions ?? []) as Conditions;
  const others = ((object.status?.conditions ?? []) as Conditions).filter(({ type }) => !verdicts.has(type));
  const conditions = dated([...before.filter(({ type }) => verdicts.has(type)), ...others], before, clock);
  return {
    ...object,
    spec: old.spec,
    status: { ...object.status, ...(conditions.length === 0 ? {} : { conditions }) },
  };
}

function dated(conditions: Conditions, before: Conditions, { nowUs }: { readonly nowUs: number }): Conditions {
  return conditions.map((condition) => {
    const known = before.find(({ type }) => type === condition.type);
    return {
      ...condition,
      lastUpdateTime: condition.lastUpdateTime || formatTime(nowUs),
      lastTransitionTime: known?.lastTransitionTime ?? (condition.lastTransitionTime || formatTime(nowUs)),
    };
  });
}
