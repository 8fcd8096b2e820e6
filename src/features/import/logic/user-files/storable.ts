import { dump } from 'js-yaml';
import { isMap } from '../../../../simulation/apimachinery/managed-fields/merge-type.ts';
import type { Decoded } from '../../../../simulation/components/kubectl/manifest/decode.ts';
import { noBreakKeyIn } from '../../../../yaml/index.ts';
import { decodeAll } from '../read.ts';
import type { ImportFile } from '../types.ts';
import { SECRET_TEXT, type SecretHider, secretHiderFor } from './hide-secrets.ts';
import { isSecretLike } from './secret-values.ts';
import { mapsIn } from './walk.ts';

export interface StorableFile extends ImportFile {
  /** Whether its Secret values were replaced, and its comments dropped. */
  readonly isRedacted?: boolean;
}

type Parsed = Extract<Decoded, { value: unknown }>;

/** In anything but a Kubernetes object, such as a fragment or a kubeconfig, a secret can't be told from the rest. */
function isObject(decoded: Decoded): decoded is Parsed {
  if ('error' in decoded || noBreakKeyIn(decoded.document, decoded.value)) return false;
  const { value } = decoded;
  return value === null || (isMap(value) && typeof value.kind === 'string' && value.kind !== 'Config');
}

function redact({ path, text }: ImportFile, documents: readonly Parsed[], hide: SecretHider): StorableFile {
  const parts = documents.map(({ document, value }) => {
    const before = JSON.stringify(value);
    hide(value);
    // A comment or a repeated key can hold a value that parsing drops.
    const isPrivate = JSON.stringify(value) !== before || mapsIn(value).some(isSecretLike) || hide.isIn(document.text);
    return { ...document, value, isPrivate };
  });
  const comments = text.match(/#.*/g)?.join('\n') ?? '';
  if (
    !parts.some(({ isPrivate }) => isPrivate) &&
    !SECRET_TEXT.test(comments) &&
    !hide.isIn(comments) &&
    !/^\.\.\./m.test(text)
  )
    return { path, text };
  const written = parts
    .filter(({ value }) => value !== null)
    .map((part, at, all) => {
      const separator = at === 0 || all[at - 1].index === part.index ? '' : '---\n';
      const isRewritten = part.isPrivate || /#|^\.\.\./m.test(part.text);
      return separator + (isRewritten ? dump(part.value, { lineWidth: -1, noRefs: true }) : `${part.text.trimEnd()}\n`);
    });
  return { path, text: written.join(''), isRedacted: true };
}

/**
 * The files without their Secret values and the copies of those. A file that had any also loses its comments. Returns
 * undefined unless every document parses as an object, because the other files could have copies of its values.
 */
export function storableFiles(files: readonly ImportFile[]): StorableFile[] | undefined {
  const documents = files.map(({ text }) => decodeAll(text));
  if (!documents.every((ofFile) => ofFile.every(isObject))) return undefined;
  const hide = secretHiderFor(files);
  return files.map((file, index) => redact(file, documents[index], hide));
}
