import { decodeBase64 } from '../../../../apimachinery/base64.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../../apimachinery/status.ts';
import type { Process } from '../../../../engine/index.ts';
import { builtIn } from '../../arguments/mapping.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Info } from '../../arguments/targets.ts';
import type { Session } from '../../session.ts';
import { type Container, containersOf } from './template.ts';

interface Reference {
  readonly name: string;
  readonly key: string;
}

interface ValueFrom {
  readonly fieldRef?: { readonly fieldPath: string };
  readonly resourceFieldRef?: { readonly containerName?: string; readonly resource: string };
  readonly configMapKeyRef?: Reference;
  readonly secretKeyRef?: Reference;
}

/** `kubectl set env --list`. */
export function* listEnvironment(session: Session, flags: Flags, info: Info): Process<void> {
  const wanted = flags.text('containers');
  for (const container of containersOf(info.object)) {
    if (wanted !== '*' && wanted !== container.name) continue;
    session.line(`# ${info.mapping.kind} ${info.name}, container ${container.name}`);
    yield* listOne(session, flags, info, container);
  }
}

function* listOne(session: Session, flags: Flags, info: Info, { env = [] }: Container): Process<void> {
  for (const { name, value = '', valueFrom } of env) {
    if (valueFrom === undefined) session.line(`${name}=${value}`);
    else if (flags.bool('resolve')) session.line(yield* resolved(session, info.namespace, name, valueFrom));
    else session.line(`# ${name} from ${sourceText(valueFrom)}`);
  }
}

function sourceText({ fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef }: ValueFrom): string {
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  if (resourceFieldRef)
    return `resource field ${resourceFieldRef.containerName ? `${resourceFieldRef.containerName}/` : ''}${resourceFieldRef.resource}`;
  if (secretKeyRef) return `secret ${secretKeyRef.name}, key ${secretKeyRef.key}`;
  return configMapKeyRef ? `configmap ${configMapKeyRef.name}, key ${configMapKeyRef.key}` : 'invalid valueFrom';
}

function* resolved(session: Session, namespace: string, name: string, from: ValueFrom): Process<string> {
  const reference = from.secretKeyRef ?? from.configMapKeyRef;
  if (!reference) return `# ${name} from ${sourceText(from)}`;
  const found = yield* session.get(
    builtIn('', from.secretKeyRef ? 'secrets' : 'configmaps'),
    namespace,
    reference.name,
  );
  const data = isStatusFailure(found) ? undefined : ((found as KubeObject).data as Record<string, string> | undefined);
  if (data?.[reference.key] === undefined) return `# ${name} from ${sourceText(from)}`;
  return `${name}=${from.secretKeyRef ? decodeBase64(data[reference.key]) : data[reference.key]}`;
}
