import { expect, test } from 'vitest';
import { firstSentences, sentencesIn } from './model.ts';

test.each([
  ['It took 0.5 seconds. 3 pods run nginx:1.28.', ['It took 0.5 seconds.', '3 pods run nginx:1.28.']],
  ['Run `kubectl apply -f . -R` again. Then wait.', ['Run `kubectl apply -f . -R` again.', 'Then wait.']],
  ['**It failed.** Try this:', ['**It failed.**', 'Try this:']],
  ['실패했습니다. 다시 시도하세요.', ['실패했습니다.', '다시 시도하세요.']],
])('%s has two sentences', (text, sentences) => {
  expect(sentencesIn(text)).toEqual(sentences);
});

test('a status gets the first two sentences of the texts that are there', () => {
  expect(firstSentences(false, '', 'One.', undefined, 'Two. Three.')).toEqual(['One.', 'Two.']);
});
