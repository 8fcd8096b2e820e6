import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { encodeShareLink } from '../harness/share-link.ts';
import { shop } from '../../src/protocol/index.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, inspector, press, region, shows } from '../harness/app/find.ts';

test("a NetworkPolicy says that it isn't enforced, and blocks users once the network enforces it", async () => {
  const hash = encodeShareLink({ ...shop, topology: { ...shop.topology, networkPlugin: 'bridge' } });
  const app = await openApp({ first: true, hash });
  // The policy is for the Deployment that users need least.
  await app.command({ type: 'kubectl', line: 'delete deployment cart' });
  await click('tab', 'Build');
  await press('NetworkPolicy');
  await find('heading', 'access-shop', await inspector());
  await shows("It isn't enforced.", await inspector());

  await press('Restart with “policy”', await inspector());
  expect(await screen.findAllByTitle(/was blocked/)).not.toEqual([]);
  expect(document.querySelector('.pod__stopped')!.getAttribute('title')).toMatch(
    // A node port replaces the user's address with the node's.
    /^Traffic from 172\.18\.0\.\d+ to port 80 of shop-.* was blocked: no NetworkPolicy \(access-shop\) allows this ingress\.$/,
  );

  await app.user.click(within(await region('Stage')).getAllByRole('button', { name: /^shop-/ })[0]!);
  await find('heading', 'Allowed ingress', await inspector());
  await shows('None.', await inspector());
  await press('Inspect access-shop', await inspector());
  await shows('It is enforced for 3 pods.', await inspector());
});
