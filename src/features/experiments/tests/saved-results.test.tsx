import { expect, test } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { shop } from '../../../protocol/presets/shop.ts';
import { situationOf } from '../page/pulled.ts';
import { Runner } from '../page/runner.ts';
import { savedResults } from '../page/saved-results.ts';
import { openLab } from './lab.ts';
import { replayed } from '../../../../tests/harness/wait.ts';

test('results are still there after a reload has replayed the session', async () => {
  const lab = await openLab(shop);
  await lab.stop('kube-scheduler');
  await lab.answers(['kubectl', 'restarted']);
  const { results } = lab.runner.state.getState();
  const playheadUs = lab.runner.scene.nowUs;
  const reloaded = await openStore();
  reloaded.store.start({ ...lab.store.session.file, playheadUs });
  await reloaded.until(() => reloaded.store.playback.getState().nowUs >= playheadUs);
  expect(Object.keys(results)).toEqual(['kubectl', 'restarted']);
  expect(new Runner(reloaded.store).state.getState()).toEqual({ situation: situationOf(reloaded.store), results });
});

test.each(['{', 'null', '{"format":1}', '{"format":1,"results":{"users":null}}', '{"format":0,"results":{}}'])(
  'the stored text %s gives no results',
  (text) => {
    sessionStorage.setItem('kubeglass.experiments', text);
    expect(savedResults()).toEqual({ situation: '', results: {} });
  },
);

test("rewinding a node's failure takes back the results that depended on it", async () => {
  const { stop, answers, run, wait, runner, finish, store } = await openLab(shop);
  await stop('kube-scheduler');
  await answers(['users']);
  const beforeUs = runner.scene.nowUs;
  await wait(1);
  await run({ type: 'fault', fault: 'power-off', target: 'node-1' });
  await answers(['kubectl']);
  expect(Object.keys(runner.results)).toEqual(['users', 'kubectl']);
  await finish(replayed(store.branches.replayTo(beforeUs)));
  await wait(1);
  expect(Object.keys(runner.results)).toEqual(['users']);
});
