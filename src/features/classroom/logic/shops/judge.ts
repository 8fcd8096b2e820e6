// Decides how a shop did from its users' requests, and why from its pods.
import type {
  RoundId,
  ShopPod,
  ShopResult,
  ShopSettings,
  ShopSetup,
  ShopsMoment,
} from '../../../../protocol/class-shops.ts';
import { CPU_MS_PER_REQUEST, JUDGED_SECONDS, PEAK_RATE, ROUNDS, SECOND_US } from './rounds.ts';

/** A shop is up if at most this share of the judged requests failed. Random bursts cost even a good shop a few. */
const TOLERATED_SHARE = 0.02;
const APPS = ['cart', 'shop'] as const;

interface Evidence {
  readonly outcome: 'up' | 'failing' | 'down';
  readonly settings: ShopSettings;
  /** The shop's pods at each moment of the failure. */
  readonly pods: readonly (readonly ShopPod[])[];
  readonly lostNodes: readonly string[];
}

const ready = (pods: readonly ShopPod[], app: ShopPod['app']): ShopPod[] =>
  pods.filter((pod) => pod.app === app && pod.state === 'ready');

function afterPowerLoss({ outcome, pods, lostNodes }: Evidence): ShopResult | undefined {
  if (lostNodes.length === 0) return { outcome: 'untested', reason: 'powerBack' };
  const onOneNode = APPS.flatMap((app) => {
    const nodes = ready(pods[0]!, app).map(({ node }) => node);
    return new Set(nodes).size === 1 ? [{ app, node: nodes[0]!, count: nodes.length }] : [];
  });
  const lost = onOneNode.find(({ node }) => lostNodes.includes(node));
  if (lost) {
    const isEvicted = !pods
      .at(-1)!
      .some(({ app, node, state }) => app === lost.app && node === lost.node && state !== 'terminating');
    return { outcome, reason: outcome === 'up' ? 'replaced' : isEvicted ? 'notReplaced' : 'lostAll', facts: lost };
  }
  if (outcome !== 'up') return undefined;
  return onOneNode[0] ? { outcome: 'lucky', reason: 'oneNode', facts: onOneNode[0] } : { outcome, reason: 'spread' };
}

function afterRelease({ outcome, pods, settings }: Evidence): ShopResult | undefined {
  const started = pods.flat().filter(({ isNew, state }) => isNew && state !== 'starting');
  const isFull = pods.at(-1)!.filter(({ isNew }) => !isNew).length >= ROUNDS.release.quota.pods;
  if (started.length === 0)
    return outcome === 'up' ? { outcome: 'untested', reason: isFull ? 'noRoom' : 'noRollout' } : undefined;
  if (ready(started, 'shop').length === 0) {
    if (outcome === 'up') return { outcome, reason: settings.readiness ? 'heldBack' : 'neverReady' };
    return ready(pods.at(-1)!, 'shop').length === 0 ? { outcome, reason: 'oldPodsGone' } : undefined;
  }
  if (outcome === 'up') return { outcome: 'lucky', reason: 'wasReady' };
  return { outcome, reason: settings.readiness ? 'probePassed' : settings.liveness ? 'onlyLiveness' : 'noProbe' };
}

function afterLoad({ outcome, pods, settings }: Evidence): ShopResult | undefined {
  const [before, after] = [ready(pods[0]!, 'shop'), ready(pods.at(-1)!, 'shop')];
  const cpu = after.reduce((sum, pod) => sum + pod.cpu, 0);
  const needed = PEAK_RATE * CPU_MS_PER_REQUEST;
  const facts = { cpu, needed, from: before.length, to: after.length };
  if (cpu === needed) return { outcome: outcome === 'up' ? 'lucky' : outcome, reason: 'noHeadroom', facts };
  if (cpu < needed) return { outcome, reason: settings.autoscaler ? 'notScaled' : 'tooLittleCpu', facts };
  if (outcome !== 'up') return undefined;
  return { outcome, reason: settings.autoscaler && facts.to > facts.from ? 'scaledUp' : 'enoughCpu', facts };
}

const explanations = { power: afterPowerLoss, release: afterRelease, load: afterLoad };

/** The result of a shop that wasn't serving yet when the failure began. Undefined for any other shop. */
export const lateResult = (id: string, first: ShopsMoment): ShopResult | undefined =>
  (first.shops[id]?.health ?? 'starting') === 'starting' ? { outcome: 'untested', reason: 'late' } : undefined;

/** `moments` are at least two, from the start of the failure to its end, and the shop must be in all of them. */
export function judge(round: RoundId, id: string, setup: ShopSetup, moments: readonly ShopsMoment[]): ShopResult {
  if (setup.problem === 'otherApp') return { outcome: 'untested', reason: 'otherApp' };
  const last = moments.at(-1)!;
  const fromUs = last.atUs - JUDGED_SECONDS * SECOND_US;
  const from = moments.slice(0, -1).find(({ atUs }) => atUs >= fromUs) ?? moments.at(-2)!;
  const answered = last.shops[id]!.answered - from.shops[id]!.answered;
  const failed = last.shops[id]!.failed - from.shops[id]!.failed;
  const outcome = answered === 0 ? 'down' : failed <= TOLERATED_SHARE * (answered + failed) ? 'up' : 'failing';
  const first = moments[0]!.shops[id]!;
  if (first.health === 'down' || APPS.some((app) => ready(first.pods, app).length === 0))
    return { outcome: outcome === 'up' ? 'untested' : outcome, reason: 'brokenBefore' };
  const pods = moments.map(({ shops }) => shops[id]!.pods);
  const lostNodes = last.nodes.filter(({ isPowered }) => !isPowered).map(({ name }) => name);
  return (
    explanations[round]({ outcome, settings: setup.settings, pods, lostNodes }) ?? { outcome, reason: 'unexplained' }
  );
}
