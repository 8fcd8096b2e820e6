import { quantityError } from '../../../simulation/apimachinery/quantity.ts';

const CUT_OFF = 'This list is cut off. Save the dump again.';

/** Says what a document that isn't a Kubernetes object is instead, if that is clear. */
export function hintFor(text: string): string | undefined {
  const miscased = text.match(/^(apiVersion|kind)(?=:)/gim)?.find((key) => key !== 'apiVersion' && key !== 'kind');
  if (miscased) return `\`${miscased}\` has the wrong case. Write \`apiVersion\` and \`kind\`.`;
  if (/^(NAME|NAMESPACE) {2,}[A-Z]/m.test(text)) return "This is kubectl's table output. Add `-o yaml` to the command.";
  if (/\{\{-? *(\.Values|\.Release|include|if )/.test(text))
    return 'This is a Helm template. Import its whole chart, or the output of `helm template`.';
  if (/^services:/m.test(text) && /^ +(image|build):/m.test(text))
    return 'This is a Docker Compose file. Kubeglass imports only Kubernetes manifests. To convert it, run kompose convert.';
  // kubectl prints a list's kind after its items.
  return /^ {0,4}"?items"?:/m.test(text) && !/^ {0,4}"?kind"?: "?\w*List\b/m.test(text) ? CUT_OFF : undefined;
}

/** A parser's message without its own line number, which counts from the document, and without text from the file. */
export const syntaxMessage = (error: string): string =>
  error
    .replace(/^error converting YAML to JSON: yaml: (line \d+: )?/, 'Invalid YAML: ')
    .replace(/(invalid map key|unsupported map key|unsupported value|document separator|cannot decode)[^]*/, '$1')
    .replace(/invalid character '.+?'/, 'invalid character')
    .replace(/unknown anchor '.*' referenced/, 'unknown anchor. Quote a value that starts with `*`.');

/** The API server doesn't name the field of an invalid quantity. Returns it with its value, such as `a.memory: 1GB`. */
export function invalidQuantity(value: unknown, path: readonly string[] = []): string | undefined {
  if (typeof value === 'string')
    return /^(requests|limits)$/.test(path.at(-2) ?? '') && quantityError(value)
      ? `${path.join('.')}: ${value}`
      : undefined;
  if (typeof value !== 'object' || value === null) return undefined;
  for (const [key, child] of Object.entries(value)) {
    const found = invalidQuantity(child, [...path, key]);
    if (found) return found;
  }
  return undefined;
}
