import { expect, test } from 'vitest';
import { samplesOf } from './artefacts.ts';
import { fieldsOf, kubeglass } from './command-line.ts';

const { released, jsonOf } = samplesOf('bce8a69d');

test('`drill --json` has every field that it had, the same data loss, and nothing new since the baseline', () => {
  const now: unknown = JSON.parse(
    kubeglass('drill', released('app.yaml'), '--json', '--baseline', released('drill.json')),
  );
  expect(fieldsOf(now)).toEqual(expect.arrayContaining(fieldsOf(jsonOf('drill.json'))));
  expect(now).toMatchObject({ dataLoss: [{ workload: 'default/Deployment/db' }] });
});
