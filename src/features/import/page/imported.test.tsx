import { renderHook, waitFor } from '@testing-library/react';
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openStore } from '../../../../tests/harness/component.ts';
import { importedSession } from '../tests/imported-session.ts';
import { useVerdicts } from '../../../app/stage/decisions/useVerdicts.ts';
import { readGravest } from '../../../app/stage/failures/useOutage.ts';
import { readFacts } from '../../../app/guide/status/facts.ts';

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
  expect(readFacts(store, readGravest(store)).wait).toBeUndefined();
  const verdicts = renderHook(useVerdicts).result;
  await wait(1);
  expect(verdicts.current).toBeUndefined();
  act(() => store.selection.getState().select({ kind: 'object', key: 'pods/default/huge' }));
  await waitFor(() => expect(verdicts.current?.byNode.size).toBe(3));
  await kubectl('get pods');
  expect(store.marks.isJustImported(nowUs())).toBe(true);
  await kubectl('cordon node-1');
  expect(store.marks.isJustImported(nowUs())).toBe(false);
});
