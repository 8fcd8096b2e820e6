import { expect, test } from 'vitest';
import { CURRENT_REVISION, freshSession, parseScenario, parseSessionFile } from '../index.ts';

const { revision: _, ...unrecorded } = freshSession();
const madeBy = (version: string) => ({ engine: { name: 'kubeglass', version } });

test.each([
  ['the first release', { naming: undefined }, 1],
  ['the first release, saved again by a later one', { naming: 'drawn', ...madeBy('0.3.0') }, 1],
  ['the second release', madeBy('0.1.0'), 2],
  ['0.3.0', madeBy('0.3.0'), 3],
  ['a link to a slide, which has no version', {}, 3],
  ['a release that records it', { ...madeBy('0.3.0'), revision: 2 }, 2],
  ['a later release', { revision: 99 }, 99],
])('a session of %s has its revision', (_name, fields, revision) => {
  expect(parseSessionFile({ ...unrecorded, ...fields })).toEqual({
    ok: true,
    value: expect.objectContaining({ revision }) as unknown,
  });
});

test("a slide's cluster has a revision too", () => {
  const { version: _version, ...cluster } = unrecorded;
  const bookmarks = [{ atUs: 0, name: '', cluster: { ...cluster, naming: 'drawn' } }];
  expect(parseSessionFile({ ...unrecorded, bookmarks })).toMatchObject({
    value: { bookmarks: [{ cluster: { revision: 1 } }] },
  });
});

test('a scenario gets the current rules unless it names a revision', () => {
  expect(parseScenario({ naming: 'drawn' })).toMatchObject({ value: { revision: CURRENT_REVISION } });
  expect(parseScenario({ revision: 2 })).toMatchObject({ value: { revision: 2 } });
  expect(parseScenario({ revision: 0 })).toMatchObject({ refusal: { field: 'revision' } });
});
