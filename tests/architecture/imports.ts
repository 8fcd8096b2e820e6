import { posix } from 'node:path';

export interface Import {
  readonly specifier: string;
  readonly typeOnly: boolean;
  /** An `import()` or a worker's URL, which loads nothing while the file itself is evaluated. */
  readonly isDynamic?: boolean;
  /** A file that `import.meta.glob` finds by its name, so the importer works without it. */
  readonly isGlob?: boolean;
  /** A path from the same folder as the importer's path. Undefined for a package. */
  readonly target: string | undefined;
}

// Prettier starts every import at the start of a line, so these need no parser, which would take ten times as long.
const STATEMENT = /^(?:import|export) (type )?(?:(?:[\w$]+,? ?)?(?:\{[^}]*\}|\*(?: as [\w$]+)?)? ?from )?'([^']+)';/gm;
const DYNAMIC = /(?:\bimport\(\s*|new URL\(\s*)['"]([^'"]+)['"]/g;
const GLOB = /import\.meta\.glob(?:<.*>)?\(\s*(\[[^\]]*\]|'[^']+')/g;

const targetOf = (file: string, specifier: string): string | undefined =>
  /^\.\.?\//.test(specifier) ? posix.join(posix.dirname(file), specifier.replace(/\?.*$/, '')) : undefined;

function globExpression(pattern: string): RegExp {
  const parts: Record<string, string> = { '**/': '(.*/)?', '*': '[^/]*', '.': '\\.' };
  return new RegExp(`^${pattern.replace(/\*\*\/|[*.]/g, (part) => parts[part]!)}$`);
}

/** Returns a file's imports, re-exports and worker URLs. Globs are matched against `files`. */
export function importsIn(file: string, text: string, files: readonly string[]): Import[] {
  const statements = [...text.matchAll(STATEMENT)].map(([, type, specifier]): Import => ({
    specifier: specifier!,
    typeOnly: type !== undefined,
    target: targetOf(file, specifier!),
  }));
  const dynamic = [...text.matchAll(DYNAMIC)].map(([, specifier]): Import => ({
    specifier: specifier!,
    typeOnly: false,
    isDynamic: true,
    target: targetOf(file, specifier!),
  }));
  const patterns = [...text.matchAll(GLOB)].flatMap(([, list]) => list!.match(/\.\.?\/[^']+/g) ?? []);
  const globs = patterns.flatMap((specifier) => {
    const expression = globExpression(targetOf(file, specifier)!);
    return files
      .filter((name) => expression.test(name))
      .map((target): Import => ({ specifier, typeOnly: false, isDynamic: true, isGlob: true, target }));
  });
  return [...statements, ...dynamic, ...globs];
}
