import { expect, test } from 'vitest';
import { parseViewerMessage, type Question } from './viewer-file.ts';

const questions: { readonly [About in Question['about']]: Extract<Question, { readonly about: About }> } = {
  chain: { about: 'chain', span: 7 },
  story: { about: 'story', span: 7 },
  said: { about: 'said', object: 'pods/default/web' },
  done: { about: 'done', fromUs: 1, toUs: 2, whole: ['pods/default/web'] },
  trace: { about: 'trace', fromUs: 1, toUs: 2 },
  details: { about: 'details', actor: 'node-1/kubelet', topic: '' },
  session: { about: 'session' },
  secrets: { about: 'secrets' },
  arrival: { about: 'arrival' },
  completions: { about: 'completions', terminal: 'main', line: 'ls', cursor: 2 },
  files: { about: 'files' },
  schema: { about: 'schema', apiVersion: 'v1', kind: 'Pod', path: ['spec'] },
  kinds: { about: 'kinds' },
  problems: { about: 'problems', manifest: 'kind: Pod' },
  live: { about: 'live', manifest: 'kind: Pod' },
  notes: { about: 'notes', object: 'pods/default/web' },
  hash: { about: 'hash' },
};

test('every kind of question has an example', () => {
  const parsed = parseViewerMessage({ type: 'ask', id: 1, question: { about: 'unknown' } });
  const accepted = parsed.ok ? [] : parsed.refusal.limit!.split(', ');
  expect(
    Object.values(questions)
      .map(({ about }) => about)
      .toSorted(),
  ).toEqual(accepted.toSorted());
});

test.each(Object.values(questions))('whoever looks at a served cluster may ask about $about', (question) => {
  const message = { type: 'ask', id: 1, question };
  expect(parseViewerMessage(message)).toEqual({ ok: true, value: message });
});

test.each([
  [{ about: 'said' }, 'message.question.object'],
  [{ about: 'done', fromUs: 1 }, 'message.question.toUs'],
  [{ about: 'done', fromUs: 1, toUs: 2, whole: [3] }, 'message.question.whole[0]'],
  [{ about: 'toString' }, 'message.question.about'],
])('a question that is not whole is refused by its field: %j', (question, field) => {
  expect(parseViewerMessage({ type: 'ask', id: 1, question })).toMatchObject({ refusal: { field } });
});
