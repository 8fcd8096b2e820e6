// Finds the flags that a kubectl command reads, by following the top-level declarations that its code refers to.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

interface Declaration {
  readonly reads: string[];
  /** As `FILE#NAME`. */
  readonly uses: string[];
  /** For a command, the first one is its name. */
  readonly strings: string[];
  /** Then any of its strings, or of its callers', may be a flag's name. */
  readsByVariable?: boolean;
}

const READERS = /^(text|bool|int|list|durationUs|changed)$/;
const DECLARERS = /^(text|texts|strings|bool|int|duration|optional)$/;

function declarationOf(root: ts.Node, file: string): Declaration {
  const found: Declaration = { reads: [], uses: [], strings: [] };
  const visit = (node: ts.Node): void => {
    if (ts.isLiteralTypeNode(node)) return;
    if (ts.isPropertyAssignment(node) && node.name.getText() === 'flags') return;
    // A command's named subcommands don't read its flags.
    if (ts.isIdentifier(node) && node.parent.parent?.getText().startsWith('subcommands:')) return;
    if (ts.isCallExpression(node)) {
      const [callee, [first]] = [node.expression, node.arguments];
      if (ts.isIdentifier(callee) && DECLARERS.test(callee.text)) return;
      if (
        first &&
        ts.isPropertyAccessExpression(callee) &&
        READERS.test(callee.name.text) &&
        /(flags|given)$/.test(callee.expression.getText())
      ) {
        if (ts.isStringLiteral(first)) found.reads.push(first.text);
        else if (ts.isTemplateExpression(first)) found.reads.push(`${first.head.text}*`);
        else found.readsByVariable = true;
      }
    }
    if (ts.isStringLiteral(node)) found.strings.push(node.text);
    if (ts.isIdentifier(node)) found.uses.push(`${file}#${node.text}`);
    ts.forEachChild(node, visit);
  };
  visit(root);
  return found;
}

/** The top-level declarations and imports of some files, by `FILE#NAME`. */
export function declarationsIn(files: readonly string[]): Map<string, Declaration> {
  const all = new Map<string, Declaration>();
  for (const file of files)
    for (const statement of ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true)
      .statements) {
      const bindings = ts.isImportDeclaration(statement) && statement.importClause?.namedBindings;
      if (bindings && ts.isNamedImports(bindings)) {
        const from = join(dirname(file), (statement.moduleSpecifier as ts.StringLiteral).text);
        for (const { name, propertyName = name } of bindings.elements)
          all.set(`${file}#${name.text}`, { reads: [], strings: [], uses: [`${from}#${propertyName.text}`] });
      }
      const isNamed = ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement);
      for (const one of ts.isVariableStatement(statement)
        ? statement.declarationList.declarations
        : isNamed
          ? [statement]
          : [])
        all.set(`${file}#${one.name!.getText()}`, declarationOf(one, file));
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
