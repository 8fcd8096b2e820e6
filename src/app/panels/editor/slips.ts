import { nearest } from '../../../protocol/validation/nearest.ts';
import { store } from '../../state/index.ts';
import type { PlacedProblem } from './locate.ts';
import { placeAt } from './place.ts';

/** A beginner's typing mistake. `line` counts from 1, and `meant` is the corrected text. */
export interface Slip {
  readonly line: number;
  readonly meant: string;
}

/** Each has the error that it causes, the line that has it, and its correction. */
const SLIPS: readonly (readonly [RegExp, RegExp, (found: RegExpExecArray) => string | undefined])[] = [
  [/(apiVersion|kind) not set/, /^(\w+):/, ([, key]) => nearest(key!, ['apiVersion', 'kind'])],
  [
    /cannot unmarshal string|converting YAML/,
    /^[ -]*(apiVersion|kind|name|image|replicas):(\S+)/,
    ([, key, value]) => `${key}: ${value}`,
  ],
  [/cannot unmarshal array .*labels/, /^ *- +([\w./-]+)=(\S+)/, ([, key, value]) => `${key}: ${value}`],
];

/** The likely cause of one of kubectl's errors that names Go types instead of the mistake. */
export function slipBehind(stderr: string, text: string): Slip | undefined {
  for (const [, pattern, correct] of SLIPS.filter(([error]) => error.test(stderr)))
    for (const [index, line] of text.split('\n').entries()) {
      const found = pattern.exec(line);
      const meant = found && correct(found);
      if (meant) return { line: index + 1, meant };
    }
  return undefined;
}

/** Like `slipBehind`, but also finds a misspelled kind, API version or field among those that the editor completes. */
export async function slipAt({ message, from, line }: PlacedProblem, text: string): Promise<Slip | undefined> {
  const [{ session }, place] = [store(), placeAt(text, from)];
  if (!place || !line || !/unknown field|no matches/.test(message)) return slipBehind(message, text);
  const { apiVersion, kind, path } = place;
  const field = /unknown field ".*?([^.]+)"/.exec(message)?.[1];
  if (field) {
    const { fields } = await session.ask({ about: 'schema', apiVersion, kind, path });
    const meant = nearest(
      field,
      fields.map(({ name }) => name),
    );
    return meant ? { line, meant } : undefined;
  }
  const { kinds } = await session.ask({ about: 'kinds' });
  const meant = nearest(
    kind,
    kinds.map((one) => one.kind),
  );
  if (meant) return { line, meant: `kind: ${meant}` };
  const known = kinds.find((one) => one.kind === kind);
  const above = text.split('\n', line + 1).findLastIndex((row) => row.startsWith('apiVersion'));
  return known && { line: above + 1 || line, meant: `apiVersion: ${known.apiVersion}` };
}
