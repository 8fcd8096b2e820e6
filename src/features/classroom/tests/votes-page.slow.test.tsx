import { act, render, screen, within } from '@testing-library/react';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { openApp } from '../../../../tests/harness/app.tsx';
import { loadTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { turnoutText, pollOf, showSplitFirst } from '../../slides/page/votes.ts';
import { pollsOf } from '../logic/polls.ts';
import { FollowedSlide } from '../page/FollowedSlide.tsx';
import { PresentedPolls } from '../page/poll/presented-polls.ts';
import { askServer } from '../page/server-request.ts';
import { classroomTexts } from '../text/index.ts';
import { notedQuestion } from '../../slides/page/presenter/question.ts';

const choices = ['etcd', 'kubelet', 'kubectl'];
const whyNot = ['It only stores.', '', 'It only asks.'];
const slides = [{ atUs: 0, name: 'Who starts it?', choices, right: 1, why: 'It runs pods.', whyNot }];

/** Answers every request with the poll, which a PUT changes. */
function serve(poll: object) {
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation((_, request) => {
    Object.assign(poll, JSON.parse((request?.body as string | undefined) ?? '{}'));
    return Promise.resolve(Response.json(poll));
  });
  onTestFinished(() => fetch.mockRestore());
  return fetch;
}

beforeEach(async () => void (await Promise.all([loadTexts(), classroomTexts.load()])));

test('an answer that arrives just before the reveal is counted, and then the polling stops', async () => {
  const poll = { counts: [1, 0, 0] };
  const fetch = serve(poll);
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const presented = new PresentedPolls({ request: askServer, idOf: () => 'q' });
  const asking = pollsOf({ slides, at: 0, open: false });
  await presented.show(asking);
  poll.counts = [0, 1, 0];
  await presented.show(pollsOf({ slides, at: 0, open: true }));
  await vi.advanceTimersByTimeAsync(5_000);
  expect([pollOf(asking.asked!)?.counts, fetch.mock.calls.length]).toEqual([[0, 1, 0], 2]);
});

test('Next shows the split once, without the answer, and only if someone has voted', async () => {
  const app = await openApp();
  act(() => store().deck.put(slides));
  await app.finish(store().deck.show(0));
  const poll = { counts: [0, 0, 0] };
  serve(poll);
  const presented = new PresentedPolls({ request: askServer, idOf: () => 'q', size: () => 30 });
  const show = (at: number) => app.finish(presented.show(pollsOf({ slides, at, open: false })));
  await show(0);
  expect(showSplitFirst(store())).toBe(false);
  poll.counts = [10, 8, 0];
  await show(0);
  const slide = within(await screen.findByRole('region', { name: 'Slide 1 of 1' }));
  expect(slide.getByRole('status')).toHaveTextContent('18 of 30 answered');
  expect(notedQuestion(store())).toMatchObject({
    vote: { turnout: '18 of 30 answered', action: 'Show the votes' },
    choices: [{ votes: '10' }, { votes: '8', isCorrect: true }, { votes: '0' }],
  });
  expect(slide.queryAllByTitle(/answer/)).toEqual([]);
  act(() => expect([showSplitFirst(store()), showSplitFirst(store())]).toEqual([true, false]));
  expect(slide.getAllByTitle(/answer/).map(({ textContent }) => textContent)).toEqual(['10', '8', '0']);
  expect(slide.queryByRole('img', { name: 'Correct' })).toBeNull();
  await app.user.click(slide.getByRole('button', { name: 'Vote again' }));
  await show(-1);
  expect(poll).toMatchObject({ round: 2, closed: false });
  expect(slide.queryAllByTitle(/answer/)).toEqual([]);
});

test.each([{ firstChoice: 0, choice: 2 }, { firstChoice: 2 }])(
  "a student's latest choice is explained: %j",
  async (own) => {
    await openApp();
    serve({ round: 2, closed: true, firstCounts: [1, 0, 1], counts: [0, 1, 1], ...own });
    const { options } = store();
    onTestFinished(() => void Object.assign(options, { feed: undefined }));
    const facts = { class: { role: 'student', student: { id: 'ada' } }, deck: { slides, at: 0, open: true, count: 1 } };
    Object.assign(options, { feed: createStore()(() => facts) });
    const { container, unmount } = render(<FollowedSlide />);
    await screen.findByText('It only asks.');
    expect(container).toHaveTextContent(/Your answer: C.*Correct answer: B.*It runs pods.*First vote/);
    expect(container).not.toHaveTextContent('It only stores.');
    unmount();
  },
);

test("a question says so if the server doesn't answer", async () => {
  await openApp();
  const request = () => Promise.resolve({ ok: false, status: 0, body: {} });
  const presented = new PresentedPolls({ request, idOf: () => 'q', size: () => 30 });
  const asking = pollsOf({ slides, at: 0, open: false });
  await presented.show(asking);
  await presented.show({ asked: undefined, revealed: [] });
  expect(turnoutText(pollOf(asking.asked!)!, 'en')).toBe('Server not reachable');
});
