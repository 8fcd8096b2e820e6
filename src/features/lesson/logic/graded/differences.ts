// Compares manifests by their fields, so that order, quotes and flow style make no difference.
import { parseYaml, splitDocuments, type YamlNode } from '../../../../yaml/index.ts';
import { HEREDOC } from './saved-texts.ts';

/** A value, with the path to it. A path leaves out the positions in lists. */
interface Field {
  readonly path: string;
  readonly line: number;
  readonly text?: string;
  readonly children: readonly Field[];
}

function documentsIn(source: string, linesBefore = 0): Field[] {
  return splitDocuments(source).flatMap(({ text, firstLine }) => {
    const fieldOf = (node: YamlNode, path: string, start = node.start): Field => ({
      path,
      line: linesBefore + firstLine + text.slice(0, start).split('\n').length - 2,
      ...(node.kind === 'scalar' && { text: node.text }),
      children:
        node.kind === 'mapping'
          ? node.pairs.map(([key, value]) => fieldOf(value, `${path}.${'text' in key ? key.text : ''}`, key.start))
          : node.kind === 'sequence'
            ? node.items.map((item) => fieldOf(item, `${path}[]`))
            : [],
    });
    try {
      const root = parseYaml(text);
      return root?.kind === 'mapping' ? fieldOf(root, '') : [];
    } catch {
      return [];
    }
  });
}

const flatten = (field: Field): Field[] => [field, ...field.children.flatMap(flatten)];
/** A kustomization may leave out its kind. */
const kindOf = ({ children }: Field): string | undefined =>
  children.find(({ path }) => path === '.kind')?.text ??
  (children.some(({ path }) => path === '.resources') ? 'Kustomization' : undefined);

function likeness(one: Field, other: Field): number {
  const facts = new Set(flatten(one).map(({ path, text }) => `${path}=${text}`));
  return flatten(other).filter(({ path, text }) => facts.has(`${path}=${text}`)).length;
}

/** Pairs the most similar fields first. */
function pair(
  own: readonly Field[],
  model: readonly Field[],
  keyOf: (field: Field) => string | undefined,
): [Field, Field][] {
  const taken = new Set<Field>();
  return own
    .flatMap((one) =>
      model
        .filter((other) => keyOf(one) && keyOf(one) === keyOf(other))
        .map((other) => ({ one, other, score: likeness(one, other) })),
    )
    .sort((a, b) => b.score - a.score)
    .filter(({ one, other }) => !taken.has(one) && !taken.has(other) && taken.add(one).add(other))
    .map(({ one, other }) => [one, other]);
}

function differing([own, model]: [Field, Field]): Field[] {
  if (own.text !== model.text) return [own, model].flatMap(flatten);
  const pairs = pair(own.children, model.children, ({ path }) => path);
  const paired = new Set(pairs.flat());
  return [
    ...[...own.children, ...model.children].filter((field) => !paired.has(field)).flatMap(flatten),
    ...pairs.flatMap(differing),
  ];
}

/**
 * The lines, counted from 0, in which saved texts and the here-documents of a solution differ. Only manifests of the
 * same kind are compared. Undefined if there are none.
 */
export function differingLines(
  texts: readonly string[],
  solution: string,
): { readonly own: number[][]; readonly model: number[] } | undefined {
  const own = texts.map((text) => documentsIn(text));
  const model = [...solution.matchAll(HEREDOC)].flatMap((match) =>
    documentsIn(match[3]!, solution.slice(0, match.index).split('\n').length),
  );
  const pairs = own.flatMap((documents) => pair(documents, model, kindOf));
  const fields = new Set(pairs.flatMap(differing));
  const linesOf = (documents: readonly Field[]): number[] => [
    ...new Set(documents.flatMap(flatten).flatMap((field) => (fields.has(field) ? field.line : []))),
  ];
  return pairs.length === 0 ? undefined : { own: own.map(linesOf), model: linesOf(model) };
}
