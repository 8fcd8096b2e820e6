import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readOptions } from './options.ts';

const read = (line: string) => readOptions(line.split(' ').filter(Boolean), ['opening', 'probes', 'scale-up'], '/home');

test('each size and language gets its own folder, unless one is given', () => {
  expect(read('probes').folder).toMatch(/storyboards.probes-1280x720-en$/);
  expect(read('probes --size 390x664 --language ko --out here --no-build')).toEqual({
    id: 'probes',
    size: { width: 390, height: 664 },
    language: 'ko',
    folder: resolve('/home', 'here'),
    builds: false,
    isStageOnly: false,
    fromMs: 0,
    toMs: Infinity,
  });
});

test('a filmstrip can be cropped and limited to a range of seconds', () => {
  expect(read('scale-up --stage-only --from 1.2 --to 4')).toMatchObject({
    isStageOnly: true,
    fromMs: 1_200,
    toMs: 4_000,
  });
});

test('another build folder is used as it is', () => {
  expect(read('probes')).toMatchObject({ builds: true, dist: undefined });
  expect(read('probes --dist other')).toMatchObject({ builds: false, dist: resolve('/home', 'other') });
});

test.for([
  ['', 'Give exactly one ID'],
  ['probes 1024x768', 'Give exactly one ID'],
  ['probe', 'Unknown ID "probe". Use one of these: opening, probes'],
  ['probes --size 1024', '--size must look like 1024x768'],
  ['probes --size 0x768', 'from 240 to 4096'],
  ['probes --language de', 'must be en or ko'],
  ['probes --out=', '--out needs a folder'],
  ['probes --dist=', '--dist needs a folder'],
  ['probes --stage-only', '--stage-only works only for a filmstrip: scale-up, '],
  ['opening --to 3', '--to works only for a filmstrip'],
  ['scale-up --from 2s', '--from must be a number of seconds'],
  ['scale-up --to=-1', '--to must be a number of seconds'],
  ['scale-up --from 3 --to 2', "--from can't be later than --to"],
  ['probes --fast', "Unknown option '--fast'"],
] as const)('"%s" is rejected', ([line, message]) => {
  expect(() => read(line)).toThrow(message);
});
