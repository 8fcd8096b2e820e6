// The browser's Back and Forward buttons, the logo, and a reload.
import { screen, waitFor } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { entryIn } from '../../src/app/shell/history/place.ts';
import { store } from '../../src/app/state/index.ts';
import { openApp, phone } from '../harness/app.tsx';
import { captionShows, click, find, inspector, press, region, shows } from '../harness/app/find.ts';
import { InProcessWorker } from '../harness/app/worker.ts';

const openShop = () => openApp({ first: true, hash: '' });
const index = () => entryIn(history.state)!.index;
const scaleTo = (replicas: number) => ({ type: 'kubectl', line: `scale deploy/shop --replicas=${replicas}` }) as const;
const wanted = () => store().world.get('objects', 'deployments/default/shop')!.object['spec'].replicas;

test('Back and Forward move between views without undoing a command, and a reload keeps the view', async () => {
  const app = await openShop();
  await click('tab', 'App');
  await app.command(scaleTo(5));
  await click('tab', 'Capacity');
  await click('tab', 'Explore');
  await press('Close Explore');
  await app.go('back');
  expect(store().navigation.current.mode).toBe('explore');
  await app.go('back');
  await app.go('back');
  await find('figure', 'App view');
  await app.reload();
  await find('figure', 'App view');
  await app.go('back');
  await find('figure', 'Cluster view');
  expect([index(), wanted()]).toEqual([0, 5]);
  await app.go('forward');
  await app.go('forward');
  await find('figure', 'Capacity view');
});

test('Back closes a dialog or the inspector, and one that is closed by hand leaves no entry', async () => {
  const app = await openShop();
  await press('Share');
  await screen.findByRole('dialog');
  await app.go('back');
  expect(screen.queryByRole('dialog')).toBeNull();
  await app.go('forward');
  await screen.findByRole('dialog');
  await app.user.keyboard('{Escape}');
  await app.wait(300);
  expect(index()).toBe(0);

  for (const pod of screen.getAllByRole('button', { name: /^shop-/ })) await app.user.click(pod);
  await inspector();
  expect(index()).toBe(1);
  await app.go('back');
  expect(store().selection.getState().selected).toBeNull();

  await app.user.keyboard('{Control>}k{/Control}');
  await find('dialog', 'Command palette');
  await app.user.keyboard('Network view');
  await app.wait(300);
  await app.user.keyboard('{Enter}');
  await find('figure', 'Network view');
  await app.wait(300);
  await app.go('back');
  expect([index(), screen.queryByRole('dialog')]).toEqual([0, null]);
});

test("Back leads from a lesson to Learn and the user's cluster, and Forward continues the lesson", async () => {
  const app = await openShop();
  await app.command(scaleTo(5));
  await click('tab', 'App');
  await click('tab', 'Learn');
  await press('Start', await region('Course'));
  await shows('1 of 11', await region('Lesson'));
  await app.wait(1_000);
  await press('Next', await region('Lesson'));
  await shows('2 of 11', await region('Lesson'));
  const { lesson } = store().activity.current;
  const stepView = store().view.getState().name;
  await click('tab', 'History');
  await app.go('back');
  expect([store().activity.current.lesson, store().view.getState().name]).toEqual([lesson, stepView]);

  await app.go('back');
  await region('Course');
  await app.go('back');
  await find('figure', 'App view');
  expect([store().activity.current.kind, wanted()]).toEqual(['sandbox', 5]);
  await app.go('forward');
  await app.go('forward');
  await shows('2 of 11', await region('Lesson'));
});

test("a link's lesson is the entry of arrival, and going back to that entry doesn't open the link again", async () => {
  const app = await openApp({ hash: '?lang=en&view=app#start=shop' });
  await app.command(scaleTo(5));
  await click('tab', 'History');
  await press('Language');
  await app.go('back');
  expect([index(), wanted(), location.search, location.hash]).toEqual([0, 5, '', '']);
  expect(store().view.getState().name).toBe('app');

  await app.reload('#lesson=pod-dies');
  await app.wait(1_000);
  expect(entryIn(history.state)).toMatchObject({ index: 0, open: { lesson: 'pod-dies' } });
});

test('the logo opens the first screen, and Back returns to the saved cluster only if that loses nothing', async () => {
  const app = await openShop();
  await app.command(scaleTo(5));
  await click('tab', 'Network');
  await press('Kubeglass');
  await captionShows('What happens when a server dies?');
  await shows('Your previous cluster is saved in Sessions.');
  expect([store().view.getState().name, wanted()]).toEqual(['cluster', 3]);
  await app.go('back');
  await find('figure', 'Network view');
  await waitFor(() => expect(wanted()).toBe(5));

  await app.go('forward');
  await captionShows('What happens when a server dies?');
  await app.command(scaleTo(4));
  await app.wait(300);
  await app.go('back');
  expect([index(), wanted()]).toEqual([1, 4]);
  await press('Open the previous cluster');
  await waitFor(() => expect(wanted()).toBe(5));
});

test("after the logo in a lesson, Back leads through the lesson to the user's cluster", async () => {
  const app = await openShop();
  await app.command(scaleTo(5));
  await click('tab', 'Learn');
  await press('Start', await region('Course'));
  await shows('1 of 11');
  await app.wait(1_000);
  await press('Kubeglass');
  await captionShows('What happens when a server dies?');
  await app.go('back');
  await shows('1 of 11');
  await app.wait(1_000);
  await app.go('back');
  await waitFor(() => expect(wanted()).toBe(5));
});

test("a reload keeps a story, and the way back from its cluster to the user's", async () => {
  const app = await openShop();
  await app.command(scaleTo(5));
  await click('tab', 'Learn');
  await press(/^How a rolling update works/);
  await region('Story');
  await app.wait(500);
  await app.reload();
  await region('Story');
  expect(document.body).not.toHaveTextContent('back as you left');
  await app.go('back');
  await waitFor(() => expect(wanted()).toBe(5));
});

test('on a phone, Back closes a menu or the terminal, and typed YAML outlasts its dialog', async () => {
  const app = await openApp({ first: true, hash: '', size: phone });
  const media = matchMedia;
  vi.stubGlobal('matchMedia', (query: string) =>
    query === '(pointer: coarse)' ? Object.assign(media(query), { matches: true }) : media(query),
  );
  onTestFinished(() => void vi.stubGlobal('matchMedia', media));
  await press('Menu');
  await press('More');
  await screen.findByRole('menu');
  await app.go('back');
  expect([index(), screen.queryByRole('menu')]).toEqual([0, null]);
  expect(await find('button', 'Menu')).toHaveAttribute('aria-expanded', 'false');
  await click('tab', 'Terminal', document.querySelector<HTMLElement>('.phone-bar')!);
  await app.go('back');
  expect([index(), store().settings.getState().drawerOpen]).toEqual([0, false]);

  await press('Try your own YAML');
  const editor = await find('textbox', 'Your YAML');
  await press('A website that works');
  await app.go('back');
  expect(editor).not.toBeInTheDocument();
  await app.go('forward');
  expect(await find('textbox', 'Your YAML')).toHaveTextContent('kind: Deployment');
});

test("an embedded page doesn't touch the history of the page around it", async () => {
  await openApp({ hash: '?embed=1#start=shop' });
  const { length } = history;
  await click('tab', 'App');
  await find('figure', 'App view');
  expect([history.length, history.state]).toEqual([length, null]);
});

test('a slow restore shows its progress, and Start fresh keeps the session', async () => {
  const app = await openShop();
  await app.command(scaleTo(5));
  await click('tab', 'App');
  const { present } = store().session.saved;
  await app.finish(store().session.saveNow());
  const slow = vi.spyOn(InProcessWorker.prototype, 'run').mockReturnValue();
  const waitsForCluster = vi.spyOn(app, 'finish').mockResolvedValueOnce(undefined);
  await app.reload();
  waitsForCluster.mockRestore();
  const status = await region('Cluster status');
  await find('progressbar', 'Restoring your cluster', status);
  expect(document.body).not.toHaveTextContent(/back as you left|no workloads|nothing/i);
  await press('Start fresh', status);
  slow.mockRestore();
  await captionShows('What happens when a server dies?');
  expect(document.body).not.toHaveTextContent('back as you left');
  expect((await app.finish(store().session.saved.list())).map(({ id }) => id)).toContain(present);

  await press('Go back');
  await captionShows('2 new pods were serving');
  await app.reload();
  await shows('back as you left');
});
