import { expect, test } from 'vitest';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { handInLink, handInOf, handInText, readHandIns } from '../logic/hand-in.ts';

const lesson = lessonFrom(webLesson(['A'], ['B']));
const work = { commands: [], nowUs: 1, visits: [], answers: {}, hints: {}, seconds: 1 };
const linkOf = (name: string): string => `https://example.test/${handInLink(handInOf(lesson, { ...work, name }))}`;
const wrapped = (text: string, lineBreak: string): string => text.match(/.{1,76}/g)!.join(lineBreak);
const read = (text: string): string[] => readHandIns(text).map((one) => (one.ok ? one.value.name : one.problem.reason));

test.each(['\n', '\r\n', ' \r\n', '\r\n> '])('a link that mail wrapped with %j is joined', (lineBreak) => {
  const [ada, bo] = ['Ada', 'Bo'].map((name) => wrapped(linkOf(name), lineBreak));
  expect(read(`${ada}${lineBreak}${bo}`)).toEqual(['Ada', 'Bo']);
  for (const word of ['A', 'Bo', 'Ada', 'Best', 'Thanks, Ada', '--'])
    expect(read(`Hello\n${ada}${lineBreak}${word}`)).toEqual(['Ada']);
});

test('a file that was pasted into a message is read, and one that was cut off is damaged', () => {
  const file = handInText(handInOf(lesson, { ...work, name: 'Ada' }));
  expect(read(`Here it is:\n\`\`\`json\n${file}\n\`\`\`\nThanks`)).toEqual(['Ada']);
  expect(read(`Here it is:\n${file.slice(0, -20)}`)).toEqual(['damaged']);
  expect(read('kind: Pod\nmetadata: {name: a}')).toEqual(['notHandIn']);
});

test('a wrapped link that lacks its last line is damaged', () => {
  expect(read(wrapped(linkOf('Ada'), '\n').replace(/\n.*$/, ''))).toEqual(['damaged']);
});

test("a saved email names its encoding as the cause, unless it's readable", () => {
  const header = 'Content-Transfer-Encoding: quoted-printable\r\n\r\n';
  expect(read(header + wrapped(linkOf('Ada').replace('=', '=3D'), '=\r\n'))).toEqual(['encodedMail']);
  expect(read(header + linkOf('Ada'))).toEqual(['Ada']);
});
