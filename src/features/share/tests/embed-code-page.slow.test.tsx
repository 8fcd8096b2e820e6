import { screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { embedSnippet } from '../page/embed-snippet.ts';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, find, press } from '../../../../tests/harness/app/find.ts';
import { builtInLesson } from '../../../../tests/harness/lessons.ts';
import { stubHost } from './stub-host.ts';

test('the embed code in the Share dialog follows the chosen lesson, size, language, theme and form', async () => {
  const app = await openApp();
  stubHost();
  await press('Share');
  await app.user.click(await screen.findByText('Embed in a web page'));
  const pick = async (list: string, option: string | RegExp): Promise<void> => {
    await click('combobox', list);
    await click('option', option);
  };
  const html = (await find('textbox', 'HTML for your page')) as HTMLTextAreaElement;
  await waitFor(() => expect(html.value).toContain('#z='));
  await pick('Opens', 'Lesson: ReplicaSets and self-healing');
  await pick('Size', /640 × 420/);
  await pick('Language', '한국어');
  await pick('Theme', /dark/i);
  await click('checkbox', 'Timeline');
  // tests/browser/embed.slow.test.ts puts this code in a page.
  expect(html.value).toBe(
    embedSnippet(location.href, { lesson: 'pod-dies' }, '레플리카셋과 자가 치유', {
      form: 'iframe',
      size: 'small',
      language: 'ko',
      theme: 'dark',
      parts: ['time', 'timeline'],
    }),
  );
  await pick('Step', /only step 2:/);
  expect(html.value).toContain(`#step=${builtInLesson('pod-dies').steps[1]!.id}&amp;lesson=pod-dies`);
  await pick('Embed as', /custom element with events/);
  await pick('Opens', 'Story: How a pod is created');
  expect(html.value).toBe(
    `<script src="${location.origin}/stage.js"></script>\n<kubeglass-stage story="birth" show="time timeline" lang="ko" theme="dark" width="640" height="420" title="How a pod is created"></kubeglass-stage>`,
  );
});
