import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { click, find, inspector, press, shows } from '../harness/app/find.ts';

test('the inspector opens the Network view, which sends a request and shows where it stops', async () => {
  const app = await openApp({ first: true, hash: '' });
  await click('group', 'Service shop');
  await press('Open the Network view', await inspector());
  const view = await find('figure', 'Network view');
  await shows(/The rules on node-\d rewrite the destination to one of 3 endpoints of shop/, view);

  await press('Send a request');
  const form = await find('dialog', 'Send a request');
  const address = await find('textbox', 'Address', form);
  await app.user.clear(address);
  await shows(/Enter a name, an IP address or a URL/, form);
  await app.user.type(address, 'node-2:31999');
  await shows('curl -m 5 node-2:31999', form);
  await press('Send', form);
  await shows('Nothing in node-2 is listening on port 31999, so the connection is refused.', view);
  await shows('curl -m 5 node-2:31999');
  expect(document.body).not.toHaveTextContent('curl: (7)');
});
