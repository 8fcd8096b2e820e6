import { encodeBase64, pemOf } from '../../../apimachinery/base64.ts';
import { sha256Hex } from '../../../apimachinery/sha256.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure } from '../../../client-go/index.ts';
import { certificateSigningRequests } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { readRequest, type Subject } from '../../../kinds/certificates/certification-request.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { conditionOf, type Csr, KUBELET_CLIENT, KUBELET_SERVING } from './requests.ts';

const signers = new Set([
  KUBELET_CLIENT,
  KUBELET_SERVING,
  'kubernetes.io/kube-apiserver-client',
  'kubernetes.io/legacy-unknown',
]);
const YEAR_SECONDS = 365 * 24 * 3_600;

/**
 * Signs approved requests of Kubernetes' own signers.
 * Source: kubernetes v1.32 pkg/controller/certificates/signer/signer.go.
 * Differs: a certificate is readable text that names its subject. It has no key and no signature.
 */
export function* signRequest(context: ControllerContext, csr: Csr): Process<SyncResult> {
  if (
    csr.status?.certificate ||
    !conditionOf(csr, 'Approved') ||
    conditionOf(csr, 'Denied') ||
    conditionOf(csr, 'Failed') ||
    !signers.has(csr.spec.signerName)
  )
    return undefined;
  const subject = readRequest(csr.spec.request);
  if (typeof subject === 'string') return undefined;
  const name = csr.metadata.name!;
  const problem = problemOf(csr, subject);
  const status =
    problem === undefined
      ? { ...csr.status, certificate: encodeBase64(certificateFor(context, csr, subject)) }
      : {
          ...csr.status,
          conditions: [
            ...(csr.status?.conditions ?? []),
            { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message: problem },
          ],
        };
  const reply = yield* context.client.resource(certificateSigningRequests).updateStatus({ ...csr, status });
  if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
  context.why(
    problem === undefined ? 'certificate.signed' : 'certificate.refused',
    `certificatesigningrequests/${name}`,
    { name, subject: subject.commonName, problem: problem ?? '' },
  );
  return undefined;
}

function certificateFor(context: ControllerContext, { spec }: Csr, { commonName, organizations }: Subject): string {
  const { nowUs } = context;
  const life = Math.min(spec.expirationSeconds ?? YEAR_SECONDS, YEAR_SECONDS);
  const serial = sha256Hex(`${spec.request}${nowUs}`).slice(0, 32);
  const words = `simulated certificate\nserial: ${serial}\nissuer: CN=kubernetes\nsubject: ${[...organizations.map((one) => `O=${one}`), `CN=${commonName}`].join(', ')}\nnot before: ${formatTime(nowUs)}\nnot after: ${formatTime(nowUs + life * 1_000_000)}\nusages: ${(spec.usages ?? []).join(', ')}\n`;
  return pemOf('CERTIFICATE', words);
}

/**
 * Returns why the signer rejects a request, if it does. Source: kubernetes v1.32 pkg/apis/certificates/helpers.go,
 * ValidateKubeletClientCSR and ValidateKubeletServingCSR.
 */
function problemOf(
  { spec: { signerName, usages = [] } }: Csr,
  { commonName, organizations }: Subject,
): string | undefined {
  if (signerName === 'kubernetes.io/kube-apiserver-client')
    return usages.includes('client auth') ? undefined : 'usages did not include "client auth"';
  if (signerName !== KUBELET_CLIENT && signerName !== KUBELET_SERVING) return undefined;
  if (organizations.length !== 1 || organizations[0] !== 'system:nodes')
    return 'subject organization is not system:nodes';
  return commonName.startsWith('system:node:') ? undefined : 'subject common name does not begin with system:node:';
}
