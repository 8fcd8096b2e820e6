import { expect, test } from 'vitest';
import { readByUs, recorded } from './readings.ts';

// To record again with a real kubectl: `node tests/conformance/yaml/run.ts --record`.
test('YAML is read and refused as kubectl reads and refuses it, word for word', () => {
  const readings = recorded();
  expect(readings.length).toBeGreaterThan(900);
  for (const [text, reading] of readings) expect(readByUs(text), JSON.stringify(text)).toEqual(reading);
});
