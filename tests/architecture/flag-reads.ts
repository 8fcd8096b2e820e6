// Finds the flags that a kubectl command reads, by following the top-level declarations that its code refers to.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type ESTree, parseSync } from 'vite';

type Node = ESTree.Node;

interface Declaration {
  /** The flags whose values it uses. A flag that it only validates isn't among them. */
  readonly reads: string[];
  /** As `FILE#NAME`. */
  readonly uses: string[];
  /** For a command, the first one is its name. */
  readonly strings: string[];
  /** Then any of its strings, or of its callers', may be a flag's name. */
  readsByVariable?: boolean;
}

/** `changed` is missing, because it doesn't read the value. */
const READERS = /(flags|given)\s*\??\.(text|bool|int|list|durationUs)$/;
const DECLARERS = /^(text|texts|strings|bool|int|duration|optional)$/;

/** What the parser's nodes don't say themselves. */
const tree = new WeakMap<Node, { parent: Node | undefined; children: Node[]; text: string }>();
const parentOf = (node: Node): Node => tree.get(node)!.parent!;
const childrenOf = (node: Node): Node[] => tree.get(node)!.children;
const textOf = (node: Node): string => tree.get(node)!.text;

function addToTree(node: Node, source: string, parent?: Node): void {
  const children = Object.values(node)
    .flat()
    .filter((value): value is Node => typeof value?.type === 'string');
  tree.set(node, { parent, children, text: source.slice(node.start, node.end) });
  for (const child of children) addToTree(child, source, node);
}

const isFailure = (node: Node): boolean => /^(\{\s*)?(return )?(fail|usage)\(/.test(textOf(node));
const isString = (node: Node): node is ESTree.StringLiteral =>
  node.type === 'Literal' && typeof node.value === 'string';
const blockOf = (node: Node): Node => (/^(BlockStatement|Program)$/.test(node.type) ? node : blockOf(parentOf(node)));

function referencesTo(name: string, declarator: Node, node = blockOf(declarator)): Node[] {
  if (node.type === 'Identifier' && node.name === name && node.start >= declarator.end) return [node];
  return childrenOf(node).flatMap((child) => referencesTo(name, declarator, child));
}

/** Whether a value ends up only in an error message, in the condition for one, or in a check whose result is dropped. */
function isOnlyValidated(node: Node): boolean {
  const parent = parentOf(node);
  if (parent.type === 'CallExpression' && isFailure(parent)) return true;
  if (parent.type === 'IfStatement') return !parent.alternate && isFailure(parent.consequent);
  if (parent.type === 'ExpressionStatement') return /^(flags\.|(check|parse|validate)\w*\(|\w+Of\()/.test(textOf(node));
  if (parent.type === 'VariableDeclarator' && parent.id.type === 'Identifier')
    return referencesTo(parent.id.name, parent).every(isOnlyValidated);
  // A request has an effect even if only its failure is looked at.
  return !/Yield|Statement|Declaration|Function/.test(parent.type) && isOnlyValidated(parent);
}

function declarationOf(root: Node, file: string): Declaration {
  const found: Declaration = { reads: [], uses: [], strings: [] };
  const visit = (node: Node): void => {
    if (node.type === 'TSLiteralType' || (node.type === 'Property' && textOf(node).startsWith('flags:'))) return;
    // A command's named subcommands don't read its flags.
    if (node.type === 'Identifier' && textOf(parentOf(parentOf(node))).startsWith('subcommands:')) return;
    if (node.type === 'CallExpression') {
      const [callee, [first]] = [textOf(node.callee), node.arguments];
      if (DECLARERS.test(callee)) return;
      if (first && READERS.test(callee)) {
        if (isOnlyValidated(node)) return;
        if (isString(first)) found.reads.push(first.value);
        else if (first.type === 'TemplateLiteral' && first.expressions.length > 0)
          found.reads.push(`${first.quasis[0].value.cooked}*`);
        else found.readsByVariable = true;
      }
    }
    if (isString(node)) found.strings.push(node.value);
    if (node.type === 'Identifier') found.uses.push(`${file}#${node.name}`);
    childrenOf(node).forEach(visit);
  };
  visit(root);
  return found;
}

/** The top-level declarations and imports of some files, by `FILE#NAME`. */
export function declarationsIn(
  files: readonly string[],
  read = (file: string): string => readFileSync(file, 'utf8'),
): Map<string, Declaration> {
  const all = new Map<string, Declaration>();
  const add = (node: Node, file: string): void => {
    if (node.type === 'ImportSpecifier') {
      const from = join(dirname(file), (parentOf(node) as ESTree.ImportDeclaration).source.value);
      all.set(`${file}#${node.local.name}`, { reads: [], strings: [], uses: [`${from}#${textOf(node.imported)}`] });
    } else if (
      node.type === 'VariableDeclarator' ||
      node.type === 'FunctionDeclaration' ||
      node.type === 'ClassDeclaration'
    )
      all.set(`${file}#${node.id?.type === 'Identifier' ? node.id.name : textOf(node.id!)}`, declarationOf(node, file));
    else if (/^(Program|(Import|ExportNamed|Variable)Declaration)$/.test(node.type))
      for (const child of childrenOf(node)) add(child, file);
  };
  for (const file of files) {
    const source = read(file);
    const { program } = parseSync(file, source);
    addToTree(program, source);
    add(program, file);
  }
  return all;
}

/** The flags that a declaration reads, itself or through others. */
export function readsFrom(all: ReadonlyMap<string, Declaration>, start: string): Set<string> {
  const reached = new Set([start]);
  for (const id of reached) for (const used of all.get(id)?.uses ?? []) reached.add(used);
  const found = [...reached].flatMap((id) => all.get(id) ?? []);
  const isOpen = (one: Declaration): boolean =>
    !!one.readsByVariable || one.uses.some((id) => all.get(id)?.readsByVariable);
  return new Set(found.flatMap((one) => [...one.reads, ...(isOpen(one) ? one.strings : [])]));
}
