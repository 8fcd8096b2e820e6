import { act, render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { lazy, lazyAction, onFailedDownload } from './lazy.tsx';

const offline = new TypeError('Failed to fetch dynamically imported module');

test('a component shows its fallback until everything that it needs has loaded', async () => {
  let finish = (): void => {};
  const text = new Promise<void>((resolve) => (finish = resolve));
  const Panel = lazy(() => Promise.resolve(() => <p>Panel</p>), {
    needs: [{ load: () => text }],
    Fallback: () => <p>Loading</p>,
  });
  render(<Panel />);
  await act(() => new Promise((resolve) => setTimeout(resolve)));
  expect(screen.getByText('Loading')).toBeVisible();
  finish();
  expect(await screen.findByText('Panel')).toBeVisible();
});

test("a component's failed download goes to the error boundary", async () => {
  const Panel = lazy(() => Promise.reject(offline));
  render(
    <ErrorBoundary part="panel">
      <Panel />
    </ErrorBoundary>,
    { onCaughtError: () => {} },
  );
  expect(await screen.findByRole('alert')).toHaveTextContent(offline.message);
});

test("an action reports a failed download and tries again next time, but doesn't hide its own errors", async () => {
  const report = vi.fn();
  onFailedDownload(report);
  const download = vi.fn(() => Promise.resolve((text: string) => JSON.parse(text) as number));
  download.mockRejectedValueOnce(offline);
  const parse = lazyAction(download);
  expect(await parse('1')).toBeUndefined();
  expect(await parse('1')).toBe(1);
  await expect(parse('{')).rejects.toThrow(SyntaxError);
  expect(report).toHaveBeenCalledOnce();
});
