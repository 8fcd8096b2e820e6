// Commands about the demo shop, in any cluster.
import { addedShop, shopTraffic, usesKubeadm } from '../../../../protocol/index.ts';
import { kubectlStep, runSteps, type Step } from '../../../kit/changes/steps.ts';
import { isPast, store, type Store } from '../../../state/index.ts';

export const SHOP = 'deployments/default/shop';

/** Every kube-proxy has its rules for a pod that has been Ready this long. */
const ROUTING_US = 3_000_000;

const scripted = (command: Step['command']): Step => ({
  command,
  line: `kubeglass.command(${JSON.stringify(command)})`,
});

export const sendToShop = (requestsPerSecond: number): void =>
  void runSteps([scripted({ ...shopTraffic, requestsPerSecond })]);

/** Whether the user may add the shop, and none of their objects has one of its names. */
export const canAddShop = ({ world, playback, isInClass }: Store): boolean =>
  !isInClass &&
  !playback.getState().isLocked &&
  !world.isConcealed &&
  ['deployments', 'services'].every((resource) =>
    ['shop', 'cart'].every((name) => !world.object(`${resource}/default/${name}`)),
  );

/** Creates the shop as one undo step. Its users come when its pods are Ready, so that no request fails. */
export async function addShop(): Promise<void> {
  const topology = store().topology.getState();
  const { behavior, manifest } = addedShop(!!topology?.dns || usesKubeadm(topology));
  const steps = [
    scripted({ type: 'behavior', behaviors: [behavior] }),
    { command: { type: 'apply', manifest }, line: 'kubectl apply -f shop.yaml' } as const,
    kubectlStep('kubectl wait -n default --for=condition=Available deployment/shop deployment/cart --timeout=10m'),
  ];
  if (!(await runSteps(steps, true))) return;
  const { playback, world } = store();
  const { seed, nowUs } = playback.getState();
  const stop = playback.subscribe((now) => {
    if (now.seed === seed && now.nowUs >= nowUs && (now.nowUs < nowUs + ROUTING_US || isPast(now))) return;
    stop();
    if (now.seed === seed && world.object(SHOP)) void runSteps([scripted({ ...shopTraffic, withImport: true })], true);
  });
}
