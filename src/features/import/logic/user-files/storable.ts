import { mentionsSecret } from '../../../../protocol/commands/secret-commands.ts';
import { isMap } from '../../../../simulation/apimachinery/managed-fields/merge-type.ts';
import type { Decoded } from '../../../../simulation/components/kubectl/manifest/decode.ts';
import { noBreakKeyIn, YamlError } from '../../../../yaml/index.ts';
import { decodeAll } from '../read.ts';
import type { ImportFile } from '../types.ts';
import { SECRET_TEXT, secretHiderFor } from './hide-secrets.ts';
import { redact } from './redact.ts';

export interface StorableFile extends ImportFile {
  /** Whether its Secret values were replaced. */
  readonly isRedacted?: boolean;
}

/** In anything but a Kubernetes object, such as a fragment or a kubeconfig, a secret can't be told from the rest. */
function isObject(decoded: Decoded): boolean {
  if ('error' in decoded || noBreakKeyIn(decoded.document, decoded.value)) return false;
  const { value } = decoded;
  return value === null || (isMap(value) && typeof value.kind === 'string' && value.kind !== 'Config');
}

/** Without a `kind`, any sign of a credential counts. With one, `data` does, unless it's a ConfigMap's. */
const mayHoldSecret = (part: string): boolean =>
  SECRET_TEXT.test(part) ||
  mentionsSecret(part) ||
  (/\bkind"?: *["']?(?!Config\b)\w/.test(part)
    ? part.split(/(?<![\w/-])data["']?\s*:/i).length > part.split(/kind\W+ConfigMap/).length
    : /secret|data|pass|pw|token|key|cert|auth|:\S{1,200}@/i.test(part.replace(/#.*/g, '')));

/**
 * The files with their Secret values and the copies of those replaced in place. If a document isn't a valid object, the
 * values and copies can't be found, so this returns the files as they are, or undefined if any may hold a Secret.
 */
export function storableFiles(files: readonly StorableFile[]): StorableFile[] | undefined {
  const documents = files.map(({ text }) => decodeAll(text));
  try {
    const hide = documents.flat().every(isObject) && secretHiderFor(files);
    if (hide) return files.map((file, index) => withText(file, redact(file.text, documents[index], hide)));
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
  }
  return files.some(({ text }) => text.split(/^---/m).some(mayHoldSecret)) ? undefined : [...files];
}

const withText = (file: StorableFile, text: string): StorableFile =>
  text === file.text ? file : { ...file, text, isRedacted: true };
