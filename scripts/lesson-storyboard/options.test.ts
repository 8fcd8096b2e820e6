import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readOptions } from './options.ts';

const read = (line: string) => readOptions(line.split(' ').filter(Boolean), ['opening', 'probes'], '/home');

test('each size and language gets its own folder, unless one is given', () => {
  expect(read('probes').folder).toMatch(/storyboards.probes-1280x720-en$/);
  expect(read('probes --size 390x664 --language ko --out here --no-build')).toEqual({
    id: 'probes',
    size: { width: 390, height: 664 },
    language: 'ko',
    folder: resolve('/home', 'here'),
    builds: false,
  });
});

test.for([
  ['', 'Give exactly one ID'],
  ['probes 1024x768', 'Give exactly one ID'],
  ['probe', 'Unknown ID "probe". Use one of these: opening, probes'],
  ['probes --size 1024', '--size must look like 1024x768'],
  ['probes --size 0x768', 'from 240 to 4096'],
  ['probes --language de', 'must be en or ko'],
  ['probes --out=', '--out needs a folder'],
  ['probes --fast', "Unknown option '--fast'"],
] as const)('"%s" is rejected', ([line, message]) => {
  expect(() => read(line)).toThrow(message);
});
