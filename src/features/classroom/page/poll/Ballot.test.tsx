import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Ballot } from './Ballot.tsx';
import { questionAddress } from './question-link.ts';
import { Vote } from '../Vote.tsx';
import { classroomTexts, pollTexts } from '../../text/index.ts';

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
  expect(sent).toEqual(['{"choice":1,"round":1}', '{"choice":1,"round":1}']);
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

/** A server that can't be reached until `connect` is called. */
function serveOffline(): { connect: () => void; received: unknown[] } {
  let isOnline = false;
  const received: unknown[] = [];
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation((_, request) => {
    if (!isOnline) return Promise.reject(new TypeError('Failed to fetch'));
    if (request?.method === 'PUT') received.push(JSON.parse(request.body as string));
    return Promise.resolve(Response.json({}));
  });
  onTestFinished(() => fetch.mockRestore());
  return { connect: () => void (isOnline = true), received };
}

test('an answer that is chosen while the connection is down is sent when it comes back', async () => {
  await pollTexts.load();
  const { connect, received } = serveOffline();
  const { hash } = new URL(questionAddress(location.href, { text: 'Who?', choices: ['etcd', 'kubelet'] }, 'p3'));
  render(<Ballot hash={hash} />);
  await userEvent.click(screen.getByRole('button', { name: /kubelet/ }));
  connect();
  await screen.findByText(/Your answer was counted/);
  expect(received).toEqual([{ choice: 1, round: 1 }]);
});

test("of a student's answers while the connection is down, the last one is sent", async () => {
  await classroomTexts.load();
  const { connect, received } = serveOffline();
  render(<Vote poll="p4" round={2} student="ada" choices={['etcd', 'kubelet']} counted={undefined} />);
  await userEvent.click(screen.getByRole('button', { name: /etcd/ }));
  await userEvent.click(screen.getByRole('button', { name: /kubelet/ }));
  expect(screen.getByRole('status')).toHaveTextContent('Sending your answer');
  connect();
  await screen.findByText(/Your answer was counted/);
  expect(received).toEqual([{ choice: 1, round: 2 }]);
  expect(screen.getByRole('button', { pressed: true })).toHaveTextContent('kubelet');
});
