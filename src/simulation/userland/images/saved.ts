import { fnv1a32 } from '../../apimachinery/hash.ts';
import type { ProgramFiles } from '../../contracts/programs.ts';

/**
 * Serializes a value as JSON prefixed with its hash. Simulated programs use this format for their files and protocols.
 */
export function sealed(value: unknown): string {
  const text = JSON.stringify(value);
  return `${fnv1a32(text)} ${text}`;
}

/** Parses the output of `sealed`. Returns undefined if the text has another format or was modified. */
export function unsealed<T>(text: string | undefined): T | undefined {
  const [, hash, json] = /^(\d+) (.*)$/s.exec(text ?? '') ?? [];
  return json !== undefined && fnv1a32(json) === Number(hash) ? (JSON.parse(json) as T) : undefined;
}

/** Reads a sealed file. Returns undefined if it's missing or another program modified it. */
export const savedIn = <T extends object>(files: Pick<ProgramFiles, 'read'>, path: string): T | undefined =>
  unsealed<T>(files.read(path));
