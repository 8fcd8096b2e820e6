import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { configMaps } from '../../../../tests/harness/config-maps.ts';
import { Outcome } from './Outcome.tsx';
import { useManifest } from '../editor/useManifest.ts';

function Panel({ manifest }: { readonly manifest: string }) {
  const { run, busy, outcome, answeredProblems, warnings } = useManifest(manifest);
  return (
    <>
      <button onClick={() => void run({ type: 'apply', manifest })}>Apply</button>
      <Outcome busy={busy} outcome={outcome} problems={answeredProblems} warnings={warnings} />
    </>
  );
}

test('many errors become one summary, with a button that creates the namespace while the text is unchanged', async () => {
  const { store, until } = await openStore();
  store.clock({ type: 'speed', speed: 100 });
  const manifest = configMaps(3, 'shop') + configMaps(2, 'default');
  const { rerender } = render(<Panel manifest={manifest} />);
  const apply = async (name: string, lastKey: string): Promise<void> => {
    await userEvent.click(screen.getByRole('button', { name }));
    let seenUs = Infinity;
    await until(() => {
      const { nowUs } = store.playback.getState();
      if (store.world.object(lastKey)) seenUs = Math.min(seenUs, nowUs);
      // kubectl exits shortly after the last object is stored.
      return nowUs > seenUs + 1_000_000;
    });
  };
  await apply('Apply', 'configmaps/default/part-1');
  expect(screen.getByText('3 objects were refused: namespace not found. 2 other objects were applied.')).toBeVisible();
  expect(screen.getByText(/namespaces "shop" not found/)).not.toBeVisible();

  rerender(<Panel manifest={`${manifest}# edited`} />);
  expect(screen.queryByRole('button', { name: /apply again/ })).toBeNull();
  rerender(<Panel manifest={manifest} />);
  await apply('Create namespace “shop” and apply again', 'configmaps/shop/part-2');
  expect(screen.getByRole('status')).toHaveTextContent('configmap/part-2 created');
});

test('Undo removes the output of the command that it undid', async () => {
  const { store, until } = await openStore();
  store.clock({ type: 'speed', speed: 100 });
  const { container } = render(<Panel manifest={configMaps(1, 'default')} />);
  await userEvent.click(screen.getByRole('button', { name: 'Apply' }));
  await until(() => store.session.file.commands[0]?.exitCode === 0);
  expect(await screen.findByText(/created/)).toBeVisible();
  void store.branches.undo();
  await until(() => store.playback.getState().undone.length > 0);
  expect(container).not.toHaveTextContent('created');
});
