import { waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';

const all = (selector: string, root: ParentNode = document) => [...root.querySelectorAll<HTMLElement>(selector)];
const textsOf = (pod: HTMLElement) => all('[data-text]', pod).map(({ dataset }) => dataset['text']);
const failingSockets = () => all('.is-failing[data-endpoint]').length;

test('crowded pods each have a socket, and keep their names through a failing rollout', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'kubectl', line: 'scale deployment shop --replicas=12' });
  await app.advanceBy(30_000);
  await waitFor(() => expect(all('.node-card .pod.tone--ok')).toHaveLength(14));
  expect([all('[data-endpoint]').length, failingSockets()]).toEqual([12, 0]);

  await app.command({ type: 'play' });
  await app.command({ type: 'kubectl', line: 'set image deployment/shop *=nginx:oops' });
  await app.advanceBy(30_000);
  await waitFor(() => expect(all('.node-card .pod.tone--bad')).not.toEqual([]));
  for (const pod of all('.node-card .pod')) expect(textsOf(pod)).toContain(pod.ariaLabel!.slice(-5));
});

test('a pod whose requests all fail has a red wire', async () => {
  const app = await openApp({ first: true, hash: '' });
  const patch = '[{"op":"replace","path":"/spec/ports/0/targetPort","value":81}]';
  await app.command({ type: 'kubectl', line: `patch service shop --type=json -p '${patch}'` });
  await app.advanceBy(30_000);
  await waitFor(() => expect(failingSockets()).toBe(3));
});

test("a failing call is marked on the Service that is called, and not on its callers' wires", async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.command({ type: 'kubectl', line: 'scale deployment cart --replicas=0' });
  await app.advanceBy(30_000);
  await waitFor(() => expect(document.querySelector('.call--fails')).toHaveTextContent('shop → cart fails'));
  expect([document.querySelectorAll('.socket').length, failingSockets()]).toEqual([3, 0]);
});
