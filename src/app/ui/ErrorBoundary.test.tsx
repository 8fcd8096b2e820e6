import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { ErrorBoundary } from './ErrorBoundary.tsx';

const quietly = { onCaughtError: () => {} };

function Part({ isBroken }: { readonly isBroken: () => boolean }) {
  if (isBroken()) throw new Error('no <b>pods</b>');
  return <p>Three pods</p>;
}

test('an error replaces only its own part, and "Try again" brings the part back', async () => {
  let isBroken = true;
  render(
    <>
      <p>Terminal</p>
      <ErrorBoundary part="stage" onRetry={() => (isBroken = false)}>
        <Part isBroken={() => isBroken} />
      </ErrorBoundary>
    </>,
    quietly,
  );
  expect(screen.getByRole('alert')).toHaveTextContent(/The stage couldn't be drawn.*no <b>pods<\/b>/);
  expect(screen.getByText('Terminal')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  expect(screen.getByText('Three pods')).toBeVisible();
  expect(screen.queryByRole('alert')).toBeNull();
});

test('the error goes away when the part shows something else', () => {
  const panel = (name: string) => (
    <ErrorBoundary part="panel" resetKey={name}>
      <Part isBroken={() => name === 'broken'} />
    </ErrorBoundary>
  );
  const { rerender } = render(panel('broken'), quietly);
  expect(screen.getByRole('alert')).toBeVisible();
  rerender(panel('events'));
  expect(screen.getByText('Three pods')).toBeVisible();
});

test('one "Try again" brings back every part that failed', async () => {
  let isBroken = true;
  const parts = (['guide', 'stage'] as const).map((part) => (
    <ErrorBoundary key={part} part={part}>
      <Part isBroken={() => isBroken} />
    </ErrorBoundary>
  ));
  render(parts, quietly);
  isBroken = false;
  await userEvent.click(screen.getAllByRole('button', { name: 'Try again' })[0]!);
  expect(screen.getAllByText('Three pods')).toHaveLength(2);
});
