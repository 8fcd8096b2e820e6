import { expect, onTestFinished, test } from 'vitest';
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import { SETUP_TERMINAL } from '../../src/protocol/index.ts';
import { startCluster } from '../harness/random-cluster.ts';

test("each action has its own command, also in the past, and only if it is the user's", async () => {
  const { store, kubectl, run, wait, close } = await startCluster();
  onTestFinished(close);
  const lines = () => actionsOf(store.world).map(({ line }) => line);
  const type = (input: string, terminal = 'main') => run({ type: 'terminal', terminal, input: `${input}\n` });
  const own = [
    'kubectl create deployment web --image=nginx --replicas=3',
    'kubectl scale deployment web --replicas=4',
    'kubectl label deployment web tier=front',
    'helm install blog blog',
    'kubectl drain node-1 --ignore-daemonsets',
  ] as const;
  await kubectl(own[0]);
  await wait(20);
  const thenUs = store.playback.getState().nowUs;
  await type(`${own[1]}; kubectl get pods; ${own[2]}`);
  await wait(20);
  await type(`helm create blog && ${own[3]}`);
  await wait(20);
  await kubectl(own[4]);
  await wait(20);
  await type('kubectl run setup --image=nginx', SETUP_TERMINAL);
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(1);
  expect(lines()).toEqual([...own, undefined, undefined]);
  store.seek(thenUs);
  expect(lines()).toEqual([own[0]]);
});
