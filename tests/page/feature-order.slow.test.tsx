// Features place their own entries, so no one file shows the order that the user sees.
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { offers } from '../harness/app/offers.ts';

const textsOf = (elements: readonly HTMLElement[]): string[] => elements.map(({ textContent }) => textContent);

test("the features' entries have their places in the menus, the palette and the Learn panel", async () => {
  const app = await openApp({ hash: '#start=shop' });
  expect(await offers()).toEqual(['Power off node-2', 'Start the course', 'Try your own YAML']);

  await app.user.click(await screen.findByRole('button', { name: 'More' }));
  expect(textsOf(await screen.findAllByRole('menuitem')).slice(0, 6)).toEqual([
    'Manual',
    'Presenter notes',
    'Sessions …',
    'The stage as textT',
    'Take the tour',
    'Show the legend',
  ]);
  await app.user.keyboard('{Escape}');

  await app.user.click(screen.getByRole('tab', { name: 'Learn' }));
  const learn = screen.getByRole('tabpanel', { name: 'Learn' });
  expect(textsOf(await within(learn).findAllByRole('button')).slice(0, 5)).toEqual([
    'First hour',
    'Topics',
    'Challenges',
    'Storm',
    'Stories',
  ]);
  expect([...learn.querySelectorAll('[id^="learn-"]')].map(({ id }) => id)).toEqual([
    'learn-hour',
    'learn-lessons',
    'learn-challenges',
    'learn-exams',
    'learn-storm',
    'learn-stories',
  ]);

  await app.user.click(screen.getByRole('button', { name: 'Command palette' }));
  const options = await screen.findAllByRole('option');
  expect(options.map(({ dataset }) => dataset['value']!.replace('actions action ', '')).join(' ')).toContain(
    'stage present text ways notes slides tour cluster restart sessions import drill files share language theme-light ' +
      'theme-dark theme-system keys manual curriculum open-lesson write-lesson homework-handOut homework-grade lecture',
  );
});
