import { normalize } from '../../apimachinery/image-name.ts';
import type { ImageManifest } from '../../contracts/registry.ts';
import { packArchive } from '../../apimachinery/archive.ts';
import type { ImageStore } from './store.ts';
import { goArchiveErrors, unpackArchive } from '../../apimachinery/unpack-archive.ts';
import { isGzip } from '../../apimachinery/gzip.ts';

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

/** The images in an archive, by full name, or an error message that starts with `path`. */
export function imagesInArchive(
  store: ImageStore,
  archive: string,
  path: string,
): ReadonlyMap<string, ImageManifest> | string {
  const { members, problem } = unpackArchive(archive);
  const foreign = `${path} isn't an archive that "save" wrote in this session`;
  if (problem) return isGzip(archive) || archive.includes('ustar') ? `${path}: ${goArchiveErrors[problem]}` : foreign;
  const index = members.find((member) => member.path === 'manifest.json')?.content ?? '';
  const images = new Map<string, ImageManifest>();
  for (const [, config, name] of index.matchAll(/"Config":"([^"]+)","RepoTags":\["([^"]+)"/g)) {
    const manifest = store.saved.get(config);
    if (!manifest) return foreign;
    images.set(normalize(name), manifest);
  }
  return images.size > 0 ? images : foreign;
}
