import { SECOND_US } from '../../../protocol/time.ts';
import type { DrillPlan, DrillReply, DrillRequest, Failure, FailureOutcome } from './types.ts';
import type { SessionFile, SimulationCommand } from '../../../protocol/index.ts';
import { startTrial } from './attempt.ts';
import { EndpointCounter, servicesByWorkload } from './endpoints.ts';
import { drainCommand } from './orders.ts';
import { outcomeOf } from './outcome.ts';
import { isAssumed, lackingNodeIn, resultFor } from './second-node.ts';
import { zoneOf } from './spread-fix.ts';
import { notTestedIn } from './not-tested.ts';
import { groupBy } from './collections.ts';
import { WorkloadCounter } from './working-pods.ts';
import { stuckPods, withoutPods } from './stuck-pods.ts';
import type { HeadlessCluster } from '../../../session/index.ts';

const COMMAND_SECONDS = 60;

/**
 * The nodes that have power, except those that run the simulated control plane. An imported control-plane node is an
 * ordinary node. `zone` is the name that the stage shows, and is unset without a zone label.
 */
function workersOf(cluster: HeadlessCluster): { readonly name: string; readonly zone: string | undefined }[] {
  return cluster.machines().flatMap(({ name, zone, isWorker, isPowered }) => {
    const node = isWorker && isPowered ? cluster.object(`nodes/${name}`) : undefined;
    return node ? { name, zone: zoneOf(node) && zone } : [];
  });
}

/** Lists the failures to try, and the state of the cluster before them. */
export function planDrill(session: SessionFile): DrillPlan {
  const { cluster } = startTrial(session);
  const workers = workersOf(cluster);
  const zones = [
    ...groupBy(
      workers.filter(({ zone }) => zone),
      ({ zone }) => zone!,
    ),
  ];
  const [{ services }, { workloads }] = [new EndpointCounter(cluster), new WorkloadCounter(cluster)];
  const selecting = servicesByWorkload(cluster, services, cluster.pods());
  return {
    failures: [
      ...workers.map(({ name }): Failure => ({ kind: 'node', target: name })),
      ...zones.map(([target]): Failure => ({ kind: 'zone', target })),
      ...workers.map(({ name }): Failure => ({ kind: 'drain', target: name })),
    ],
    onlyNodes: Object.fromEntries(zones.flatMap(([zone, own]) => (own.length === 1 ? [[zone, own[0]!.name]] : []))),
    workloads: Object.fromEntries([...workloads.keys()].map((id) => [id, selecting.get(id) ?? []])),
    notTested: notTestedIn(cluster, new Set(workloads.keys())),
    services: Object.fromEntries([...services].map(([name, { before }]) => [name, before])),
    notReady: stuckPods(cluster).map(withoutPods),
  };
}

/** Tries one failure of the session's plan. Throws a RangeError if it has no such target. */
export function tryFailure(
  session: SessionFile,
  { kind, target }: Failure,
  start = startTrial(session),
): FailureOutcome {
  const nodes = workersOf(start.cluster)
    .filter(({ name, zone }) => (kind === 'zone' ? zone : name) === target)
    .map(({ name }) => name);
  if (nodes.length === 0) throw new RangeError(`no running worker node matches the ${kind} target "${target}"`);
  const command: SimulationCommand =
    kind === 'drain'
      ? drainCommand(target)
      : { type: 'fault', fault: 'power-off', target: kind === 'zone' ? nodes : target };
  const commands = [{ atUs: start.cluster.nowUs, command }];
  return { kind, target, ...outcomeOf(session, start, { kind, nodes, commands }) };
}

/** Runs commands one after the other, and returns the session once the cluster has settled. Repeats are skipped. */
export function applyFix(
  session: SessionFile,
  commands: readonly SimulationCommand[],
): { readonly session: SessionFile; readonly errors?: readonly string[] } {
  const { cluster, settler } = startTrial(session);
  const errors: string[] = [];
  for (const command of new Map(commands.map((one) => [JSON.stringify(one), one])).values()) {
    const isAdded = command.type === 'fault' && command.fault === 'add-node';
    if (isAdded && cluster.machines().some(({ name }) => name === String(command.target))) continue;
    const call = cluster.execute(command);
    for (let seconds = 0; seconds < COMMAND_SECONDS && !call.result; seconds++) cluster.advance(SECOND_US);
    if (call.result?.exitCode !== 0) errors.push(call.result?.stderr.trim() ?? 'the API server did not answer');
  }
  // A rollout pauses for minReadySeconds after each pod.
  const workloads = [...cluster.objects('deployments'), ...cluster.objects('statefulsets')];
  settler.settle(Math.max(0, ...workloads.map(({ spec }) => spec.minReadySeconds ?? 0)) * SECOND_US);
  const { arrivesAt, ...rest } = session;
  return {
    session: { ...rest, commands: cluster.session.commands, playheadUs: cluster.nowUs },
    ...(errors.length > 0 && { errors }),
  };
}

/** Tries a failure, and then again with a second node in the zone if pods may lack only that. */
function explainFailure(session: SessionFile, failure: Failure): FailureOutcome {
  const start = startTrial(session);
  const outcome = tryFailure(session, failure, start);
  const peer = failure.target;
  const isMadeUp = isAssumed(session, peer);
  const workloads = lackingNodeIn(start.cluster, outcome, isMadeUp);
  if (workloads.length === 0) return outcome;
  const larger = applyFix(session, [{ type: 'fault', fault: 'add-node', target: 'second-node-in-zone', peer }]);
  if (larger.errors) return outcome;
  const again = tryFailure(larger.session, failure);
  const place = { zone: zoneOf(start.cluster.object(`nodes/${peer}`)!)!, isAssumed: isMadeUp };
  const secondNode = workloads.map((workload) => ({ workload, ...place, result: resultFor(workload, again) }));
  return { ...outcome, secondNode };
}

/** Answers one step of a drill. Every lazy module of the simulation must be loaded first, as `preload.ts` does. */
export function answerDrill(request: DrillRequest): DrillReply {
  const { session } = request;
  if (request.step === 'plan') return { step: 'plan', plan: planDrill(session) };
  if (request.step === 'fix') return { step: 'fix', ...applyFix(session, request.commands) };
  return { step: 'failure', outcome: (request.isTrial ? tryFailure : explainFailure)(session, request.failure) };
}
