import { expect, test } from 'vitest';
import { samplesOf } from './artefacts.ts';
import { editedCopy, runKubeglass } from './command-line.ts';

const { released } = samplesOf('1a75718f');
const drill = (app: string) => runKubeglass('drill', app, '--baseline', released('drill/baseline.json'), '--no-advice');

test("the baseline accepts the cache's outages", () => {
  const { status, stderr } = drill(released('drill/app.yaml'));
  expect(status, stderr).toBe(0);
});

test('the baseline refuses a new outage', () => {
  expect(drill(editedCopy(released('drill/app.yaml'), 'replicas: 2', 'replicas: 1')).status).toBe(1);
});
