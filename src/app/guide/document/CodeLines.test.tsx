import { render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { CodeLines } from './CodeLines.tsx';

test('code keeps its text, wraps between words, and hangs below its own indentation', () => {
  const text = '  - path: /a/b\n\nget --output=wide \\';
  const { container } = render(<CodeLines text={text} />);
  const lines = [...container.querySelectorAll<HTMLElement>('.guide__line')];
  expect(container.textContent).toBe(text);
  expect(lines.map(({ style }) => style.getPropertyValue('--hang'))).toEqual(['6ch', '2ch', '2ch']);
  expect(lines.flatMap(({ children }) => [...children].map((word) => word.textContent))).toEqual([
    '  - path:',
    '/a/b',
    'get',
    '--output=wide \\',
  ]);
});
