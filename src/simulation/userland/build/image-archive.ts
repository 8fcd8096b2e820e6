import type { ImageManifest } from '../../contracts/registry.ts';
import { packArchive } from '../../linux/archive.ts';
import { type ImageStore, wholeName } from './store.ts';
import { unpackArchive } from '../../linux/unpack-archive.ts';

const blobPath = (digest: string): string => `blobs/${digest.replace(':', '/')}`;

/**
 * The archive that `docker save` writes for images of the store, given by their full names.
 * Differs: the layers in an archive from `docker save` are empty files, so it loads only in the session that wrote it.
 */
export function archiveOf(store: ImageStore, names: readonly string[]): string {
  const entries = names.map((name) => {
    const manifest = store.images.get(name)!;
    store.saved.set(blobPath(manifest.digest), manifest);
    return {
      Config: blobPath(manifest.digest),
      RepoTags: [shortName(name)],
      Layers: manifest.layers.map(({ digest }) => blobPath(digest)),
    };
  });
  const blobs = new Set(entries.flatMap(({ Config, Layers }) => [Config, ...Layers]));
  return packArchive([
    ...[...blobs].map((path) => ({ path, isDirectory: false, content: '' })),
    { path: 'manifest.json', isDirectory: false, content: `${JSON.stringify(entries)}\n` },
    { path: 'oci-layout', isDirectory: false, content: '{"imageLayoutVersion": "1.0.0"}' },
  ]);
}

export const shortName = (name: string): string => name.replace(/^docker\.io\/(library\/)?/, '');

/** The images in an archive, by full name. Undefined if `archiveOf` didn't write it. */
export function imagesInArchive(store: ImageStore, archive: string): ReadonlyMap<string, ImageManifest> | undefined {
  const { members, problem } = unpackArchive(archive);
  if (problem) return undefined;
  const index = members.find(({ path }) => path === 'manifest.json')?.content ?? '';
  const images = new Map<string, ImageManifest>();
  for (const [, config, name] of index.matchAll(/"Config":"([^"]+)","RepoTags":\["([^"]+)"/g)) {
    const manifest = store.saved.get(config);
    if (!manifest) return undefined;
    images.set(wholeName(name), manifest);
  }
  return images.size > 0 ? images : undefined;
}
