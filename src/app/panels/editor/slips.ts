/** A beginner's typing mistake. `line` counts from 1, and `meant` is the corrected text. */
export interface Slip {
  readonly line: number;
  readonly meant: string;
}

/** Each has the error that it causes, the line that has it, and its correction. */
const SLIPS: readonly (readonly [RegExp, RegExp, (found: RegExpExecArray) => string])[] = [
  [
    /no kind|no matches for kind/,
    /^kind: +(pod|deployment|service|secret|job|namespace|ingress)\b/,
    ([, kind]) => `kind: ${kind![0]!.toUpperCase()}${kind!.slice(1)}`,
  ],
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
      if (found) return { line: index + 1, meant: correct(found) };
    }
  return undefined;
}
