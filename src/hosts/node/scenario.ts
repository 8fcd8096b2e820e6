import { readFileSync, statSync } from 'node:fs';
import { MAX_FILE_BYTES, type Refusal, type SessionFile } from '../../protocol/index.ts';
import { cleanText } from '../../protocol/text/decode-file.ts';
import { refusalText } from '../../protocol/validation/refusal-text.ts';
import { contentOf, readScenarioText, wrongFileProblem } from '../../protocol/scenarios/scenario-text.ts';
import { positionAt } from '../../yaml/index.ts';

/**
 * Reads a scenario file. Throws an Error that names the file, line and field. Unknown fields are reported to `warn` in
 * the same format.
 */
export function readScenario(path: string, seed: string | undefined, warn: (problem: string) => void): SessionFile {
  if (statSync(path).size > MAX_FILE_BYTES) throw new Error(`${path}: is larger than ${MAX_FILE_BYTES >> 20} MiB`);
  return scenarioFrom(cleanText(readFileSync(path), path), path, seed, warn);
}

export function scenarioFrom(
  text: string,
  path: string,
  seed: string | undefined,
  warn: (problem: string) => void = () => undefined,
): SessionFile {
  const wrongFile = wrongFileProblem(text);
  if (wrongFile) throw new Error(`${path}: ${wrongFile}`);
  const { session, refusal, broken, cause = broken, unknown = [], at } = readScenarioText(text, { seed });
  const placeOf = (offset: number): string => `${path}:${positionAt(text, offset).line}`;
  if (!session && contentOf(text) === 'objects')
    throw new Error(`${path}: holds Kubernetes objects: apply it with kubectl, or put it under "manifests: |"`);
  if (!session) throw new Error(`${placeOf(at!.from)}: ${refusal ? problemText(refusal) : cause}`);
  for (const { field, from } of unknown) warn(`${placeOf(from)}: ${field}: unknown field, has no effect`);
  return seed === undefined ? session : { ...session, seed };
}

/** Formats a validation error, such as `nodes[2].cpu: must be …`. */
export const problemText = (refusal: Refusal): string => `${refusal.field}: ${refusalText(refusal)}`;
