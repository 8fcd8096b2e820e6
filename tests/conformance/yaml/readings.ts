import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readYaml, YamlError } from '../../../src/yaml/index.ts';
import { type Reading, readByKubectl } from './kubectl.ts';

const file = join(process.cwd(), 'tests/conformance/yaml/readings.jsonl');

/**
 * Returns how kubectl v1.32 parsed each text. The file has one entry per line: `["a: yes ", {"value": {"a": true}}]`.
 */
export const recorded = (): [text: string, reading: Reading][] =>
  readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as [string, Reading]);

/** Records all texts again with the real kubectl. To add a text, first add a line `["…", null]` to the file. */
export function record(): void {
  const texts = [...new Set(recorded().map(([text]) => text))];
  const readings = readByKubectl(texts);
  writeFileSync(file, texts.map((text, i) => `${JSON.stringify([text, readings[i]])}\n`).join(''));
}

/** Parses a text with our YAML reader, and returns the result in the same form as `readByKubectl`. */
export function readByUs(text: string): Reading {
  try {
    // kubectl reads line by line, and adds a newline to the last line if it has none.
    const value = asJson(readYaml(text.endsWith('\n') ? text : `${text}\n`));
    if (value === null || (typeof value === 'object' && !Array.isArray(value))) return { value };
    const kind = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    return { error: `json: cannot unmarshal ${kind} into Go value of type unstructured.detector` };
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return { error: `error converting YAML to JSON: ${error.message}` };
  }
}

/** Round-trips a value through JSON, as the recordings do. This turns -0 into 0. */
const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value)) as unknown;
