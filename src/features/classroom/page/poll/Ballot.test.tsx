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
  fetch.mockResolvedValueOnce(new Response('{}', { status: 429 })).mockResolvedValueOnce(new Response('{}'));
  const { hash } = new URL(questionAddress(location.href, { text: 'Who?', choices: ['etcd', 'kubelet'] }, 'p1'));
  render(<Ballot hash={hash} />);

  await userEvent.click(await screen.findByRole('button', { name: /kubelet/ }));
  expect(screen.getByRole('status')).toHaveTextContent('Sending your answer');
  await screen.findByText(/Your answer was counted/);
  expect(fetch.mock.calls.map(([, request]) => request?.body)).toEqual(['{"choice":1}', '{"choice":1}']);
});
