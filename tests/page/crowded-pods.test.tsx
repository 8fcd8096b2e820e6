import { waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';

const all = (selector: string, root: ParentNode = document) => [...root.querySelectorAll<HTMLElement>(selector)];
const textsOf = (pod: HTMLElement) => all('[data-text]', pod).map(({ dataset }) => dataset['text']);
const ownLines = () => all('.pod-lines [data-pod]').map(({ dataset }) => dataset['pod']);

test('crowded pods share one line per node, and keep their names through a failing rollout', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'kubectl', line: 'scale deployment shop --replicas=12' });
  await app.advanceBy(30_000);
  await waitFor(() => expect(all('.node-card .pod.tone--ok')).toHaveLength(14));
  expect(all('[data-endpoint]')).toHaveLength(3);
  expect(ownLines()).toEqual([]);

  await app.command({ type: 'play' });
  await app.command({ type: 'kubectl', line: 'set image deployment/shop *=nginx:oops' });
  await app.advanceBy(30_000);
  await waitFor(() => expect(all('.node-card .pod.tone--bad')).not.toEqual([]));
  for (const pod of all('.node-card .pod')) expect(textsOf(pod)).toContain(pod.ariaLabel!.slice(-5));

  const [pod] = all('.node-card .pod.tone--ok[aria-label^=shop]');
  await app.user.click(pod!);
  await waitFor(() => expect(ownLines()).toEqual([`pods/default/${pod!.ariaLabel}`]));
});

test('a pod whose requests fail gets its own line', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'traffic', service: 'default/shop', requestsPerSecond: 2_000 });
  await app.advanceBy(30_000);
  await waitFor(() => expect(ownLines()).toHaveLength(3));
});
