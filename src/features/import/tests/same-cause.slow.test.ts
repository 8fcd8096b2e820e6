import { expect, test } from 'vitest';
import { CAUSE_CASES } from '../../../../tests/harness/cause-cases.ts';
import { requestCauses } from '../../../app/guide/status/diagnosis/request-causes.ts';
import { english } from '../../../diagnosis/english/index.ts';
import { idOf } from '../../../diagnosis/model.ts';
import { wordsOf } from '../../../diagnosis/words.ts';
import { sayerOf } from '../../../protocol/text/say.ts';
import type { ImportOptions } from '../logic/types.ts';
import { bothDiagnoses, checked } from './both-diagnoses.ts';
import { joined } from './manifests.ts';
import { MISTAKE_CASES } from './mistake-cases.ts';

/** Only the guide traces requests. */
const shared = (causes: readonly string[]) =>
  [...new Set(causes)].filter((cause) => !requestCauses.some(({ id }) => id === cause)).sort();

async function agreedCauses(text: string, options?: ImportOptions) {
  const { findings, guide } = await bothDiagnoses(text, options);
  const causes = shared(findings.flatMap(({ problem }) => problem?.cause ?? []));
  expect(shared(guide.problems.map(({ cause }) => cause))).toEqual(causes);
  expect(findings.map(idOf)).toEqual(
    expect.arrayContaining(guide.problems.flatMap(({ mistakes }) => mistakes.map(idOf))),
  );
  expect(JSON.stringify(findings.map((one) => wordsOf(one, sayerOf(english))))).not.toMatch(/undefined|NaN/);
  return causes;
}

/** An import always leaves out `schedulerName` and creates a host path, so these cases can't fail. */
const SUPPLIED = ['noScheduler', 'volume'];

test.each(CAUSE_CASES)('the guide and check both name %s (case %#)', async (cause, _, steps) => {
  const documents = steps.flatMap((step) => (typeof step === 'number' ? [] : `${JSON.stringify(step)}\n`));
  const text = joined(...documents);
  const options = { asWritten: true, without: checked(text, { asWritten: true }).summary.added };
  expect(await agreedCauses(text, options)).toEqual(SUPPLIED.includes(cause) ? [] : [cause]);
});

// A file whose only object is rejected has no run.
test.each(MISTAKE_CASES.filter(([expected]) => !expected.startsWith('rejected')))(
  'the guide and check agree about "%s" (case %#)',
  async (expected, ...documents) => {
    const causes = await agreedCauses(joined(...documents));
    // The pods for a node that doesn't exist are deleted, and never have a status.
    const failsPods =
      / (noPods|pending|cannotStart|restarts|notReady|jobFailed|forbidden)/.test(expected) &&
      !expected.includes('nodeName');
    expect(causes).toHaveLength(failsPods ? 1 : 0);
  },
);
