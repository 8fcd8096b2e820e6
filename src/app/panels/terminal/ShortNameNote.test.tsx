import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { loadTexts } from '../../i18n/index.ts';
import { ShortNameNote } from './ShortNameNote.tsx';

test('a pod name that was typed as the picture has it gets the full name', async () => {
  const { store, until } = await openStore();
  await loadTexts();
  store.clock({ type: 'speed', speed: 100 });
  const name = () =>
    store.world.byResource
      .keys('pods')
      .find((key) => key.includes('/blog-'))
      ?.split('/')[2];
  const records = () => store.transcript.getState().records;
  store.type('kubectl create deployment blog --image=nginx\n');
  await until(() => name() !== undefined);
  store.type(`kubectl logs blog-${name()!.slice(-5)}\n`);
  await until(() => records().some(({ kind }) => kind === 'stderr'));
  render(<ShortNameNote records={records()} />);
  expect(screen.getByRole('note')).toHaveTextContent(name()!);
});
