import { render, renderHook, waitFor } from '@testing-library/react';
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { statusOf } from '../../../../tests/harness/status.ts';
import { threeTier } from '../../../../tests/harness/three-tier.ts';
import { ImportedValues } from '../../../app/export/imported-values.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { importedSession } from '../tests/imported-session.ts';
import { useVerdicts } from '../../../app/stage/decisions/useVerdicts.ts';
import { isJustImported } from '../../../app/state/queries/actions.ts';
import { readFacts } from '../../../app/guide/status/facts.ts';
import { importTexts } from '../text/index.ts';
import { UntestedNote } from './UntestedNote.tsx';

vi.setConfig({ testTimeout: 120_000 });

const text = `
apiVersion: v1
kind: Pod
metadata: {name: huge}
spec: {containers: [{name: app, image: acme/app, resources: {requests: {cpu: 100}}}]}
`;

test("a pod that was imported as Pending offers no wait, and marks the nodes only when it's selected", async () => {
  const tab = await openStore();
  const { store } = tab;
  store.start(importedSession(text));
  await tab.until(() => store.world.pendingPods.count('') === 1);
  const { kubectl, wait } = openCluster(tab);
  const nowUs = (): number => store.playback.getState().nowUs;
  // The scheduler tries again after five minutes.
  const attempts = (): number => store.marks.about('pods/default/huge').length;
  const before = attempts();
  while (attempts() === before) await wait(10);
  expect(readFacts(store).wait).toBeUndefined();
  const verdicts = renderHook(useVerdicts).result;
  await wait(1);
  expect(verdicts.current).toBeUndefined();
  act(() => store.selection.getState().select({ kind: 'object', key: 'pods/default/huge' }));
  await waitFor(() => expect(verdicts.current?.byNode.size).toBe(3));
  await kubectl('get pods');
  expect(isJustImported(store.world, nowUs())).toBe(true);
  await kubectl('cordon node-1');
  expect(isJustImported(store.world, nowUs())).toBe(false);
});

const appSession = (manifest: string): SessionFile => importedSession(manifest, { runsApp: true });

async function openApp(session: SessionFile) {
  const tab = await openStore();
  const { store } = tab;
  store.start(session);
  await tab.until(() => store.playback.getState().nowUs >= session.playheadUs);
  return { ...tab, facts: readFacts(store) };
}

test("an app's users are part of its import, and its own bug gets no offer of a stand-in", async () => {
  const { store, facts, until } = await openApp(appSession(threeTier('database')));
  expect(isJustImported(store.world, facts.nowUs)).toBe(true);
  expect(facts.imageProblems).toEqual([]);
  void store.branches.undo();
  await until(() => store.notices.getState().notices.length > 0);
  expect(store.notices.getState().notices).toMatchObject([{ key: 'import-undone' }]);
});

test('a failure that a placeholder may have caused gets the offer', async () => {
  const { facts } = await openApp(appSession(threeTier().replace('configMap: {name: web}', 'configMap: {name: x}')));
  expect(facts.imageProblems).toMatchObject([{ image: 'nginx:1.27', cause: 'configMap' }]);
});

test('the guide shows a warning until its cause is fixed', async () => {
  const tab = await openApp(appSession(threeTier().replace('selector: {app: db}', 'selector: {app: x}')));
  await importTexts.load();
  const { container } = render(<UntestedNote />);
  expect(container).toHaveTextContent('No request or call goes to db,');
  expect((await statusOf(tab.store)).headline.text).toMatch(/It selects `app=x`, .* have `app=db`/);
  await openCluster(tab).kubectl('set selector service db app=db -n notes');
  await waitFor(() => expect(container).toBeEmptyDOMElement());
});

test('a link without environment values still serves users', async () => {
  const session = appSession(threeTier());
  const shared = new ImportedValues(session).hideIn(session);
  expect([session, shared].map((one) => JSON.stringify(one).split('data/pgdata').length - 1)).toEqual([2, 0]);
  const { facts } = await openApp(shared);
  expect(facts.users).toBe('served');
});
