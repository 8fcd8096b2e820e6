import { notSimulatedNote } from '../../../contracts/support.ts';
import type { Process } from '../../../engine/index.ts';
import type { Given } from '../command-line.ts';
import type { KubeadmContext } from '../context.ts';
import { NotSimulated } from '../usual-settings.ts';
import { apply } from './apply.ts';
import { upgradeNode } from './node.ts';
import { plan } from './plan.ts';

/** `kubeadm upgrade plan|apply|node`. */
export function* upgrade(context: KubeadmContext, given: Given, verb: string): Process<void> {
  if (verb === 'plan') return yield* plan(context, given);
  if (context.self.engine.leniency.ignoresKubeadmSettings)
    throw new NotSimulated(
      notSimulatedNote('upgrading a session from an earlier version of Kubeglass', 'start a new cluster'),
    );
  yield* verb === 'apply' ? apply(context, given) : upgradeNode(context, given);
}
