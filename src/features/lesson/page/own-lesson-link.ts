import { MAX_LESSON_BYTES } from '../logic/format/problems.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { store } from '../../../app/state/index.ts';
import type { LessonFiles } from './editor/drafts.ts';
import { filesInLink } from './editor/link.ts';
import { admit, refuse, textOf } from './editor/open.ts';
import { fetchLinkedFile, isIndexPage, refuseFile } from '../../../app/shell/links/file.ts';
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

/** Stops the download at the size limit, because a response doesn't have to state its length. */
async function boundedText({ body, headers }: Response, name: string): Promise<string | undefined> {
  const reader = body?.getReader();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  while (Math.max(size, Number(headers.get('content-length'))) <= MAX_LESSON_BYTES) {
    const part = (await reader?.read())?.value;
    if (!part) return textOf(new Blob(parts), name);
    parts.push(part);
    size += part.length;
  }
  void reader?.cancel();
  return refuse('tooLarge');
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
  return isIndexPage(source) ? refuseFile('missing', name) : open({ source, translation: await translationOf(name) });
}
