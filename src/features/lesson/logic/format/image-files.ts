// Puts the image files that a lesson refers to into its text. This file imports little, because the build uses it too.
import { toBase64 } from '@exodus/bytes/base64.js';
import { bytesOf, IMAGE_FILE, imageNameOf, joinImages, MAX_IMAGE_BYTES, splitImages, type Images } from './images.ts';

/** Why a file that exists can't be an image of a lesson. */
export type ImageRefusal = 'notImage' | 'imageTooLarge';

/** The most files that are looked for beside a lesson. */
const MAX_FILES = 50;

const SIGNATURES = [
  ['png', /^\x89PNG/],
  ['jpeg', /^\xff\xd8\xff/],
  ['gif', /^GIF8/],
  ['webp', /^RIFF[^]{4}WEBP/],
  ['svg+xml', /^(\xef\xbb\xbf)?\s*(?!<!doctype html|<html)(<[?!][^]*)?<svg[\s/>]/i],
] as const;

/** An image file as a data URL. The type comes from the content, so this is undefined for any other file. */
function dataUrlOf(bytes: Uint8Array): string | undefined {
  const start = String.fromCharCode(...bytes.subarray(0, 2_000));
  const type = SIGNATURES.find(([, signature]) => signature.test(start))?.[0];
  return type && `data:image/${type};base64,${toBase64(bytes)}`;
}

/** Whether a name is the path of an image relative to the lesson, rather than a URL or an absolute path. */
export const isBeside = (name: string): boolean => IMAGE_FILE.test(name) && !/^[\s/]|[:\\\]\p{Cc}]/u.test(name);

/** The image files that a lesson's text refers to. */
export function imageNamesIn(text: string): string[] {
  const addresses = [...text.matchAll(/\](?:\(|:) *(?:<([^<>\n]{1,300})>|([^\s)]{1,300}))/g)];
  return [...new Set(addresses.map(([, bracketed, plain]) => imageNameOf(bracketed ?? plain!)))].filter(isBeside);
}

/** The image files that a lesson refers to, but that neither it nor `known` has. */
export function missingImages(source: string, known: Images = {}): string[] {
  const { text, images } = splitImages(source);
  return imageNamesIn(text)
    .filter((name) => !(name in images) && !(name in known))
    .slice(0, MAX_FILES);
}

export interface WithImages {
  readonly source: string;
  readonly refused: ReadonlyMap<string, ImageRefusal>;
}

/** Adds image files by name, as long as they fit. A name without content is skipped. */
export function withImages(source: string, files: Iterable<readonly [string, Uint8Array | undefined]>): WithImages {
  const { text, images: carried } = splitImages(source);
  let images = carried;
  const refused = new Map<string, ImageRefusal>();
  for (const [name, bytes] of files) {
    if (!bytes) continue;
    const fits = bytesOf({ ...images, [name]: '' }) + bytes.length <= MAX_IMAGE_BYTES;
    const url = fits ? dataUrlOf(bytes) : undefined;
    if (url === undefined) refused.set(name, fits ? 'notImage' : 'imageTooLarge');
    else images = { ...images, [name]: url };
  }
  return { source: images === carried ? source : joinImages(text, images), refused };
}
