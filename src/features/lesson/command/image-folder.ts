import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { missingImages, withImages, type WithImages } from '../logic/format/image-files.ts';
import { MAX_IMAGE_BYTES, type Images } from '../logic/format/images.ts';

function read(path: string): Uint8Array | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile()) return undefined;
  // A file that is too large is refused by its size alone.
  return stats.size > MAX_IMAGE_BYTES ? new Uint8Array(MAX_IMAGE_BYTES + 1) : readFileSync(path);
}

/** Adds the image files beside the lesson at `path` to its text, except those in `known`. */
export const withImagesBeside = (source: string, path: string, known?: Images): WithImages =>
  withImages(
    source,
    missingImages(source, known).map((name) => [name, read(join(dirname(path), name))]),
  );
