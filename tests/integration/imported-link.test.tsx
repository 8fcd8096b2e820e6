import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { openCluster } from '../harness/cluster-tab.ts';
import { openStore } from '../harness/component.ts';
import { importedSession } from '../../src/features/import/tests/imported-session.ts';
import { openTab } from '../harness/tab.ts';
import type { SessionFile } from '../../src/protocol/index.ts';
import type { Store } from '../../src/app/state/index.ts';
import { askedBy } from '../../src/app/state/session/link-request.ts';
import { decodeShareLink } from '../../src/app/state/session/share-link.ts';
import { ShareDialog } from '../../src/features/share/page/ShareDialog.tsx';

vi.setConfig({ testTimeout: 120_000 });

const text = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 3
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec: {containers: [{name: api, image: acme/api, env: [{name: DB, value: private-url}]}]}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: made-up}}
`;

async function linkedSession(): Promise<SessionFile> {
  const field = () => screen.getByRole<HTMLInputElement>('textbox', { name: 'Share' });
  await vi.waitFor(() => expect(field().value).not.toBe(''), { timeout: 30_000 });
  const session = decodeShareLink(askedBy(new URL(field().value).hash).opens);
  if (!session.ok) throw new Error('The link is unreadable.');
  return session.value;
}

const podsOf = ({ world }: Store): string[] =>
  world.ownPods.keys('').map((key) => `${key} ${world.object(key)!.object['spec'].nodeName}`);

test('a link to an import opens the same pods without the environment values, until the user includes them', async () => {
  const tab = await openStore();
  tab.store.start(importedSession(text));
  await tab.until(() => podsOf(tab.store).length === 3);
  const { kubectl, wait } = openCluster(tab);
  await kubectl('set env deployment/api STAGE=two');
  await wait(60);
  await kubectl(`delete pod ${tab.store.world.ownPods.keys('')[0]!.split('/').at(-1)} --wait=false`);
  await wait(60);
  render(<ShareDialog onClose={() => {}} />);
  const shared = await linkedSession();
  expect(screen.queryByRole('alert')).toBeNull();
  expect(JSON.stringify(shared)).not.toContain('private-url');

  const other = await openTab();
  other.store.start(shared);
  await other.until(() => podsOf(other.store).length === 3);
  expect(podsOf(other.store)).toEqual(podsOf(tab.store));
  expect(other.store.notices.getState().notices.filter(({ key }) => key.startsWith('astray'))).toEqual([]);
  other.close();

  await userEvent.click(screen.getByRole('checkbox', { name: 'Environment values of imported objects' }));
  expect(JSON.stringify(await linkedSession())).toContain('private-url');
});
