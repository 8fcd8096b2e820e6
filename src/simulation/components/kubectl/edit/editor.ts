import type { Process } from '../../../engine/index.ts';
import { fail, KubectlError } from '../errors.ts';
import { goJson } from '../printers/json.ts';
import { tryYaml } from '../../../../yaml/index.ts';
import type { Session } from '../session.ts';

const INTRODUCTION = [
  "Please edit the object below. Lines beginning with a '#' will be ignored,",
  'and an empty file will abort the edit. If an error occurs while saving this file will be',
  'reopened with the relevant failures.',
  '',
];

/**
 * Adds the instructions and any errors as comments above the text to edit. Source: kubectl
 * cmd/util/editor/editoptions.go.
 */
export function withHeader(body: string, reasons: readonly string[] = []): string {
  return `${[...INTRODUCTION, ...reasons].map((line) => (line === '' ? '#' : `# ${line}`)).join('\n')}\n${body}`;
}

/** Removes lines that start with `#`. An indented `#` may be part of a value, such as a script in a ConfigMap. */
export const withoutComments = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.startsWith('#'))
    .join('\n');

/**
 * Returns whether two texts parse to the same value. Unparsable text is compared literally. Source: kubectl
 * cmd/util/helpers.go, StripComments.
 */
export const meansTheSame = (one: string, other: string): boolean => meaningOf(one) === meaningOf(other);

function meaningOf(text: string): string {
  const read = tryYaml(text);
  return 'value' in read ? goJson(read.value) : withoutComments(text);
}

/** Opens the text in the user's editor. */
export function* openEditor(session: Session, text: string): Process<string> {
  const { edit } = session.context;
  if (!edit) return fail('unable to launch the editor "vi"');
  const edited = edit(text);
  return typeof edited === 'string' ? edited : yield* edited;
}

/** Saves the edited text to a temporary file and fails. */
export function preserved(session: Session, text: string, message: string): never {
  const file = '/tmp/kubectl-edit-1234567890.yaml';
  session.context.writeFile?.(file, text);
  throw new KubectlError(`A copy of your changes has been stored to "${file}"\nerror: ${message}`);
}
