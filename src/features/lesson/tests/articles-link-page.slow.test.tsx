import { screen, waitFor } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, region } from '../../../../tests/harness/app/find.ts';

test.each([
  ['a site', 200, 'text/css', 'lessons/'],
  ['the package', 404, 'text/plain', undefined],
  ['a host that answers every path with the app', 200, 'text/html', undefined],
])('Learn links to the articles only where they are: %s', async (_host, status, type, href) => {
  const fetch = vi.fn(() => Promise.resolve(new Response(null, { status, headers: { 'content-type': type } })));
  vi.stubGlobal('fetch', fetch);
  onTestFinished(() => void vi.unstubAllGlobals());
  await openApp({ first: true, hash: '' });
  await click('tab', 'Learn');
  await region('Course');
  await waitFor(() => expect(fetch).toHaveResolved());
  const link = () => screen.queryByRole('link', { name: 'Read the lessons as articles' });
  await waitFor(() => expect(link()?.getAttribute('href')).toBe(href));
});
