import { expect, test } from 'vitest';
import { labFilesFirst } from './copy-order.ts';

test('manifests, charts and scripts come before their data, installers and documents', () => {
  const files = Object.entries({
    'z/setup.sh': 100,
    'z/chart/Chart.yaml': 200,
    'z/Dockerfile': 300,
    'z/chart/files/dashboard.json': 30_000,
    'z/pod.yml': 40_000,
    'm/app.env': 10,
    'b/operator.yaml': 900_000,
    'README.md': 5,
    'a/jquery.js': 90_000,
  }).map(([path, size]) => ({ path, size }));
  expect(labFilesFirst(files.toReversed())).toEqual(files);
});
