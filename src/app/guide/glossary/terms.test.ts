import { expect, test } from 'vitest';
import { loadTexts } from '../../i18n/index.ts';
import { glossed, termsIn } from './terms.ts';

await Promise.all([loadTexts('en'), loadTexts('ko')]);

const found = (text: string, language: 'en' | 'ko' = 'en'): readonly string[] =>
  glossed(text, language).flatMap((piece) => (piece.term ? [piece.term.english] : []));

test('66 terms, each with a word of its own in both languages', () => {
  for (const language of ['en', 'ko'] as const)
    expect(new Set(termsIn(language).map(({ word }) => word)).size).toBe(66);
});

test('words of a sentence are found where they come first, also as the first word and as many', () => {
  expect(found('Pods run on a node, and a pod is no Deployment.')).toEqual(['pod', 'node', 'Deployment']);
  expect(found('The controller manager counts.')).toEqual(['controller manager']);
  expect(glossed('Three pods.', 'en').map((piece) => piece.text)).toEqual(['Three ', 'pods', '.']);
});

test('names, lines to type and everyday words are no terms', () => {
  expect(found('Pull node-2, then ask "kubectl get pod" at the service desk.')).toEqual([]);
  expect(found('A job well done is no secret.')).toEqual([]);
});

test('Korean words are found with what is attached to them, but not within others', () => {
  expect(found('파드는 노드에서 실행되고, 퍼시스턴트볼륨은 남습니다.', 'ko')).toEqual([
    'pod',
    'node',
    'PersistentVolume',
  ]);
  expect(found('node-2를 잡아 끌어 보세요.', 'ko')).toEqual([]);
});
