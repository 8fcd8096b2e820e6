import { detailsOf } from '../../src/app/state/index.ts';
import type { Figure } from '../../src/app/views/drawing/model.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { requestFigure } from '../../src/app/views/network/draw-request.ts';
import { follow, type Following } from '../../src/app/views/network/follow.ts';
import { journeyOf, peersOf } from '../../src/app/views/network/journey.ts';
import type { TestCluster } from './random-cluster.ts';

/** What the Network view follows at the time being viewed, after it followed `before`. */
export async function followNow({ store }: TestCluster, before?: Following): Promise<Following> {
  const snapshot = snapshotOf(store);
  const recent = await detailsOf(store.session, 'traffic', 'users/traffic', `recent/${snapshot.atUs}`);
  return follow(before, recent ?? [], snapshot);
}

export function followedFigure({ store }: TestCluster, { request, recent }: Following, at?: number): Figure {
  const snapshot = snapshotOf(store);
  const journey = journeyOf(request!, snapshot);
  const peers = peersOf(journey, recent, snapshot);
  return requestFigure({ world: store.world, journey, peers, stepper: { at, go: () => {} } });
}
