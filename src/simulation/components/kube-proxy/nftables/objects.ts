/** A chain, a set or a map as `nft list` prints it: a kind, a name, and lines. Elements are `key` or `key : value`. */
export interface NftObject {
  readonly kind: 'chain' | 'set' | 'map';
  readonly name: string;
  readonly lines: readonly string[];
  readonly elements?: readonly string[];
}

/** Formats elements one per line, aligned after the brace. */
const elementsText = (elements: readonly string[]): string => `\t\telements = { ${elements.join(`,\n\t\t\t     `)} }`;

export function objectText({ kind, name, lines, elements = [] }: NftObject): string {
  return [
    `\t${kind} ${name} {`,
    ...lines.map((line) => `\t\t${line}`),
    ...(elements.length > 0 ? [elementsText(elements)] : []),
    '\t}',
  ].join('\n');
}

/** `nft list table ip kube-proxy`. */
export const tableText = (objects: readonly NftObject[]): string =>
  ['table ip kube-proxy {', '\tcomment "rules for kube-proxy"', '', objects.map(objectText).join('\n\n'), '}'].join(
    '\n',
  );
