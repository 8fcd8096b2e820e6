// Commands about the demo shop, in any cluster.
import { addedShop, shopTraffic, usesKubeadm } from '../../../../protocol/index.ts';
import { kubectlStep, runSteps, type Step } from '../../../stage/interactions/changes/steps.ts';
import { store, type Store } from '../../../state/index.ts';

export const SHOP = 'deployments/default/shop';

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
export function addShop(): void {
  const topology = store().topology.getState();
  const { behavior, manifest } = addedShop(!!topology?.dns || usesKubeadm(topology));
  const steps = [
    scripted({ type: 'behavior', behaviors: [behavior] }),
    { command: { type: 'apply', manifest }, line: 'kubectl apply -f shop.yaml' } as const,
    kubectlStep('kubectl wait -n default --for=condition=Available deployment/shop deployment/cart --timeout=10m'),
    scripted({ ...shopTraffic, withImport: true }),
  ];
  void runSteps(steps, true);
}
