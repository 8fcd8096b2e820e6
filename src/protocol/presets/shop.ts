import { livePresetIds, livePresets, type LivePresetId } from './live-presets.ts';
import { CURRENT_REVISION } from '../sessions/revision.ts';
import type { SessionFile } from '../sessions/session-file.ts';
import { liveSetupOf, outsideZoneB, requesting, setupOf } from './shop-setup.ts';
import { PREPARATION_US } from '../scenarios/storm.ts';
import { emptyCluster } from '../scenarios/topology.ts';

/** What `#start=demo` opens: a shop that neither feels load nor calls its cart. It never changes. */
export const idleShop: SessionFile = {
  version: 1,
  naming: 'asked',
  revision: CURRENT_REVISION,
  seed: 'shop',
  topology: { ...emptyCluster, name: 'A small shop' },
  // It waits until all three nodes are Ready, so that each gets one shop pod.
  commands: setupOf(8_000_000, {
    // Ten replicas and the cart still fit on two nodes.
    shop: { ...requesting('600m', '1Gi'), readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 } },
    cart: requesting('750m', '2Gi'),
    service: { type: 'NodePort' },
  }),
  playheadUs: 50_000_000,
};

/** What `#start=shop` opens. Released links and scripts rely on its pod names, so it never changes. */
export const plainShop: SessionFile = {
  ...idleShop,
  commands: setupOf(6_000_000, { shop: requesting('100m', '64Mi'), cart: requesting('100m', '64Mi'), service: {} }),
  playheadUs: 48_000_000,
};

/**
 * The session of a first visit: a small shop that runs on three nodes and gets 12 requests per second. Users enter
 * through a node port, because a load balancer would add a cloud and its own health checks to the opening's story.
 */
export const shop: SessionFile = {
  ...idleShop,
  commands: liveSetupOf(8_000_000, {
    cart: requesting('750m', '2Gi'),
    cartPod: outsideZoneB,
  }),
};

/** The shop that a session started as, if any. Those with the same name have their first command at different times. */
export const shopOf = ({ commands, topology }: Pick<SessionFile, 'commands' | 'topology'>): SessionFile | undefined =>
  [shop, idleShop, plainShop, ...Object.values(livePresets)].find(
    (one) => one.topology.name === topology.name && one.commands[0]!.atUs === commands[0]?.atUs,
  );

/** The live preset that a session started as, if any. */
export function livePresetOf(session: Pick<SessionFile, 'commands' | 'topology'>): LivePresetId | undefined {
  const started = shopOf(session);
  return livePresetIds.find((id) => livePresets[id] === started);
}

/** Returns how many of a log's commands are initial setup and not the user's. Those can't be undone. */
export function givenBefore({ commands, topology }: Pick<SessionFile, 'commands' | 'topology'>): number {
  const { storm } = topology;
  if (storm) return commands.filter(({ atUs }) => atUs < storm.fromUs - PREPARATION_US).length;
  const setup = shopOf({ commands, topology })?.commands ?? [];
  // The user may have rewound into the setup, and gone on from there.
  const differs = setup.findIndex(({ atUs }, index) => commands[index]?.atUs !== atUs);
  return differs < 0 ? setup.length : differs;
}
