import { expect, test } from 'vitest';
import { lessonFrom, webLesson } from '../../../../../tests/harness/lessons.ts';
import { readLesson } from '../read.ts';
import { missingImages, withImages } from './image-files.ts';
import { joinImages, MAX_IMAGE_BYTES, splitImages } from './images.ts';

const gif = (size: number): Uint8Array => Buffer.from('GIF89a'.padEnd(size));
const source = webLesson(['Look\n\nBefore. ![A map](./그림/a%20b.gif)\n\n- ![Next](c.gif)']);
const names = ['그림/a b.gif', 'c.gif'];

test.each(['', 'a', 'a\n', 'a\n\n\n'])('the text %j is the same after adding images and taking them out', (text) => {
  const images = { 'a.gif': 'data:image/gif;base64,R0lG', 'b.gif': 'data:image/gif;base64,R0lGOA==' };
  expect(splitImages(joinImages(text, images))).toEqual({ text, images });
});

test('a lesson and its translation carry images, which leave the revision alone', () => {
  expect(missingImages(source)).toEqual(names);
  const whole = withImages(
    source,
    names.map((name) => [name, gif(200_000)]),
  ).source;
  const korean = '---\nkubeglass: 1\nid: web\ntranslation: ko\ntitle: 웹\n---\n## 보기\n![지도](c.gif)\n';
  const { text, translation, revision } = lessonFrom(whole.replaceAll('\n', '\r\n'), korean);
  expect(text.steps[0]!.blocks).toMatchObject([
    { kind: 'paragraph' },
    { kind: 'image', name: names[0], alt: 'A map' },
    { kind: 'image', name: 'c.gif' },
  ]);
  expect([Object.keys(text.images), Object.keys(translation!.images)]).toEqual([names, names]);
  expect(revision).toBe(lessonFrom(source).revision);
});

test('only images that fit the limit are added or read', () => {
  const page = Buffer.from('<!doctype html><svg></svg>');
  const added = withImages(source, [
    ['a.gif', gif(MAX_IMAGE_BYTES - 100)],
    ['b.gif', gif(101)],
    ['c.svg', page],
    ['d.gif', gif(100)],
  ]);
  expect([...added.refused]).toEqual([
    ['b.gif', 'imageTooLarge'],
    ['c.svg', 'notImage'],
  ]);
  expect(readLesson(added.source).ok).toBe(true);
  expect(readLesson(`${added.source}[e.gif]: data:image/gif;base64,R0lG\n`)).toMatchObject({
    problems: [{ reason: 'tooLarge' }],
  });
});

test('only relative paths are looked for, and only image data is carried', () => {
  const others = ['https://a.example/b.png', '//a.example/b.png', '/b.png', 'file:b.png', '%5C%5Ca/b.png', 'b.txt'];
  expect(missingImages(others.map((address) => `![a](${address})`).join('\n'))).toEqual([]);
  expect(
    splitImages('[a.png]: data:image/gif;base64,R0lG" onerror="x\n[b.png]: data:text/html;base64,AA').images,
  ).toEqual({});
});
