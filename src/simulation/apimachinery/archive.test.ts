import { expect, it } from 'vitest';
import { packArchive } from './archive.ts';
import { unpackArchive } from './unpack-archive.ts';

it('gives back what went in, by bytes', () => {
  const members = [
    { path: 'd', isDirectory: true, content: '' },
    { path: 'd/a.txt', isDirectory: false, content: 'größe 한국어 🚢\n' },
    { path: 'd/empty', isDirectory: false, content: '' },
    { path: 'b', isDirectory: false, content: 'x'.repeat(512) },
  ];
  const archive = packArchive(members);
  expect(unpackArchive(archive).members).toEqual(members);
  expect(Buffer.byteLength(archive) % 512).toBe(0);
});

it('is no archive', () => {
  expect(unpackArchive('').members).toEqual([]);
  expect(unpackArchive('some text').problem).toBe('short');
});
