import { expect, test } from 'vitest';
import { english } from '../../../diagnosis/english/index.ts';
import { present } from '../../../diagnosis/sides.ts';
import { labelOf, wordsOf } from '../../../diagnosis/words.ts';
import { sayerOf } from '../../../protocol/text/say.ts';
import '../../../session/preload.ts';
import { withFix } from '../logic/check/places.ts';
import { judgeFix } from '../logic/check/test-fix.ts';
import { runImport } from '../logic/index.ts';
import type { ImportFile, ImportResult } from '../logic/types.ts';
import { joined } from './manifests.ts';
import { MISTAKE_CASES } from './mistake-cases.ts';

const say = sayerOf(english);
const run = (files: readonly ImportFile[]) => runImport(files, { runsApp: true }) as ImportResult;

test.each(MISTAKE_CASES)('case %# gives "%s"', (expected, ...documents) => {
  const files = [{ path: 'app.yaml', text: joined(...documents) }];
  const before = run(files);
  const found = before.mistakes!.map((mistake) => {
    const { rule, variant, assumes, symptom, fixes = [] } = mistake;
    const outcomes = fixes.map((fix) => {
      const changed = withFix(files, fix);
      return changed && judgeFix(mistake, fix, before, run(changed))?.outcome;
    });
    const words = [wordsOf(mistake, say), fixes.map((fix) => labelOf(fix, say)), mistake];
    expect(JSON.stringify(words)).not.toMatch(/undefined|NaN|``|hunter2/);
    return present<string>(present(rule, variant).join('.') + (assumes ? '?' : ''), symptom, ...outcomes).join(' ');
  });
  expect(found.join('; '), [found, before.mistakes!.map(({ detail }) => detail)].join()).toBe(expected);
});
