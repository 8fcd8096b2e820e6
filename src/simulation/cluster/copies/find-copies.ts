import type { SimulationCommand } from '../../../protocol/commands/commands.ts';
import { parseYaml, valueOf, YamlError, type YamlNode } from '../../../yaml/index.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { mentionsGeneratedField, textsOf } from './command-texts.ts';

const GENERATED = ['resourceVersion', 'uid', 'creationTimestamp'] as const;

/** A value that the API server generated, and the offset of its first character in the text. */
export interface GeneratedField {
  readonly name: (typeof GENERATED)[number];
  readonly value: string;
  readonly offset: number;
}

/** An object, or a reference to one, that was read from a cluster and written into a command. */
export interface Copy {
  /** A kind such as `Pod`, or a resource such as `pods`. */
  readonly type: string;
  readonly namespace: string;
  readonly name: string;
  readonly fields: readonly GeneratedField[];
  /** Absent for a reference. */
  readonly object?: Partial<KubeObject>;
}

type Node = YamlNode | undefined;
type Identity = Pick<Copy, 'type' | 'namespace' | 'name'>;
/** Reads a field, or returns nothing if the node isn't a plainly written value. */
type FieldReader = (name: GeneratedField['name'], node: Node) => GeneratedField[];

const textIn = (node: Node): string | undefined => (node?.kind === 'scalar' ? node.text : undefined);
const itemsOf = (node: Node): readonly YamlNode[] => (node?.kind === 'sequence' ? node.items : []);
const child = (node: Node, name: string): Node =>
  node?.kind === 'mapping' ? node.pairs.findLast(([key]) => textIn(key) === name)?.[1] : undefined;

const fieldsIn = (node: Node, read: FieldReader): GeneratedField[] =>
  GENERATED.flatMap((name) => read(name, child(node, name)));

function inObject(node: Node, read: FieldReader, known: Partial<Identity> = {}): Copy[] {
  const [kind = '', metadata] = [textIn(child(node, 'kind')), child(node, 'metadata')];
  if (kind.endsWith('List')) return itemsOf(child(node, 'items')).flatMap((item) => inObject(item, read));
  const {
    type = kind === 'Binding' ? 'Pod' : kind,
    namespace = textIn(child(metadata, 'namespace')) ?? 'default',
    name = textIn(child(metadata, 'name')) ?? '',
  } = known;
  const owners = itemsOf(child(metadata, 'ownerReferences')).map((owner) => ({
    type: textIn(child(owner, 'kind')) ?? '',
    namespace,
    name: textIn(child(owner, 'name')) ?? '',
    fields: fieldsIn(owner, read),
  }));
  return [{ type, namespace, name, fields: fieldsIn(metadata, read), object: valueOf(node) as KubeObject }, ...owners];
}

/** A request has generated values in its body, in a deletion's preconditions or in a JSON patch's operations. */
function inRequest(node: Node, read: FieldReader): Copy[] {
  const [type = '', namespace = '', name = ''] = ['resource', 'namespace', 'name'].map((key) =>
    textIn(child(node, key)),
  );
  const body = child(node, 'body');
  const preconditions = child(child(body, 'deleteOptions') ?? child(node, 'query'), 'preconditions');
  const patched = itemsOf(body).flatMap((operation) => {
    const field = GENERATED.find((one) => textIn(child(operation, 'path')) === `/metadata/${one}`);
    return field ? read(field, child(operation, 'value')) : [];
  });
  const known = { type, namespace, name };
  return [...inObject(body, read, known), { ...known, fields: [...fieldsIn(preconditions, read), ...patched] }];
}

function inDocument(text: string, offset: number, find: typeof inRequest): Copy[] {
  if (!mentionsGeneratedField(text)) return [];
  const read: FieldReader = (name, node) => {
    const value = textIn(node);
    const at = value && value !== 'null' ? text.slice(node!.start, node!.end).indexOf(value) : -1;
    return at < 0 ? [] : [{ name, value: value!, offset: offset + node!.start + at }];
  };
  try {
    return find(parseYaml(text), read).filter(({ fields }) => fields.some(({ name }) => name !== 'creationTimestamp'));
  } catch (error) {
    if (error instanceof YamlError) return [];
    throw error;
  }
}

/** Searches each part of a text between two separators. The pattern must capture the whole separator. */
function inParts(text: string, separator: RegExp): Copy[] {
  let end = 0;
  return text.split(separator).flatMap((part) => {
    end += part.length;
    return inDocument(part, end - part.length, inObject);
  });
}

/** The copies in YAML or JSON documents. An invalid document has none. */
export const copiesInManifest = (text: string): Copy[] => inParts(text, /(^---.*\n)/m);

/** In shell input, an object is quoted JSON, or stands between a line with `<<` and a line with one word. */
const inShellInput = (input: string): Copy[] =>
  inParts(input, input.includes('<<<') ? /(')/ : /(^(?:---.*|(?=.*<<).*|\w+)\n)/m);

/** The copies in each of a command's texts, in the order of `textsOf`. */
export const copiesIn = (command: SimulationCommand): Copy[][] =>
  textsOf(command).map((text) => {
    if (command.type === 'api') return inDocument(text, 0, inRequest);
    return command.type === 'terminal' ? inShellInput(text) : copiesInManifest(text);
  });

export const fieldOf = ({ fields }: Copy, name: GeneratedField['name']): string | undefined =>
  fields.find((field) => field.name === name)?.value;
