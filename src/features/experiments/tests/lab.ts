import { onTestFinished } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openTab } from '../../../../tests/harness/tab.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { experimentsFor, type ExperimentId } from '../page/experiments.ts';
import { Runner } from '../page/runner.ts';

/** Opens a session, and returns functions that stop components and run experiments in it. */
export async function openLab(session: SessionFile) {
  const tab = await openTab();
  onTestFinished(() => tab.close());
  const { store } = tab;
  store.start(session);
  await tab.until(() => store.playback.getState().seed === session.seed && store.world.tables.machines.size > 0);
  const cluster = openCluster(tab);
  await cluster.wait(60 - store.playback.getState().nowUs / 1_000_000);
  const runner = new Runner(store);
  const finish = async (work: Promise<void>) => {
    let isDone = false;
    await Promise.all([work.finally(() => (store.clock({ type: 'pause' }), (isDone = true))), tab.until(() => isDone)]);
  };
  const answer = async (id: ExperimentId) => {
    await finish(runner.start(id));
    while (runner.state.getState().running) await cluster.wait(2);
    const { works, why } = runner.state.getState().results[id]!;
    return `${works ? '+' : '-'}${why}`;
  };
  const answers = async (ids = experimentsFor(runner.scene)) => {
    const all = [];
    for (const id of ids) all.push(await answer(id));
    return all.join(' ');
  };
  const stop = async (...target: string[]) => {
    await cluster.run({ type: 'fault', fault: 'stop', target });
    await cluster.wait(1);
  };
  return { ...cluster, store, runner, finish, answers, stop };
}
