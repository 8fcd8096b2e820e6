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

async function print(options: HandoutOptions): Promise<HTMLElement> {
  await Promise.all([openStore(), handoutTexts.load()]);
  return render(<Handout slides={slides} pictures={['a', 'b', 'c', 'd']} {...options} />).container;
}

const picturesIn = (handout: HTMLElement) => [...handout.querySelectorAll('img')].map((img) => img.getAttribute('src'));

test("a student's handout has no notes, no answers and no picture that a question covers", async () => {
  const handout = await print({ notes: false, answers: false });
  expect(screen.getByRole('heading', { name: '1 Pods <b>' })).toBeInTheDocument();
  expect(handout).toHaveTextContent('A pod runs containers.');
  expect(handout).toHaveTextContent('The stage at 00:00:05.000');
  expect(handout).not.toHaveTextContent(/Docker|Leases|B\. A new pod/);
  expect(screen.queryByRole('img', { name: 'Correct' })).toBeNull();
  expect(picturesIn(handout)).toEqual(['a', 'c', 'd']);
});

test('notes and answers are printed when they are asked for', async () => {
  const handout = await print({ notes: true, answers: true });
  expect(handout).toHaveTextContent(/Docker.*Leases.*B\. A new pod/);
  expect(screen.getByRole('img', { name: 'Correct' }).closest('li')).toHaveTextContent('A controller');
  expect(picturesIn(handout)).toEqual(['a', 'b', 'c', 'd']);
});
