import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { encodeShareLink } from '../harness/share-link.ts';
import { shop } from '../../src/protocol/index.ts';
import { openApp } from '../harness/app.tsx';
import { captionShows, press, region, shows } from '../harness/app/find.ts';
import { isNotOffered, offer } from '../harness/app/offers.ts';

const link = encodeShareLink({ ...shop, playheadUs: 60_000_000 });

test('a link starts the challenge, which survives a reload and belongs to its session', async () => {
  const app = await openApp({ hash: `${link}&challenge=zero&beat=174` });
  await captionShows('The number to beat is 174 failed requests');
  await app.command({ type: 'speed', speed: 60 });
  await app.command({ type: 'kubectl', line: 'drain node-2 --ignore-daemonsets' });
  await app.advanceBy(20_000);
  await app.revisit('', 'same tab');
  await press('Power off node-2');
  await app.advanceBy(70_000);
  expect(await region('Your win')).toHaveTextContent('174 → 0 failed requests');
  await press('Close', await region('Your win'));
  await offer('Show your win');
  await region('Your win');
  store().start(shop);
  await captionShows('What happens when a server dies?');
  await app.advanceBy(30_000);
  await captionShows('What happens when a server dies?');
});

test("a challenge's link never shows the ordinary opening", async () => {
  const titles = new Set<string | undefined>();
  const observer = new MutationObserver(() => titles.add(document.querySelector('.guide__title')?.textContent));
  observer.observe(document.body, { childList: true, subtree: true });
  await openApp({ first: true, hash: `${link}&challenge=zero` });
  await captionShows('Can you power off a node');
  observer.disconnect();
  expect([...titles]).not.toContain('What happens when a server dies?');
});

test('the challenge can be left, and an unknown one is named', async () => {
  const app = await openApp({ hash: `${link}&challenge=zero` });
  await captionShows('Can you power off a node');
  await offer('Leave the challenge');
  await isNotOffered('Hint');
  await app.revisit(`${link}&challenge=one`, 'same tab');
  await shows('names the challenge "one"');
});
