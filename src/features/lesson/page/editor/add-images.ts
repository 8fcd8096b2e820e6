import { translate } from '../../../../app/i18n/index.ts';
import { imageNamesIn, missingImages, withImages } from '../../logic/format/image-files.ts';
import {
  bytesOf,
  IMAGE_FILE,
  joinImages,
  MAX_IMAGE_BYTES,
  splitImages,
  type Images,
} from '../../logic/format/images.ts';
import type { LessonFiles } from './drafts.ts';

/** A larger picture is scaled down, so that several fit in a lesson. */
const TARGET_BYTES = 128 * 1_024;
/** The lengths of the longer side that are tried, in pixels. */
const SIDES = [1_600, 1_200, 900];

/** Encodes a large picture as WebP, or as JPEG where the browser can't. Returns the file itself if that fails. */
async function shrink(file: File): Promise<Blob> {
  if (file.size <= TARGET_BYTES || /\.(svg|gif)$/i.test(file.name)) return file;
  let smallest: Blob = file;
  try {
    const bitmap = await createImageBitmap(file);
    for (const side of SIDES) {
      const scale = Math.min(1, side / Math.max(bitmap.width, bitmap.height));
      const canvas = new OffscreenCanvas(Math.ceil(bitmap.width * scale), Math.ceil(bitmap.height * scale));
      const context = canvas.getContext('2d')!;
      context.fillStyle = 'white';
      context.fillRect(0, 0, canvas.width, canvas.height);
      context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
      let blob = await canvas.convertToBlob({ type: 'image/webp', quality: 0.8 });
      if (blob.type !== 'image/webp') blob = await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.8 });
      if (blob.size < smallest.size) smallest = blob;
      if (smallest.size <= TARGET_BYTES) break;
    }
  } catch {
    // It's refused later, as too large or as not an image.
  }
  return smallest;
}

/** The content of an image file, scaled down if it's large. Undefined if it can't be read. */
export async function readImage(file: File): Promise<Uint8Array | undefined> {
  const start = (await shrink(file)).slice(0, MAX_IMAGE_BYTES + 1);
  return start.arrayBuffer().then(
    (buffer) => new Uint8Array(buffer),
    () => undefined,
  );
}

/** A browser doesn't tell a file's folder, so only the last part of the path counts. */
const isFileOf = (path: string, { name }: File): boolean => path.split('/').at(-1) === name.normalize();

/** Adds the images that a lesson and its translation lack. `read` resolves to undefined for one that it can't get. */
export async function withMissingImages(
  files: LessonFiles,
  read: (name: string) => Promise<Uint8Array | undefined>,
): Promise<LessonFiles> {
  const complete = async (text: string, known?: Images): Promise<string> => {
    const names = missingImages(text, known);
    return withImages(text, await Promise.all(names.map(async (name) => [name, await read(name)] as const))).source;
  };
  const source = await complete(files.source);
  return { source, translation: await complete(files.translation, splitImages(source).images) };
}

/** Adds those of the image files that a lesson refers to. */
export const withImageFiles = (files: LessonFiles, images: readonly File[]): Promise<LessonFiles> =>
  withMissingImages(files, async (name) => {
    const image = images.find((file) => isFileOf(name, file));
    return image && readImage(image);
  });

/** Leaves out the images that none of the texts refers to anymore. */
export function withoutUnusedImages(source: string, other: string): string {
  const { text, images } = splitImages(source);
  const used = imageNamesIn(`${text}\n${splitImages(other).text}`);
  const kept = Object.entries(images).filter(([name]) => used.includes(name));
  return kept.length === Object.keys(images).length ? source : joinImages(text, Object.fromEntries(kept));
}

/** A name that Markdown needn't escape, and that no other image has. Pasted pictures are all called `image.png`. */
function freeName(source: string, { name }: File): string {
  const taken = [...Object.keys(splitImages(source).images), ...missingImages(source)];
  const extension = IMAGE_FILE.exec(name)?.[0] ?? '.png';
  const stem =
    name
      .normalize()
      .replace(/\.\w*$/, '')
      .replace(/[^\p{L}\p{N}_-]+/gu, '-')
      .slice(0, 60) || 'image';
  let free = stem + extension;
  for (let number = 2; taken.includes(free); number++) free = `${stem}-${number}${extension}`;
  return free;
}

export interface AddedImage {
  readonly source: string;
  /** The name to insert in the text. Undefined if the text already has it, or if the image was refused. */
  readonly newName?: string | undefined;
  readonly message: string;
}

/** Adds an image to a lesson. `other` is the lesson's other file, which may use its images. */
export function addImage(given: string, other: string, file: File, bytes: Uint8Array | undefined): AddedImage {
  const t = translate('lessonEditor');
  const wanted = missingImages(given).find((path) => isFileOf(path, file));
  const name = wanted ?? freeName(given, file);
  const { source, refused } = withImages(withoutUnusedImages(given, other), [[name, bytes]]);
  const used = Math.ceil(bytesOf(splitImages(source).images) / 1_024);
  const values = { file: file.name, used, limit: MAX_IMAGE_BYTES / 1_024 };
  const refusal = bytes ? refused.get(name) : 'notImage';
  if (refusal) return { source: given, message: t(`image.${refusal}`, values) };
  const notes = [
    t('image.added', values),
    bytes!.length < file.size && t('image.shrunk'),
    !wanted && t('image.describe'),
  ];
  return { source, newName: wanted ? undefined : name, message: notes.filter(Boolean).join(' ') };
}
