import { YamlError } from './error.ts';
import { parseYaml } from './parser.ts';
import { valueOf } from './values.ts';

/** The source text of one document. `firstLine` is the line on which it starts, counted from 1. */
export interface DocumentText {
  readonly text: string;
  readonly firstLine: number;
  readonly index: number;
  /** Invalid text after the `---` that ends the document, and its line. */
  readonly separator?: { readonly text: string; readonly line: number };
}

/**
 * Splits a text at every line that starts with `---`, regardless of context. Blank documents are omitted. Source:
 * kubernetes v1.32 apimachinery util/yaml/decoder.go, YAMLReader.
 */
export function splitDocuments(text: string): DocumentText[] {
  const documents: DocumentText[] = [];
  let lines: string[] = [];
  let firstLine = 1;
  const flush = (next: number, separator?: DocumentText['separator']): void => {
    if (separator !== undefined || lines.some((line) => line.trim() !== ''))
      documents.push({
        text: lines.map((line) => `${line}\n`).join(''),
        firstLine,
        index: documents.length,
        separator,
      });
    lines = [];
    firstLine = next;
  };
  text.split(/\r?\n/).forEach((line, i) => {
    if (!line.startsWith('---')) return void lines.push(line);
    const behind = line.slice(3).trim();
    flush(i + 2, behind === '' || behind.startsWith('#') ? undefined : { text: behind, line: i + 1 });
  });
  flush(0);
  return documents;
}

/**
 * Parses a text's first document to JSON, as kubectl does. Returns null if there is no document. Throws a YamlError.
 * Differs: a document can have at most 1,000 levels of nesting and 100,000 aliases, to stay within a browser's stack
 * and time limits.
 */
export function readYaml(text: string): unknown {
  return valueOf(parseYaml(text));
}

/** Like `readYaml`, but returns the error instead of throwing it. */
export function tryYaml(text: string): { readonly value: unknown } | { readonly error: YamlError } {
  try {
    return { value: readYaml(text) };
  } catch (error) {
    if (error instanceof YamlError) return { error };
    throw error;
  }
}
