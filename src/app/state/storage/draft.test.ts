import { expect, test, vi } from 'vitest';
import { FakeBrowser } from '../../../../tests/harness/fake-browser.ts';
import { Draft } from './draft.ts';
import type { Notice } from '../notices/notices.ts';

function setUp() {
  const browser = new FakeBrowser();
  const told: Omit<Notice, 'id'>[] = [];
  return { browser, told, open: () => new Draft('kubeglass.manifest', 'initial', (notice) => void told.push(notice)) };
}

const textsOf = (draft: Draft): string[] => [draft.text, ...draft.state.getState().earlier.map(({ text }) => text)];

test.each(['example', 'file'] as const)('text that is replaced by a new %s comes back after a reload', (source) => {
  const { open } = setUp();
  const before = open();
  before.edit('mine');
  before.replace('other', source);
  const after = open();
  expect(textsOf(after)).toEqual(['other', 'mine']);
  after.restore('mine');
  expect(textsOf(open())).toEqual(source === 'file' ? ['mine', 'other'] : ['mine']);
});

test('browsing examples keeps nothing and says nothing, but an edited example is kept', () => {
  const { browser, told, open } = setUp();
  open().replace('first', 'example');
  const draft = open();
  draft.replace('second', 'example');
  expect([textsOf(draft), told, browser.persist.mock.calls]).toEqual([['second'], [], []]);
  draft.edit('second, edited');
  draft.replace('third', 'example');
  told[0]!.action!.run();
  expect(textsOf(draft)).toEqual(['second, edited']);
});

test('typing in one tab keeps what was typed in another', () => {
  const { open } = setUp();
  const [one, two] = [open(), open()];
  one.edit('one');
  two.edit('t');
  two.edit('two');
  expect(textsOf(open())).toEqual(['two', 'one']);
});

test('when storage is full, a replaced text stays in the list and is offered as a download', () => {
  const { browser, told, open } = setUp();
  const draft = open();
  draft.edit('mine');
  vi.spyOn(Object.getPrototypeOf(browser.localStorage) as Storage, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  draft.replace('example', 'example');
  expect(textsOf(draft)).toEqual(['example', 'mine']);
  expect((told[0]!.download!.content as () => string)()).toBe('mine');
});
