import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

export const repository = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
export const sourceRoot = join(repository, 'src');

export interface Import {
  readonly specifier: string;
  readonly typeOnly: boolean;
  /** An `import()` or a worker's URL, which loads nothing while the file itself is evaluated. */
  readonly isDynamic?: boolean;
  /** A file that `import.meta.glob` finds by its name, so the importer works without it. */
  readonly isGlob?: boolean;
  /** From src/ ('simulation/engine/queue.ts'); undefined for a package. */
  readonly target: string | undefined;
}

/** Every TypeScript file under src/, as paths from src/ with '/' on every system, sorted. */
export function sourceFiles(): string[] {
  return readdirSync(sourceRoot, { recursive: true })
    .map((file) => String(file).replaceAll('\\', '/'))
    .filter((file) => /\.tsx?$/.test(file))
    .sort();
}

export function isTest(file: string): boolean {
  return /\.(test|bench|sweep)\.tsx?$|\/tests\//.test(file);
}

export function read(file: string): string {
  return readFileSync(join(sourceRoot, file), 'utf8');
}

const parsedImports = new Map<string, Import[]>();

/** Static and dynamic imports, re-exports, and the workers named by `new URL('./x.ts', import.meta.url)`. */
export function importsOf(file: string): Import[] {
  if (!parsedImports.has(file)) parsedImports.set(file, parseImports(file));
  return parsedImports.get(file)!;
}

function parseImports(file: string): Import[] {
  const text = read(file);
  const source = ts.createSourceFile(
    file,
    text,
    ts.ScriptTarget.Latest,
    false,
    file.endsWith('x') ? ts.ScriptKind.TSX : ts.ScriptKind.TS,
  );
  const found = source.statements.flatMap((statement) =>
    isModuleStatement(statement) ? fromStatement(file, statement) : [],
  );
  for (const [, specifier] of text.matchAll(/(?:\bimport\(\s*|new URL\(\s*)['"]([^'"]+)['"]/g))
    found.push({ ...resolved(file, specifier!, false), isDynamic: true });
  for (const [, pattern] of text.matchAll(/import\.meta\.glob(?:<.*>)?\(\s*'([^']+)'/g))
    for (const target of matching(resolved(file, pattern!, false).target!))
      found.push({ specifier: pattern!, typeOnly: false, isDynamic: true, isGlob: true, target });
  return found;
}

/** The source files that match a pattern in which `*` stands for part of a name. */
function matching(pattern: string): string[] {
  const expression = new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '[^/]*')}$`);
  return sourceFiles().filter((file) => expression.test(file));
}

type ModuleStatement = ts.ImportDeclaration | ts.ExportDeclaration;

function isModuleStatement(statement: ts.Statement): statement is ModuleStatement {
  return ts.isImportDeclaration(statement) || ts.isExportDeclaration(statement);
}

function fromStatement(file: string, statement: ModuleStatement): Import[] {
  if (statement.moduleSpecifier === undefined) return [];
  const typeOnly = ts.isExportDeclaration(statement)
    ? statement.isTypeOnly
    : statement.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
  return [resolved(file, (statement.moduleSpecifier as ts.StringLiteral).text, typeOnly)];
}

function resolved(file: string, specifier: string, typeOnly: boolean): Import {
  const relative = specifier.startsWith('./') || specifier.startsWith('../');
  const target = relative
    ? posix.normalize(posix.join(posix.dirname(file), specifier.replace(/\?.*$/, '')))
    : undefined;
  return { specifier, typeOnly, target };
}
