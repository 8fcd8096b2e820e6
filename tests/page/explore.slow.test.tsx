import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { click, find, inspector, press, region } from '../harness/app/find.ts';
import { alertWith } from '../harness/app/select.ts';

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec: { replicas: 3, selector: { matchLabels: { app: web } }, template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: c, image: 'nginx:1.27' }] } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`;

test('Explore draws objects as a graph, opens them in the inspector and reports an invalid filter', async () => {
  const app = await openApp();
  // React Flow's default label for an edge would read out the IDs of its ends.
  expect(screen.queryAllByRole('img', { name: /^Edge from/ })).toEqual([]);
  await app.command({ type: 'speed', speed: 20 });
  await click('tab', 'Explore');
  const explore = await region('Explore');
  await app.command({ type: 'apply', manifest });
  const labeled = (name: string | RegExp) => within(explore).queryAllByLabelText(name);
  const edges = (kind: string) => explore.querySelectorAll(`.react-flow__edge.relation--${kind}`);
  await waitFor(() => expect(edges('selector')).toHaveLength(3));
  expect(labeled(/^pods web-[\w-]+$/)).toHaveLength(3);
  expect(edges('owner')).toHaveLength(4);
  expect(within(explore).getAllByRole('img', { name: /^services web → pods web-/ })).toHaveLength(3);

  expect(labeled('services kubernetes')).toEqual([]);
  await click('switch', 'Show everything', explore);
  await waitFor(() => expect(labeled('services kubernetes')).toHaveLength(1));
  labeled('deployments web')[0].focus();
  await app.user.keyboard('{Enter}');
  await find('heading', 'web', await inspector());
  await press('Related objects only', explore);
  await waitFor(() => expect(labeled('services kubernetes')).toEqual([]));
  await press('selects', explore);
  await waitFor(() => expect(edges('selector')).toHaveLength(0));
  fireEvent.change(await find('searchbox', 'Labels', explore), { target: { value: 'a=b=c' } });
  expect(explore).toContainElement(await alertWith("This label selector isn't valid"));
});
