import { MAX_FILE_BYTES, MAX_IMAGE_BYTES } from '../../logic/format/images.ts';
import { FETCH_TIMEOUT_MS, sourceUrlOf } from '../../../../protocol/commands/fetch.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import { store } from '../../../../app/state/index.ts';
import { withMissingImages } from '../editor/add-images.ts';
import type { LessonFiles } from '../editor/drafts.ts';
import { filesInLink } from '../editor/link.ts';
import { admit, refuse, textOf } from '../editor/open.ts';
import { fetchLinkedFile, isIndexPage, refuseFile } from '../../../../app/shell/links/file.ts';
import { startLessonOnArrival } from './arrival.ts';

/** The cluster of a valid lesson, which starts once that cluster has loaded. */
async function sessionOf(files: LessonFiles): Promise<SessionFile | undefined> {
  const admitted = await admit(files);
  if (admitted) startLessonOnArrival(admitted.key, store().playback.getState().topology);
  return admitted?.lesson.session;
}

/** Opens the value of `#md=`. On failure, shows a notice or the editor and returns undefined. */
export function lessonInLink(code: string, open = sessionOf): Promise<SessionFile | undefined> {
  const files = filesInLink(code);
  return files ? open(files) : refuse('link');
}

/** Undefined if it's larger than `maxBytes`. Stops the download there, because a response needn't state its length. */
async function boundedBlob({ body, headers }: Response, maxBytes: number): Promise<Blob | undefined> {
  const reader = body?.getReader();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  while (Math.max(size, Number(headers.get('content-length'))) <= maxBytes) {
    const part = (await reader?.read())?.value;
    if (!part) return new Blob(parts);
    parts.push(part);
    size += part.length;
  }
  void reader?.cancel();
  return undefined;
}

async function boundedText(response: Response, name: string): Promise<string | undefined> {
  const blob = await boundedBlob(response, MAX_FILE_BYTES);
  return blob ? textOf(blob, name) : refuse('tooLarge');
}

/** Requests an image only from the host that the lesson came from, which is this one or one that the user allowed. */
async function imageBeside(lessonName: string, name: string): Promise<Uint8Array | undefined> {
  const lesson = new URL(lessonName, location.href);
  const isHere = lesson.origin === location.origin;
  const base = new URL(isHere ? lesson : sourceUrlOf(lesson.href)!);
  const url = new URL(name.split('/').map(encodeURIComponent).join('/'), base);
  if (url.origin !== base.origin) return undefined;
  const response = await fetch(url, {
    credentials: isHere ? 'same-origin' : 'omit',
    referrerPolicy: 'no-referrer',
    redirect: 'error',
    signal: AbortSignal.timeout(FETCH_TIMEOUT_MS),
  });
  const blob = response.ok ? await boundedBlob(response, MAX_IMAGE_BYTES) : undefined;
  return blob && new Uint8Array(await blob.arrayBuffer());
}

/** NAME.ko.md is optional, so it is only requested for a page that is in Korean, after NAME.md has arrived. */
async function translationOf(name: string): Promise<string> {
  if (store().settings.getState().language !== 'ko') return '';
  // Only a path changes, never a host name that ends in .md.
  const path = name.replace(/(?<!\/\/[^/]*)\.md(?=$|\?)/i, '.ko.md');
  const response = await fetchLinkedFile(path, true);
  const text = typeof response === 'string' ? undefined : await boundedText(response, path).catch(() => undefined);
  return text === undefined || isIndexPage(text) ? '' : text;
}

/** Opens a lesson file by its URL. On failure, shows a notice or the editor and returns undefined. */
export async function lessonAt(name: string, open = sessionOf): Promise<SessionFile | undefined> {
  const response = await fetchLinkedFile(name);
  if (typeof response === 'string') return refuseFile(response, name);
  const source = await boundedText(response, name).catch(() => refuseFile('missing', name));
  if (source === undefined) return undefined;
  if (isIndexPage(source)) return refuseFile('missing', name);
  const files = { source, translation: await translationOf(name) };
  // The lesson marks an image that didn't arrive.
  return open(await withMissingImages(files, (image) => imageBeside(name, image).catch(() => undefined)));
}
