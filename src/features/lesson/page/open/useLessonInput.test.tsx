import { fireEvent, renderHook } from '@testing-library/react';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import example from '../../tests/example.md?raw';
import { MAX_FILE_BYTES, splitImages } from '../../logic/format/images.ts';
import { MAX_LESSON_BYTES } from '../../logic/format/problems.ts';
import { loadLesson } from '../course/load.ts';
import { translate } from '../../../../app/i18n/index.ts';
import { navigate, pageState, store } from '../../../../app/state/index.ts';
import { originOfLink } from '../../../../app/state/session/found.ts';
import { packText } from '../../../../protocol/text/packed-text.ts';
import { sessionOf } from '../../../../app/shell/links/sessions.ts';
import { lessonAt } from './own-lesson-link.ts';
import { useLessonInput } from './useLessonInput.ts';
import { drafts } from '../editor/drafts.ts';
import { filesInLink, lessonLink } from '../editor/link.ts';
import { openLessonFiles } from '../editor/open.ts';
import { editorTexts } from '../../text/index.ts';

vi.setConfig({ testTimeout: 60_000 });

const windows = `\uFEFF${example.replaceAll('\n', '\r\n')}`;
const short = '---\nkubeglass: 1\nid: short\ntitle: Short\n---\n\n## One\n';
const korean = '---\nkubeglass: 1\nid: short\ntranslation: ko\ntitle: 짧은 레슨\n---\n\n## 하나\n';

const notices = () => store().notices.getState().notices;
const lastMessage = () => notices().at(-1)?.params['message'];
const drop = (...files: File[]) => fireEvent.drop(document.body, { dataTransfer: { files, types: [] } });
const paste = (target: Element, text: string) =>
  fireEvent.paste(target, { clipboardData: { files: [], getData: () => text } });

async function opened() {
  await expect.poll(() => store().activity.current.lesson).toMatch(/^own:/);
  return (await loadLesson(store().activity.current.lesson!))!;
}

function serve(files: Readonly<Record<string, string>>) {
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation((url) => {
    const text = files[(url as URL).pathname];
    return Promise.resolve(new Response(text, { status: text === undefined ? 404 : 200 }));
  });
  onTestFinished(() => fetch.mockRestore());
  return fetch;
}

beforeEach(async () => {
  await openStore();
  await editorTexts.load();
  const reset = (): void => navigate({ dialog: null });
  reset();
  return reset;
});

test.each([example, windows])('the example opens when it is dropped or pasted (%#)', async (text) => {
  renderHook(useLessonInput);
  drop(new File([text], 'bakery.md'));
  expect((await opened()).text.title).toBe('The bakery is down');
  store().activity.endLesson();
  paste(document.body, text);
  expect((await opened()).text.title).toBe('The bakery is down');
});

test.each([example, windows])('the example opens from a link and from a file on the same host (%#)', async (source) => {
  serve({ '/class/bakery.md': source });
  for (const link of [lessonLink({ source, translation: '' }), '#open=class%2Fbakery.md']) {
    expect((await sessionOf(link))?.seed).toBe('lesson: bakery');
    expect(originOfLink(link)).toBe('lesson');
  }
});

const illustrated = `${short}\n![A map](maps/the%20map.svg) ![Far](https://other.invalid/far.png) ![Gone](gone.png)\n`;
const svg = '<svg xmlns="http://www.w3.org/2000/svg"/>';
const images = { 'maps/the map.svg': `data:image/svg+xml;base64,${btoa(svg)}` };

test('images that are dropped with a lesson open with it', async () => {
  renderHook(useLessonInput);
  drop(new File([svg], 'the map.svg', { type: 'image/svg+xml' }), new File([illustrated], 'short.md'));
  expect((await opened()).text.images).toEqual(images);
});

test('a lesson at a URL gets the images beside it, and requests none from another host', async () => {
  const fetch = serve({ '/class/short.md': illustrated, '/class/maps/the%20map.svg': svg });
  await lessonAt(
    'class/short.md',
    ({ source }) => (expect(splitImages(source).images).toEqual(images), Promise.resolve(undefined)),
  );
  expect(fetch.mock.calls.map(([url]) => (url as URL).href.replace(location.origin, ''))).toEqual([
    '/class/short.md',
    '/class/maps/the%20map.svg',
    '/class/gone.png',
  ]);
});

test('a translation opens with its original in either order, and not alone', async () => {
  await openLessonFiles([new File([korean], 'short.ko.md')]);
  expect(lastMessage()).toBe('This is a translation. Open it together with the original lesson.');
  await openLessonFiles([new File([korean], 'short.ko.md'), new File([short], 'short.md')]);
  expect((await opened()).translation?.title).toBe('짧은 레슨');
  const files = { source: short, translation: korean };
  expect(filesInLink(lessonLink(files).slice('#md='.length))).toEqual(files);
});

test('a README among manifests, and a lesson pasted into a text field, are left alone', () => {
  renderHook(useLessonInput);
  const field = document.body.appendChild(document.createElement('textarea'));
  onTestFinished(() => field.remove());
  expect(drop(new File([short], 'README.md'), new File([''], 'web.yaml'))).toBe(true);
  expect(paste(field, short)).toBe(true);
  expect(paste(document.body, '---\nkind: Pod\n')).toBe(true);
});

test('a lesson pasted into the manifest editor is offered instead of inserted', async () => {
  renderHook(useLessonInput);
  const panel = document.body.appendChild(Object.assign(document.createElement('div'), { className: 'manifest' }));
  onTestFinished(() => panel.remove());
  expect(paste(panel.appendChild(document.createElement('textarea')), short)).toBe(false);
  await expect.poll(lastMessage).toBe(translate('lessonEditor')('pasted'));
  expect(store().activity.current.lesson).toBeUndefined();
  notices().at(-1)!.action!.run();
  expect((await opened()).id).toBe('short');
});

test('a file with a mistake opens in the editor, and keeps the draft and the cluster', async () => {
  drafts.source.edit(`${short}My own words.`);
  const { seed } = store().session.wanted;
  await openLessonFiles([new File([windows.replace('minutes:', 'minuts:')], 'bakery.md')]);
  expect([pageState.getState().dialog, store().activity.current.kind]).toEqual(['lessonEditor', 'sandbox']);
  expect(drafts.source.text).toBe(example.replace('minutes:', 'minuts:'));
  expect(drafts.source.state.getState().earlier.map(({ text }) => text)).toEqual([`${short}My own words.`]);
  expect(store().session.wanted.seed).toBe(seed);
});

test('a file over the limit is refused without being read', async () => {
  const file = new File([short.padEnd(MAX_FILE_BYTES + 1)], 'long.md');
  const read = vi.spyOn(file, 'arrayBuffer');
  await openLessonFiles([file]);
  expect(lastMessage()).toBe("The lesson wasn't opened, because it is larger than 256 KB, or its images than 512 KB.");
  expect(read).not.toHaveBeenCalled();
  await openLessonFiles([new File([short.padEnd(MAX_LESSON_BYTES)], 'long.md')]);
  expect((await opened()).id).toBe('short');
});

test('links that are cut, too large, missing or not on the web open nothing', async () => {
  const fetch = serve({ '/long.md': short.padEnd(MAX_LESSON_BYTES + 1), '/gone.md': '<!doctype html>' });
  const damaged = /incomplete, damaged or too large/;
  for (const [link, message] of [
    [lessonLink({ source: example, translation: '' }).slice(0, -40), damaged],
    [`#md=${packText(short.padEnd(3 * MAX_FILE_BYTES))}`, damaged],
    ['#md=', damaged],
    ['#open=long.md', /larger than 256 KB/],
    ['#open=gone.md', /link-file.missing/],
    ['#open=absent.md', /link-file.missing/],
    ['#open=ftp://other.invalid/lesson.md', /link-file.elsewhere/],
  ] as const) {
    store().notices.setState({ notices: [] });
    expect(await sessionOf(link)).toBeUndefined();
    expect(lastMessage() ?? notices()[0]?.key, link).toMatch(message);
  }
  expect(fetch).toHaveBeenCalledTimes(3);
  expect([pageState.getState().dialog, store().activity.current.kind]).toEqual([null, 'sandbox']);
});
