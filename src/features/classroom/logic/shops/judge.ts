// Decides how a shop did from its users' requests, and why from its pods.
import type { RoundId, ShopPod, ShopResult, ShopSetup, ShopsMoment } from '../../../../protocol/host/class-shops.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { APPS, CPU_MS_PER_REQUEST, JUDGED_SECONDS, PEAK_RATE, ROUNDS } from './rounds.ts';

/** A shop is up if at most this share of the judged requests failed. Random bursts cost even a good shop a few. */
const TOLERATED_SHARE = 0.02;

/** A change from just before the failure has its pods by now, and Kubernetes hasn't yet noticed a lost node. */
const SETTLED_US = 20 * SECOND_US;
/** With a toleration up to this many seconds, a lost pod can be replaced before the shop is judged. */
const SHORT_TOLERATION = 15;

interface Evidence extends ShopSetup {
  readonly outcome: 'up' | 'failing' | 'down';
  /** How many of the judged requests failed. */
  readonly percent: number;
  /** The shop's pods after `SETTLED_US`. */
  readonly settled: readonly ShopPod[];
  /** The shop's pods at each moment of the failure. */
  readonly pods: readonly (readonly ShopPod[])[];
  readonly lostNodes: readonly string[];
}

const ready = (pods: readonly ShopPod[], app: ShopPod['app']): ShopPod[] =>
  pods.filter((pod) => pod.app === app && pod.state === 'ready');

function afterPowerLoss({ outcome, pods, settled, lostNodes, tolerations }: Evidence): ShopResult | undefined {
  if (lostNodes.length === 0) return { outcome: 'untested', reason: 'powerBack' };
  // A pod that was about to start on the lost node would have counted if another node had failed.
  const isPlaced = ({ state, node }: ShopPod) =>
    state === 'ready' || (state === 'starting' && lostNodes.includes(node));
  const onOneNode = APPS.flatMap((app) => {
    const nodes = settled.filter((pod) => pod.app === app && isPlaced(pod)).map(({ node }) => node);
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
  if (onOneNode.length === 0) return { outcome, reason: 'spread' };
  const exposed = onOneNode.find(({ app }) => (tolerations?.[app] ?? Infinity) > SHORT_TOLERATION);
  return exposed
    ? { outcome: 'lucky', reason: 'oneNode', facts: exposed }
    : { outcome: 'untested', reason: 'missed', facts: onOneNode[0]! };
}

function afterRelease({ outcome, pods, settings, problem }: Evidence): ShopResult | undefined {
  if (problem === 'probe' && outcome === 'up') return { outcome: 'untested', reason: 'wrongProbe' };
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

function afterLoad({ outcome, pods, settings, percent }: Evidence): ShopResult | undefined {
  const [before, after] = [ready(pods[0]!, 'shop'), ready(pods.at(-1)!, 'shop')];
  const cpu = after.reduce((sum, pod) => sum + pod.cpu, 0);
  const needed = PEAK_RATE * CPU_MS_PER_REQUEST;
  const facts = { cpu, needed, percent, from: before.length, to: after.length };
  if (settings.autoscaler && cpu < needed && pods.at(-1)!.length >= ROUNDS.load.quota.pods)
    return { outcome, reason: 'noRoomToScale', facts };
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
  const { problem, culprit } = setup;
  // Pods can outlive their Deployment, and then its absence explains nothing.
  const isCutOff = culprit && (culprit.kind === 'Service' || ready(last.shops[id]!.pods, culprit.app).length === 0);
  if (isCutOff && outcome === 'down' && (problem === 'missing' || problem === 'selector'))
    return { outcome, reason: problem, facts: culprit };
  const app = APPS.find((one) => ready(first.pods, one).length === 0);
  if (app || first.health === 'down')
    return {
      outcome: outcome === 'up' ? 'untested' : outcome,
      ...(app ? { reason: 'noPod', facts: { app } } : { reason: 'brokenBefore' }),
    };
  const result = explanations[round]({
    ...setup,
    outcome,
    percent: answered === 0 ? 100 : Math.round((1000 * failed) / (answered + failed)) / 10,
    settled: moments.findLast(({ atUs }) => atUs <= moments[0]!.atUs + SETTLED_US)!.shops[id]!.pods,
    pods: moments.map(({ shops }) => shops[id]!.pods),
    lostNodes: last.nodes.filter(({ isPowered }) => !isPowered).map(({ name }) => name),
  });
  return result ?? { outcome, reason: 'unexplained' };
}
