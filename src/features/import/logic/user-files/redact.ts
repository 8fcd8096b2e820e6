// Replaces Secret values and their copies in a file's text, and leaves every other character as it is.
import type { Decoded } from '../../../../simulation/components/kubectl/manifest/decode.ts';
import { parseYaml, tryYaml, valueOf, YamlError, type YamlNode } from '../../../../yaml/index.ts';
import { PLACEHOLDER } from '../secret-copies.ts';
import { SECRET_TEXT, type SecretHider } from './hide-secrets.ts';
import { isSecretLike } from './secret-values.ts';
import type { Fields } from './walk.ts';

/** A scalar or an alias, and its value after hiding. That is undefined if it was dropped, as under a repeated key. */
type Leaf = { readonly node: YamlNode; readonly hidden: unknown; readonly isInSecret: boolean };

/** An entry or a block scalar that is commented out. */
const DISABLED_ENTRY = /((?:^|[{,])[\s#-]*"?([\w./-]+)(?:": *|: +|=))(".*?"|[^\s{|>].*?)(?=$|,[ "]|\}| +#)/g;
const DISABLED_BLOCK = /#( *)[\w.-]+: +[|>].*(\r?\n *#\1 +.*)+/g;
const PUBLIC_KEY = /^(apiVersion|kind|type|immutable|name|namespace|Source)$/;

const textOf = (node: YamlNode): string =>
  node.kind === 'alias' ? textOf(node.target!) : node.kind === 'scalar' ? node.text : '';

/** In the order of the text. */
function leavesOf(node: YamlNode, hidden: unknown, isBelowSecret = false): Leaf[] {
  const fields = (hidden ?? Object.create(null)) as Fields;
  if (node.kind === 'sequence')
    return node.items.flatMap((item, index) => leavesOf(item, fields[index], isBelowSecret));
  if (node.kind !== 'mapping') return [{ node, hidden, isInSecret: isBelowSecret }];
  const winners = new Map(node.pairs.map(([key, value]) => [textOf(key), value]));
  const isInSecret = isBelowSecret || isSecretLike(Object.fromEntries(node.pairs.map((pair) => pair.map(textOf))));
  return node.pairs.flatMap(([key, value]) => {
    const name = textOf(key);
    const safeName = isInSecret && !(name in fields) ? name.replace(/([:=])[^]+/, `$1${PLACEHOLDER}`) : name;
    const child = winners.get(name) === value ? fields[name] : undefined;
    return [{ node: key, hidden: safeName, isInSecret }, ...leavesOf(value, child, isInSecret)];
  });
}

/** Hides values in the text between two leaves. In a Secret, a comment such as `# pw: old` is a value too. */
function inComments(gap: string, isInSecret: boolean, hide: SecretHider): string {
  if (!isInSecret && !SECRET_TEXT.test(gap)) return gap.replace(/(?<=#).+/g, (comment) => hide.inText(comment));
  const hideEntry = (entry: string, lead: string, key: string, value: string): string =>
    PUBLIC_KEY.test(key) || (/^[^"'].* /.test(value) && !/pass|pw|token/i.test(key)) ? entry : lead + PLACEHOLDER;
  return gap
    .replace(DISABLED_BLOCK, (block) => block.replace(/(\n *# +).+/g, `$1${PLACEHOLDER}`))
    .replace(/(?<=#).+/g, (comment) => hide.inText(comment.replace(DISABLED_ENTRY, hideEntry), true));
}

/** Writes a scalar's new value with the smallest change that YAML reads as that value. */
function rewrite(written: string, value: string, hide: SecretHider): string {
  const [opening] = /^[|>].*\s+|^["']?/.exec(written)!;
  const margin = /\r?\n *$/.exec(opening)?.[0];
  const whole = margin ? opening + value.trimEnd().replaceAll('\n', margin) : opening + value + opening;
  const isRight = (text: string): boolean => {
    const read = tryYaml(text);
    return 'value' in read && typeof read.value === 'string' && read.value.trimEnd() === value.trimEnd();
  };
  return [hide.inText(written), whole].find(isRight) ?? JSON.stringify(value);
}

function inLeaf(written: string, { node, hidden, isInSecret }: Leaf, hide: SecretHider): string {
  const scalar = node.kind === 'alias' ? node.target! : node;
  if (scalar.kind !== 'scalar' || hidden === scalar.text) return written;
  const old = valueOf(scalar);
  if (old === null || old === hidden) return written;
  const value = hidden ?? (isInSecret || SECRET_TEXT.test(scalar.text) ? PLACEHOLDER : hide.inText(scalar.text));
  if (value === scalar.text) return written;
  return typeof value === 'string' ? rewrite(written, value, hide) : JSON.stringify(value);
}

function inDocument(text: string, hide: SecretHider): string {
  const root = parseYaml(text);
  const rest = text.slice(root?.end).replace(/#.*|^\.\.\./gm, '');
  if (rest.trim() !== '') throw new YamlError('the parser ignores text after the document', root!.end);
  const value = valueOf(root);
  hide(value);
  const replaced = new Set<YamlNode | undefined>();
  let [result, from, isAfterSecret] = ['', 0, false];
  for (const leaf of root ? leavesOf(root, value) : []) {
    const { node } = leaf;
    const written = text.slice(node.start, node.end);
    const next = node.kind === 'alias' && replaced.has(node.target) ? written : inLeaf(written, leaf, hide);
    if (next !== written) replaced.add(node);
    result += inComments(text.slice(from, node.start), isAfterSecret, hide);
    result += next.replace(/^[|>].*/, (header) => inComments(header, leaf.isInSecret, hide));
    [from, isAfterSecret] = [node.end, leaf.isInSecret];
  }
  return result + inComments(text.slice(from), isAfterSecret, hide);
}

/** `documents` are those of the text. Throws a YamlError if a part of it can't be read as YAML. */
export function redact(text: string, documents: readonly Decoded[], hide: SecretHider): string {
  const lineStarts = [text.startsWith('\ufeff') ? 1 : 0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
  let [result, from] = ['', 0];
  for (const { text: own, firstLine } of documents.map(({ document }) => document)) {
    const start = Math.max(from, lineStarts[firstLine - 1]);
    // A YAML document has whole lines, but not their original line ends.
    const end = text.startsWith(own, start) ? start + own.length : lineStarts[firstLine + own.split('\n').length - 2];
    result += inComments(text.slice(from, start), false, hide) + inDocument(text.slice(start, end), hide);
    from = end ?? text.length;
  }
  return result + inComments(text.slice(from), false, hide);
}
