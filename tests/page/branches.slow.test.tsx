import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { encodeShareLink } from '../harness/share-link.ts';
import { workers } from '../../src/protocol/index.ts';
import { CURRENT_REVISION } from '../../src/protocol/sessions/revision.ts';
import { openApp, phone } from '../harness/app.tsx';
import { find, press, region, shows } from '../harness/app/find.ts';
import { card } from '../harness/app/select.ts';

test('skip a wait, undo the fault, compare the two futures and redo', async () => {
  const app = await openApp();
  await app.command({ type: 'speed', speed: 20 });
  await app.command({ type: 'kubectl', line: 'create deployment web --image=nginx --replicas=3' });
  const faultMs = Math.ceil((await app.state()).nowMs) + 30_000;
  await app.advanceTo(faultMs);
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-1' });
  await app.advanceTo(faultMs + 70_000);
  // Until the guide catches up, its button skips the earlier wait for NotReady.
  await shows(/Taint eviction controller will evict web-/);
  await press(/Skip the wait/);
  await screen.findByText(/^Skipped .*web-/);
  expect((await app.state()).nowMs).toBeGreaterThan(faultMs + 340_000);
  await app.command({ type: 'pause' });

  await app.user.keyboard('{Control>}z{/Control}');
  await shows('Your last change was undone.');
  expect(screen.queryByRole('group', { name: 'node-1 (powered off)' })).toBeNull();
  expect((await app.state()).nowMs).toBe(faultMs);

  await press('Bookmarks and futures');
  await press(/^Compare/);
  const other = await region('The other future');
  await find('group', 'node-1', other);
  // A reload now must not leave the guide hidden.
  expect(localStorage.getItem('kubeglass.settings')).not.toContain('"columnCollapsed":true');
  await app.advanceTo(faultMs + 60_000);
  const differences = await region('Differences');
  await find('button', /nodes\/node-1\s*power\s*on \| off/, differences);
  // Both futures follow the same playhead.
  await app.command({ type: 'seek', virtualTimeMs: faultMs - 1_000 });
  await shows('No difference at this moment.', differences);
  await press('Stop comparing');
  await waitFor(() => expect(other).not.toBeInTheDocument());

  await press(/^Redo/);
  await card('node-1 (powered off)');
  expect((await app.state()).nowMs).toBeGreaterThan(faultMs + 340_000);
});

test('on a phone, the futures of a large cluster are shown one at a time, with their differences as text', async () => {
  const hash = encodeShareLink({
    version: 1,
    naming: 'asked',
    revision: CURRENT_REVISION,
    seed: 'large',
    topology: workers({ count: 100, hollow: true }),
    commands: [{ atUs: 31_000_000, command: { type: 'fault', fault: 'power-off', target: 'node-7' } }],
    playheadUs: 32_000_000,
  });
  const app = await openApp({ hash, size: phone });
  await region('Legend');
  await app.advanceTo(100_000);
  await press('Undo');
  await shows('Your last change was undone.');
  await app.advanceTo(95_000);
  await press('Bookmarks and futures');
  await press(/^Compare/);
  const row = /nodes\/node-7\s*power\s*on \| off\s*status\s*Ready \| Unknown/;
  await find('button', row, await region('Differences'));
  await region('The other future');
  await press('This future');
  await waitFor(() => expect(screen.queryByRole('region', { name: 'The other future' })).toBeNull());
  await press('Stop comparing');
});

test('B adds a named bookmark that is on the timeline, survives a reload and can be deleted', async () => {
  const app = await openApp({ size: phone });
  await app.user.keyboard('b');
  fireEvent.change(await find('textbox', 'Bookmark name'), { target: { value: 'all is well' } });
  await app.user.keyboard('{Enter}');
  await screen.findAllByRole('button', { name: /: all is well$/ });
  await app.reload();
  await press('Bookmarks and futures');
  await press('Delete: all is well');
  await waitFor(() => expect(screen.queryAllByRole('button', { name: /all is well/ })).toEqual([]));
});

test('two quick commands in the past keep the old future once, named after what was done in it', async () => {
  const app = await openApp({ hash: '#start=shop' });
  const { nowMs } = await app.state();
  await app.advanceBy(5_000);
  await app.command({ type: 'speed', speed: 1 });
  await app.command({ type: 'play' });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.command({ type: 'kubectl', line: 'scale deployment/shop --replicas=6' });
  expect(screen.queryByRole('button', { name: /^Other futures/ })).toBeNull();
  await app.command({ type: 'seek', virtualTimeMs: nowMs });
  for (const target of ['node-1', 'node-3']) void store().act({ type: 'fault', fault: 'power-off', target });
  await waitFor(() => expect(store().world.poweredOff.keys('').toSorted()).toEqual(['node-1', 'node-3']));
  await press('Other futures: 1');
  expect(await find('dialog', 'Other futures')).toHaveTextContent(
    /Powered off node-2, scaled shop to 6Began at \d:\d\d and ran for \d+ sCompare/,
  );
  await press('Compare');
  await shows('This future: Powered off node-1, powered off node-3');
  await shows('The other future: Powered off node-2, scaled shop to 6');
});

test('the clock shows milliseconds only from a step until it runs again', async () => {
  const app = await openApp({ hash: '#start=shop' });
  const clock = await find('timer', 'Virtual time');
  await press('Pause');
  await find('button', 'Step');
  expect(clock).toHaveClass('time__clock--seconds');
  expect(clock).toHaveTextContent(/^\d\d:\d\d:\d\d\.\d{3}$/);
  await press('Step');
  await app.user.keyboard(',');
  expect(clock).not.toHaveClass('time__clock--seconds');
  await press('Play');
  await waitFor(() => expect(clock).toHaveClass('time__clock--seconds'));
  expect(document.querySelector('.time__pace')).toBeEmptyDOMElement();
});
