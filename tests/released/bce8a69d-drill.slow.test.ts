import { expect, test } from 'vitest';
import { samplesOf } from './artefacts.ts';
import { kubeglass } from './command-line.ts';

const { released } = samplesOf('bce8a69d');

test('`drill --json` has the same data loss, and nothing new since the baseline', () => {
  const now: unknown = JSON.parse(
    kubeglass('drill', released('app.yaml'), '--json', '--baseline', released('drill.json')),
  );
  expect(now).toMatchObject({ dataLoss: [{ workload: 'default/Deployment/db' }] });
});
