// Explains a failure that reached its sender through calls between workloads.
import type { CauseId } from '../../../../diagnosis/model.ts';
import { isOneOf } from '../../../../protocol/collections.ts';
import { topOwnerKeyOf } from '../../../../read-cluster/owners.ts';
import { type Language, translate } from '../../../i18n/index.ts';
import { isFailingCall, isOnlyGuessedAt, workloadCalls } from '../../../state/queries/calls.ts';
import { keyOf, nameIn } from '../../../../read-cluster/objects.ts';
import type { World } from '../../../../world/world.ts';
import type { ClusterProblem } from './diagnose.ts';
import { shareOf } from './failures.ts';
import type { RequestSigns } from './request-signs.ts';
import type { diagnosis } from './text/en.ts';

type Reason = keyof typeof diagnosis.chain.because;

/** The root causes that each short reason stands for. */
const REASONS: readonly (readonly [Reason, ...CauseId[]])[] = [
  ['cannotStart', 'claim', 'unknownImage'],
  ['crashes', 'crashLoop', 'completes', 'liveness'],
  ['memory', 'oomKilled'],
  ['noPods', 'scaledToZero', 'selector', 'quota', 'admission'],
  ['port', 'targetPort', 'servicePort'],
  ['policy', 'policy'],
  ['name', 'unknownName', 'dnsDown', 'noService'],
  ['errors', 'httpError'],
  ['slow', 'overload', 'overloaded', 'hung', 'noAnswer'],
];

export interface Chain {
  /** The symptom and its cause, in one sentence. */
  readonly title: string;
  /** Who calls whom. */
  readonly path: string;
  /** That the failing call is a guess, and that guesses keep the failure from reaching the users. */
  readonly remarks: readonly (string | false)[];
  /** The key of a pod that makes that guess. */
  readonly guesser: string | undefined;
  /** The key of the object that most likely needs a change. */
  readonly culprit: string | undefined;
}

function reasonOf({ cause, because, signs }: ClusterProblem): Reason {
  if (because?.symptom === 'cannotStart' && because.cause.id !== 'notReady') return 'cannotStart';
  const reason = REASONS.find(([, ...ids]) => ids.includes((because?.cause ?? cause).id))?.[0];
  if (reason === 'policy' && (signs as RequestSigns).stop.host) return 'dnsPolicy';
  return reason ?? (cause.id === 'noEndpoints' ? 'notReady' : 'unreachable');
}

function culpritOf(
  reason: Reason,
  { key, values, service, hasLostPods }: RequestSigns,
  callee: string | undefined,
): string | undefined {
  if (reason === 'policy' || reason === 'dnsPolicy')
    return `networkpolicies/${values['namespace']}/${values['policy']}`;
  if (reason === 'port') return service && key;
  // No edit brings back the pods of a failed node.
  if (hasLostPods && reason === 'notReady') return undefined;
  return isOneOf(reason, 'cannotStart', 'crashes', 'memory', 'notReady') ? callee : undefined;
}

/** Undefined unless the request failed in a call that one of the user's workloads made. */
export function chainOf(problem: ClusterProblem, world: World, atUs: number, language: Language): Chain | undefined {
  const { requests } = problem;
  const signs = problem.signs as RequestSigns;
  if (!requests || !signs.stop.callers?.length || problem.cause.id === 'recovering') return undefined;
  const t = translate('diagnosis', language);
  const { stop, target, workloads } = signs;
  const callers = stop.callers!;
  const all = workloadCalls(world, atUs);
  const failing = all.filter((one) => one.from === callers.at(-1) && isFailingCall(one));
  const call = failing.find(
    ({ service, host, ip }) =>
      service === `services/${stop.service}` || ip === stop.ip || host.split('.')[0] === stop.host?.split('.')[0],
  );
  const callee = target ? topOwnerKeyOf(world, target) : workloads[0] && keyOf(workloads[0]);
  const to = stop.host ?? (callee ? nameIn(callee) : String(signs.values['name'] ?? call?.host ?? stop.ip));
  const names = [...callers.map(nameIn), to];
  const reason = reasonOf(problem);
  const values = { from: names.at(-2)!, to };
  // The sentence names no Service, so it can give a number only if that is the share of all requests.
  const share = 'share' in requests && shareOf(requests.isOnly ? requests.share : 0);
  const symptom = share ? t(`chain.share.${share.key as 'oneIn'}`, share) : t('chain.call', { from: names[0]! });
  const steps = callers.map((_, at) => t('chain.step', { from: names[at]!, to: names[at + 1]! }));
  const guess = call?.guessedFrom !== undefined && t('chain.guess', { ...values, source: call.guessedFrom });
  const unnoticed = !share && isOnlyGuessedAt(world, all, callers[0]!) && t('chain.unnoticed', { name: names[0]! });
  return {
    title: t('chain.title', { symptom, because: t(`chain.because.${reason}`, values) }),
    path: t('chain.path', { steps: steps.join(t('chain.and')) }),
    remarks: [guess, unnoticed],
    guesser: call?.guessedFrom === undefined ? undefined : call.pods[0],
    culprit: culpritOf(reason, signs, callee),
  };
}
