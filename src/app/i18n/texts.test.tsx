import { act, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { changeLanguage, loadTexts, messagesOf, translate, useTexts } from './index.ts';

function Title() {
  return <h1>{useTexts('glossary').t('title')}</h1>;
}

test('amounts get thousands separators, and other numbers do not', async () => {
  await loadTexts('ko');
  expect(translate('panels', 'en')('lineage.pods', { count: 150_000 })).toMatch(/^150,000 pods/);
  expect(translate('panels', 'ko')('lineage.pods', { count: 150_000 })).toMatch(/^파드 150,000개/);
  expect(translate('shell', 'ko')('seed', { seed: 12_345 })).toBe('시드 12345');
});

test('a lazy namespace follows the language, in components and outside them', async () => {
  render(<Title />);
  expect(screen.getByRole('heading')).toHaveTextContent('Glossary');
  await act(() => changeLanguage('ko'));
  expect(screen.getByRole('heading')).toHaveTextContent('용어집');
  expect(translate('faults')('freeze.done', { what: 'kubelet' })).toBe('kubelet을 동결했습니다.');
  expect(messagesOf('glossary', 'en')?.title).toBe('Glossary');
});
