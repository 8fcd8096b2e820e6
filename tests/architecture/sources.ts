import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { importsIn, type Import } from './imports.ts';

export const repository = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
export const sourceRoot = join(repository, 'src');

let files: readonly string[] | undefined;

/** Every TypeScript file under src/, as paths from src/ with '/' on every system, sorted. */
export function sourceFiles(): readonly string[] {
  return (files ??= readdirSync(sourceRoot, { recursive: true })
    .map((file) => String(file).replaceAll('\\', '/'))
    .filter((file) => /\.tsx?$/.test(file))
    .sort());
}

export function isTest(file: string): boolean {
  return /\.(test|bench|sweep)\.tsx?$|\/tests\//.test(file);
}

export function read(file: string): string {
  return readFileSync(join(sourceRoot, file), 'utf8');
}

const parsedImports = new Map<string, Import[]>();

/** A file's imports, with targets as paths from src/. */
export function importsOf(file: string): Import[] {
  if (!parsedImports.has(file)) parsedImports.set(file, importsIn(file, read(file), sourceFiles()));
  return parsedImports.get(file)!;
}
