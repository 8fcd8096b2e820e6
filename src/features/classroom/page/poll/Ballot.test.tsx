import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Ballot } from './Ballot.tsx';
import { questionAddress } from './question-link.ts';
import { pollTexts } from '../../text/index.ts';

test('a rate-limited answer is sent again until it is counted', async () => {
  await pollTexts.load();
  const fetch = vi.spyOn(globalThis, 'fetch');
  onTestFinished(() => fetch.mockRestore());
  const sent: unknown[] = [];
  fetch.mockImplementation((_, request) => {
    const isFirstAnswer = request?.method === 'PUT' && sent.push(request.body) === 1;
    return Promise.resolve(new Response('{}', { status: isFirstAnswer ? 429 : 200 }));
  });
  const { hash } = new URL(questionAddress(location.href, { text: 'Who?', choices: ['etcd', 'kubelet'] }, 'p1'));
  render(<Ballot hash={hash} />);

  await userEvent.click(await screen.findByRole('button', { name: /kubelet/ }));
  expect(screen.getByRole('status')).toHaveTextContent('Sending your answer');
  await screen.findByText(/Your answer was counted/);
  expect(sent).toEqual(['{"choice":1}', '{"choice":1}']);
});

test("a ballot explains the voter's choice, also after a reload", async () => {
  await pollTexts.load();
  let poll = {};
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation(() => Promise.resolve(Response.json(poll)));
  onTestFinished(() => fetch.mockRestore());
  const { hash } = new URL(questionAddress(location.href, { text: 'Who?', choices: ['etcd', 'kubelet'] }, 'p2'));
  const { unmount } = render(<Ballot hash={hash} />);
  await userEvent.click(screen.getByRole('button', { name: /etcd/ }));
  await screen.findByText(/was counted/);
  unmount();
  poll = { closed: true, solution: { right: 1, explanations: ['It only stores.', 'It runs pods.'] } };
  render(<Ballot hash={hash} />);
  await screen.findByText('It runs pods.');
  expect(screen.getByRole('status')).toHaveTextContent(/Your answer.*only stores.*Correct answer/);
});
