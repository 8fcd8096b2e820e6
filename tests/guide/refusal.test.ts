import { expect, onTestFinished, test } from 'vitest';
import { activityAt } from '../../src/app/stage/decisions/activity.ts';
import { freshSession } from '../../src/protocol/sessions/fresh-session.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { openCluster } from '../harness/cluster-tab.ts';
import { openTab } from '../harness/tab.ts';

test("the stage shows the user's conflicts, but not those of the cluster's setup", async () => {
  const topology = { ...workers({ count: 3, storage: true, metrics: true }), running: [] };
  const tab = await openTab({ first: { ...freshSession('1', topology), playheadUs: 0 } });
  onTestFinished(tab.close);
  const [{ store }, { kubectl, wait }] = [tab, openCluster(tab)];
  const refusalAt = (atUs: number) => activityAt(store.marks, atUs).refusal;
  await wait(12);
  expect(refusalAt(12_000_000)).toBeUndefined();
  await kubectl('kubectl create namespace default');
  expect(refusalAt(store.playback.getState().nowUs)?.params['code']).toBe(409);
});
