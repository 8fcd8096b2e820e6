import { inspectionOf } from '../../../protocol/index.ts';
import type { World } from '../../state/index.ts';

export const CLOUD = 'outside/cloud';

/** Whether the cloud explains something: it is down, its machines change, a quota is used up, or a Service needs it. */
export function isCloudNeeded(world: World): boolean {
  const actor = world.get('actors', CLOUD);
  if (!actor) return false;
  if (actor.state !== 'running') return true;
  const cloud = inspectionOf(actor, 'cloud');
  if (cloud && (cloud.machinesVary || cloud.machines >= cloud.machineQuota || cloud.routes >= cloud.routeQuota))
    return true;
  return world.byResource.keys('services').some((key) => world.object(key)?.object['spec']?.type === 'LoadBalancer');
}
