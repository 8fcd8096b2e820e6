import { act, screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { click, find, press, region } from '../../../../tests/harness/app/find.ts';
import { restoreFile } from '../../../app/shell/sessions/backup-actions.ts';
import { createBackup } from '../../../app/shell/sessions/backup-file.ts';
import { pageState, store } from '../../../app/state/index.ts';
import { loadLesson } from '../../lesson/page/index.ts';
import { changeSlide, moveSlide } from '../../slides/page/edit.ts';
import { SEEDS } from '../../slides/logic/built-in.ts';
import { MINUTES, place, START } from '../page/place.ts';

beforeEach(() => place.setState({ ...START, decks: {} }));

const currentPart = async () => within(await find('list', 'Running order')).getByRole('listitem', { current: 'step' });

test.each(['lecture', 'recap'] as const)('the running order has the seed and the length of the %s', async (part) => {
  const { session, minutes } = (await loadLesson(part))!;
  expect([session.seed, minutes]).toEqual([SEEDS[part], MINUTES[part]]);
});

test('the lecture goes on at its slide and with its edits, after the activity has replaced its cluster', async () => {
  await openApp();
  await click('tab', 'Teach');
  expect(await currentPart()).toHaveTextContent('Join');
  await press('Show the QR code');
  await region('QR code for the link');
  void store().deck.show(2);
  await region(/^Slide 3 of/);
  act(() => changeSlide(store(), 2, { name: 'My own title' }));
  await press(/^Stop presenting/);
  expect(await currentPart()).toHaveTextContent(/Lecture.*Slide 3 of/);
  expect(JSON.parse(localStorage.getItem('kubeglass.running-order')!)).toMatchObject({
    part: 'lecture',
    done: ['join'],
    slides: { lecture: { at: 2 } },
  });

  act(() => moveSlide(store(), 2, -1));
  expect(await currentPart()).toHaveTextContent('Slide 2 of');
  act(() => moveSlide(store(), 1, 1));

  await press(/Activity/);
  await press('Show the QR code');
  expect(await screen.findByRole('dialog')).toHaveTextContent('#recall=scale-up');
  await press('Play a round here');
  await waitFor(() => expect(store().activity.current.kind).toBe('recall'));
  await click('tab', 'Teach');
  await press(/Lecture/);
  await press('Continue at slide 3');
  await waitFor(() => expect(pageState.getState().presenting).toBe(true));
  await find('heading', 'My own title');
});

test('starting over asks first, and returns to joining', async () => {
  await openApp();
  place.setState({ part: 'recap', done: ['join'], slides: { lecture: { at: 15, count: 40 } } });
  await click('tab', 'Teach');
  await press('Start over');
  expect(place.getState().part).toBe('recap');
  await press('Start over', await screen.findByRole('dialog'));
  expect(await currentPart()).toHaveTextContent('Join');
  expect(await find('list', 'Running order')).not.toHaveTextContent('Slide 16');
});

test("a backup takes the teacher's place to a browser that has none", async () => {
  const app = await openApp();
  place.setState({ part: 'lecture', done: ['join'], slides: { lecture: { at: 15, count: 40 } } });
  const backup = JSON.stringify(await app.finish(createBackup(store().session.saved)));
  const restore = () => app.finish(restoreFile('backup.json', backup));
  const stored = (): unknown => JSON.parse(localStorage.getItem('kubeglass.running-order')!);
  localStorage.clear();
  const { needsReload } = await restore();
  expect(stored()).toMatchObject({ part: 'lecture', done: ['join'], slides: { lecture: { at: 15 } } });
  expect(needsReload).toBe(true);

  place.setState({ part: 'recap' });
  await restore();
  expect(stored()).toMatchObject({ part: 'recap' });
});

test('Homework is ticked once a lesson is chosen', async () => {
  await openApp();
  await click('tab', 'Teach');
  await press(/Homework/);
  await press('Hand out');
  await click('checkbox', /^Rolling updates/);
  expect(place.getState().done).toEqual([]);
  await press('Use this lesson');
  await waitFor(() => expect(place.getState().done).toEqual(['homework']));
});
