import { sortedEntries } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { humanDuration } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { csrCondition } from '../../../kinds/certificates/certificate-signing-request.ts';
import { readRequest } from '../../../kinds/certificates/certification-request.ts';
import type { Session } from '../session.ts';
import { describeEvents } from './events.ts';
import type { Lines } from './lines.ts';
import { httpTime } from '../../../apimachinery/http-time.ts';

/** `a=1,b=2`. Source: apimachinery labels, FormatLabels. */
function oneLine(map: Readonly<Record<string, string>> | undefined): string {
  const pairs = sortedEntries(map).map((pair) => pair.join('='));
  return pairs.length === 0 ? '<none>' : pairs.join(',');
}

/** Source: kubectl describe, describeCertificateSigningRequest. */
export function* describeCertificateRequest(session: Session, object: KubeObject, lines: Lines): Process<void> {
  const { metadata, spec } = object;
  lines.line(`Name:\t${metadata.name}`);
  lines.line(`Labels:\t${oneLine(metadata.labels)}`);
  lines.line(`Annotations:\t${oneLine(metadata.annotations)}`);
  lines.line(`CreationTimestamp:\t${httpTime(metadata.creationTimestamp)}`);
  lines.line(`Requesting User:\t${spec.username}`);
  lines.line(`Signer:\t${spec.signerName}`);
  if (spec.expirationSeconds != null)
    lines.line(`Requested Duration:\t${humanDuration(spec.expirationSeconds * 1_000_000)}`);
  lines.line(`Status:\t${csrCondition(object as Parameters<typeof csrCondition>[0])}`);
  const subject = readRequest(spec.request);
  if (typeof subject !== 'string') {
    lines.line('Subject:');
    lines.line(`\tCommon Name:\t${subject.commonName}`);
    lines.line('\tSerial Number:\t');
    if (subject.organizations.length > 0) lines.line(`\tOrganization:\t${subject.organizations.join('\n\t\t')}`);
  }
  yield* describeEvents(session, object, lines);
}
