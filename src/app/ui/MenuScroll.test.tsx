import { fireEvent, render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { MenuScroll } from './MenuScroll.tsx';

test.each([
  [300, 0, []],
  [500, 0, ['down']],
  [500, 100, ['up', 'down']],
  [500, 200, ['up']],
])('%i px of items in 300 px, scrolled by %i px, have the bars %j', (scrollHeight, scrollTop, bars) => {
  const { container: menu } = render(<MenuScroll>items</MenuScroll>);
  for (const [name, value] of Object.entries({ clientHeight: 300, scrollHeight, scrollTop }))
    Object.defineProperty(menu, name, { value });
  fireEvent.scroll(menu);
  expect(['up', 'down'].filter((direction) => menu.querySelector(`.menu__more--${direction}`))).toEqual(bars);
});
