import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../../tests/harness/component.ts';
import type { OwnBookmark } from '../../../../protocol/index.ts';
import { Handout, type HandoutOptions } from './Handout.tsx';
import { handoutTexts } from '../../text/index.ts';

const slides: OwnBookmark[] = [
  { atUs: 0, name: 'Pods <b>', text: 'A pod runs **containers**.', notes: 'Ask who has used Docker.' },
  {
    atUs: 0,
    name: 'Who notices?',
    choices: ['etcd', 'A controller'],
    right: 1,
    why: 'It watches Leases.',
    covered: true,
  },
  { atUs: 0, name: 'What happens?', choices: ['Nothing', 'A new pod'], right: 1, predict: 'pod' },
  { atUs: 5_000_000, name: 'The result', reveal: 'pod' },
];

const pictures = ['a', 'b', 'c', 'd'].map((url) => ({ url, steps: [`1. Step of ${url}`] }));

async function print(options: HandoutOptions, chosen = [0, 1, 2, 3]): Promise<HTMLElement> {
  await Promise.all([openStore(), handoutTexts.load()]);
  return render(<Handout slides={slides} chosen={chosen} pictures={pictures} {...options} />).container;
}

const picturesIn = (handout: HTMLElement) => [...handout.querySelectorAll('img')].map((img) => img.getAttribute('src'));

test("a student's handout has no notes, no answers and no picture that a question covers", async () => {
  const handout = await print({ notes: false, answers: false });
  expect(screen.getByRole('heading', { name: 'Pods <b>' })).toBeInTheDocument();
  expect(handout).toHaveTextContent('A pod runs containers.');
  expect(handout).not.toHaveTextContent(/Docker|Leases|Step of b/);
  expect(screen.queryByRole('img', { name: 'Correct' })).toBeNull();
  expect(picturesIn(handout)).toEqual(['a', 'c', 'd']);
});

test('notes and answers are printed when they are asked for', async () => {
  const handout = await print({ notes: true, answers: true });
  expect(handout).toHaveTextContent(/Docker.*Leases.*B\. A new pod/);
  expect(screen.getByRole('img', { name: 'Correct' }).closest('li')).toHaveTextContent('A controller');
  expect(picturesIn(handout)).toEqual(['a', 'b', 'c', 'd']);
});

test("a slide that is printed alone has the answer that it builds on, its numbers' list and the deck's title", async () => {
  const handout = await print({ notes: false, answers: false }, [3]);
  expect(handout).toHaveTextContent(/^Pods <b>The resultWhat happens\?.*B\. A new pod1\. Step of d$/);
  expect(picturesIn(handout)).toEqual(['d']);
});
