import { readFileSync } from 'node:fs';
import { type ESTree, parseSync } from 'vite';

/** A parsed `.d.ts` file. */
export interface DeclarationFile {
  /** The top-level statements, without their `export`. */
  readonly statements: readonly ESTree.Node[];
  readonly textOf: (node: ESTree.Span) => string;
  /** The text of the comment before a declaration or a member, or ''. */
  readonly docOf: (node: ESTree.Span) => string;
}

export const withoutExport = (node: ESTree.Node): ESTree.Node =>
  (node.type === 'ExportNamedDeclaration' && node.declaration) || node;

/** Throws if the file has a syntax error. */
export function readDeclarations(path: string): DeclarationFile {
  const text = readFileSync(path, 'utf8');
  const { program, comments, errors } = parseSync(path, text, { preserveParens: false });
  if (errors[0]) throw new Error(`${path}: ${errors[0].message}`);
  const docs = new Map(
    comments.map(({ end, value }) => [end + /^\s*(export )?/.exec(text.slice(end))![0].length, value]),
  );
  return {
    statements: program.body.map(withoutExport),
    textOf: ({ start, end }) => text.slice(start, end),
    docOf: ({ start }) => (docs.get(start) ?? '').replace(/^ *\* ?/gm, '').trim(),
  };
}
