import * as fc from 'fast-check';
import { isDeepStrictEqual } from 'node:util';
import { toYaml } from '../../../src/yaml/index.ts';
import { oddValue } from '../../harness/yaml-values.ts';
import { type CheckResult, runCheck, uniqueNames } from '../known-differences.ts';
import { damaged } from './damaged.ts';
import { type Reading, readByKubectl } from './kubectl.ts';
import { readByUs, recorded } from './readings.ts';

interface YamlCheck {
  readonly name: string;
  readonly text: string;
  readonly ours: () => Reading;
}

/** The recorded texts, damaged variants of them, and texts from our YAML writer. */
export async function yamlChecks(seed = 1): Promise<YamlCheck[]> {
  const unique = uniqueNames();
  const check = (kind: string, text: string, ours = () => readByUs(text)): YamlCheck => ({
    name: unique(`${kind} ${JSON.stringify(text)}`),
    text,
    ours,
  });
  const texts = recorded().map(([text]) => text);
  const object = fc.dictionary(fc.constantFrom('metadata', 'spec', 'data'), oddValue, {
    minKeys: 1,
    noNullPrototype: true,
  });
  return [
    ...texts.map((text) => check('recorded', text)),
    ...(await fc.sample(damaged(texts), { numRuns: 1000, seed })).map((text) => check('damaged', text)),
    ...(await fc.sample(object, { numRuns: 500, seed })).map((value) =>
      check('written', toYaml(value), () => ({ value })),
    ),
  ];
}

/** Compares our readings with those of the kubectl on the PATH, which needs no server for this. */
export function compareYaml(checks: readonly YamlCheck[]): CheckResult[] {
  const readings = readByKubectl(checks.map(({ text }) => text));
  return checks.map(({ name, ours }, i) =>
    runCheck(name, () => {
      const reading = ours();
      if (isDeepStrictEqual(readings[i], reading)) return [];
      return [`kubectl ${JSON.stringify(readings[i])}`, `ours    ${JSON.stringify(reading)}`];
    }),
  );
}
