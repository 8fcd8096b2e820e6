import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import { isFailure } from '../../../client-go/index.ts';
import { certificateSigningRequests } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { readRequest, type Subject } from '../../../kinds/certificates/certification-request.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { conditionOf, type Csr, KUBELET_CLIENT } from './requests.ts';

const clientUsages = [
  ['client auth', 'digital signature'],
  ['client auth', 'digital signature', 'key encipherment'],
].map((usages) => usages.join());

interface Recognizer {
  readonly permission: 'selfnodeclient' | 'nodeclient';
  readonly words: string;
}

/**
 * Approves kubelets' requests for their own client certificates, if they're authorized. Source: kubernetes v1.32
 * pkg/controller/certificates/approver/sarapprove.go.
 */
export function* approveRequest(context: ControllerContext, csr: Csr): Process<SyncResult> {
  if (csr.status?.certificate || conditionOf(csr, 'Approved') || conditionOf(csr, 'Denied')) return undefined;
  const subject = readRequest(csr.spec.request);
  if (typeof subject === 'string') return undefined;
  for (const { permission, words } of recognizersOf(csr, subject)) {
    const allowed = yield* mayAsk(context, csr, permission);
    if (typeof allowed === 'string') return allowed;
    if (allowed) return yield* approve(context, csr, words);
  }
  return undefined;
}

function* mayAsk(
  context: ControllerContext,
  { spec: { username = '', uid, groups, extra } }: Csr,
  subresource: string,
): Process<boolean | string> {
  const body = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    metadata: {},
    spec: {
      user: username,
      uid,
      groups,
      extra,
      resourceAttributes: {
        group: 'certificates.k8s.io',
        resource: 'certificatesigningrequests',
        verb: 'create',
        subresource,
        version: '*',
      },
    },
  };
  const { code, body: answer } = yield* context.client.send<KubeObject>({
    verb: 'create',
    group: 'authorization.k8s.io',
    version: 'v1',
    resource: 'subjectaccessreviews',
    body,
  });
  return isFailure(answer) ? `${code} ${textOf(answer)}` : (answer as KubeObject).status.allowed === true;
}

function* approve(context: ControllerContext, csr: Csr, message: string): Process<SyncResult> {
  const conditions = [
    ...(csr.status?.conditions ?? []),
    { type: 'Approved', status: 'True', reason: 'AutoApproved', message },
  ];
  const body = { ...csr, status: { ...csr.status, conditions } };
  const reply = yield* context.client.ask<Csr>(
    certificateSigningRequests,
    'update',
    '',
    csr.metadata.name,
    'approval',
    undefined,
    body,
    undefined,
  );
  if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
  context.why('certificate.approved', `certificatesigningrequests/${csr.metadata.name}`, {
    name: csr.metadata.name!,
    requestor: csr.spec.username ?? '',
  });
  return undefined;
}

/** Source: the same file, recognizers, isNodeClientCert and isSelfNodeClientCert. */
function recognizersOf(
  { spec: { signerName, usages = [], username } }: Csr,
  { commonName, organizations }: Subject,
): readonly Recognizer[] {
  const ofNode =
    signerName === KUBELET_CLIENT &&
    organizations.length === 1 &&
    organizations[0] === 'system:nodes' &&
    commonName.startsWith('system:node:');
  if (!ofNode || !clientUsages.includes([...usages].sort((a, b) => (a < b ? -1 : 1)).join())) return [];
  const self: Recognizer = {
    permission: 'selfnodeclient',
    words: 'Auto approving self kubelet client certificate after SubjectAccessReview.',
  };
  return [
    ...(username === commonName ? [self] : []),
    { permission: 'nodeclient', words: 'Auto approving kubelet client certificate after SubjectAccessReview.' },
  ];
}
