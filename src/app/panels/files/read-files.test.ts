import { expect, test } from 'vitest';
import { folderEntry } from '../../../../tests/harness/folder-entry.ts';
import { readDropped } from './dropped.ts';
import { MAX_ENTRIES, readFiles } from './read-files.ts';

const limits = { maxFileBytes: 10, maxTotalBytes: 12, maxFiles: 3 };

test('reads a folder with its structure and says why each other file is skipped', async () => {
  const course = folderEntry('course', {
    '.git': { HEAD: 'ref' },
    '.gitignore': '',
    a: { ['한글'.normalize('NFD')]: '12345678' },
    'big.txt': '12345678901',
    'logo.png': new Uint8Array([0x89, 0x50]),
    nul: 'a\0',
    rest: '12345',
    small: '1',
    third: '',
  });
  expect(await readFiles([course], limits)).toEqual({
    files: [
      { path: 'course/.gitignore', text: '' },
      { path: 'course/a/한글', text: '12345678' },
      { path: 'course/small', text: '1' },
    ],
    skipped: [
      { path: 'course/.git', reason: 'ignored' },
      { path: 'course/big.txt', reason: 'large' },
      { path: 'course/logo.png', reason: 'binary', problem: { cause: 'invalidBytes', line: 1 } },
      { path: 'course/nul', reason: 'binary', problem: { cause: 'nul', line: 1 } },
      { path: 'course/rest', reason: 'full' },
      { path: 'course/third', reason: 'full' },
    ],
  });
});

test("a chosen folder's .git is reported once", async () => {
  const chosen = ['c/.git/HEAD', 'c/.git/refs/main', 'c/a'].map((webkitRelativePath) =>
    Object.defineProperty(new File(['x'], 'name'), 'webkitRelativePath', { value: webkitRelativePath }),
  );
  expect(await readFiles(chosen, limits)).toEqual({
    files: [{ path: 'c/a', text: 'x' }],
    skipped: [{ path: 'c/.git', reason: 'ignored' }],
  });
});

test('gives up on a huge folder, and can be canceled', async () => {
  const huge = folderEntry('huge', Object.fromEntries(Array.from({ length: MAX_ENTRIES }, (_, i) => [i, ''])));
  expect(await readFiles([huge], limits)).toBeUndefined();
  await expect(readFiles([huge], { ...limits, signal: AbortSignal.abort() })).rejects.toThrow(/abort/);
});

test.each([
  [['a: 1\n# ', Uint8Array.of(0xbe, 0xc8)], "a.yaml: Line 2 isn't UTF-8 text."],
  [['\uFEFF\uFEFFa: 1'], 'a.yaml: Line 1 starts with a second byte order mark'],
])("the Manifest panel says why a file isn't text: %#", async (parts, message) => {
  expect(await readDropped([new File(parts, 'a.yaml')])).toEqual({ refusal: expect.stringContaining(message) });
});

test("the Manifest panel joins a folder's manifests", async () => {
  const folder = folderEntry('c', { 'b.yaml': 'b: 1', 'a.yml': 'a: 1\n', 'logo.png': new Uint8Array([0x89]) });
  expect(await readDropped([folder])).toEqual({ manifest: '# c/a.yml\na: 1\n---\n# c/b.yaml\nb: 1\n' });
});
