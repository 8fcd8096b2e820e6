import { render, within } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { openApp } from '../../../../tests/harness/app.tsx';
import { loadTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { classroomTexts } from '../text/index.ts';
import { FollowedSlide } from '../page/FollowedSlide.tsx';

test("a student can run a slide's command only if the slide is about the shared cluster", async () => {
  await openApp();
  await Promise.all([loadTexts(), classroomTexts.load()]);
  const { options, deck } = store();
  onTestFinished(() => void Object.assign(options, { feed: undefined }));
  const slides = [{ atUs: 0, name: 'Pods', text: '```sh run\nkubectl get pods\n```' }];
  const buttons = [undefined, deck.cluster(), 'withheld'].map((cluster) => {
    const facts = { class: { role: 'student', student: { id: 'ada' } }, deck: { slides, at: 0, count: 1, cluster } };
    Object.assign(options, { feed: createStore()(() => facts) });
    const { container, unmount } = render(<FollowedSlide />);
    expect(container).toHaveTextContent('kubectl get pods');
    const { length } = within(container).queryAllByRole('button', { name: /^Run/ });
    unmount();
    return length;
  });
  expect(buttons).toEqual([1, 0, 0]);
});

test("a student reads a slide and its choices in their page's language", async () => {
  await openApp();
  await Promise.all([loadTexts(), classroomTexts.load()]);
  const { options } = store();
  onTestFinished(() => void Object.assign(options, { feed: undefined }));
  const translation = { language: 'en', name: 'Who starts it?', choices: ['The kubelet', 'Nobody'] };
  const slides = [{ atUs: 0, name: '누가 시작할까요?', choices: ['하나', '둘'], translation }];
  const facts = { class: { role: 'student', student: { id: 'ada' } }, deck: { slides, at: 0, count: 1, open: false } };
  Object.assign(options, { feed: createStore()(() => facts) });
  expect(render(<FollowedSlide />).container).toHaveTextContent(/Who starts it\?.*The kubelet.*Nobody/);
});
