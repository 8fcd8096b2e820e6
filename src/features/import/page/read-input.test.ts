import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { folderEntry } from '../../../../tests/harness/folder-entry.ts';
import { IMPORT_LIMITS } from '../logic/types.ts';
import type { FileSource } from '../../../app/ui/dropped-files.ts';
import { readInput } from './read-input.ts';

const manifest = 'apiVersion: v1\nkind: Namespace\nmetadata: {name: 파랑}\n';
const read = (...sources: FileSource[]) => readInput(sources, new AbortController().signal);

test('reads compressed files, and the UTF-16 that PowerShell writes', async () => {
  const utf16 = Buffer.from(`\ufeff${manifest}`, 'utf16le');
  const input = await read(
    new File([gzipSync(utf16)], 'a.yaml.gz'),
    new File([utf16], 'b.yaml'),
    new File([manifest], 'c.yaml.gz'),
    new File([gzipSync(manifest).subarray(0, 30)], 'd.yaml.gz'),
    new File([new Uint8Array([137, 80, 0, 0])], 'e.png'),
  );
  expect(input).toMatchObject({
    files: ['a.yaml.gz', 'b.yaml', 'c.yaml.gz'].map((path) => ({ path, text: manifest })),
    skipped: [
      { path: 'd.yaml.gz', reason: 'unreadable' },
      { path: 'e.png', reason: 'binary' },
    ],
  });
});

test("takes a repository's manifests and the files that its kustomizations mention", async () => {
  const kustomization = 'resources: [web.yaml]\nconfigMapGenerator:\n- name: web\n  files: [conf=nginx/site.conf]';
  const k8s = { 'kustomization.yaml': kustomization, 'web.yaml': manifest, nginx: { 'site.conf': 'listen 80;' } };
  const tree = { '.git': { 'a.yaml': manifest }, '.env': 'KEY=1', Dockerfile: 'FROM node', 'package.json': '{}', k8s };
  expect(await read(folderEntry('app', tree))).toMatchObject({
    files: ['kustomization.yaml', 'web.yaml', 'nginx/site.conf'].map((name) => ({ path: `app/k8s/${name}` })),
    skipped: [{ path: 'app/package.json', reason: 'other' }],
  });
});

test('refuses files by their total size without reading them', async () => {
  const files = ['a.yaml', 'b.yaml'].map((name) =>
    Object.defineProperty(new File([manifest], name), 'size', { value: IMPORT_LIMITS.characters * 0.6 }),
  );
  const reading = vi.spyOn(files[0]!, 'arrayBuffer');
  expect(await read(...files)).toBe('characters');
  expect(reading).not.toHaveBeenCalled();
});

test('refuses a small file that decompresses to more than the limit', async () => {
  const packed = gzipSync(Buffer.alloc(IMPORT_LIMITS.characters + 1, ' '), { level: 1 });
  expect(await read(new File([packed], 'dump.gz'))).toBe('characters');
});

test("keeps a chart's binary files, which its templates may read", async () => {
  const chart = folderEntry('c', { 'Chart.yaml': 'name: c', 'logo.png': Uint8Array.of(137, 80, 0) });
  expect(await read(chart)).toMatchObject({ files: [{}, { path: 'c/logo.png', text: '\x89P\0' }], skipped: [] });
});
