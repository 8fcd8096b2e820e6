// An action's result in words. They come from its record alone and are in the past tense, so they stay true.
import type { ActionRecord, ActionResult, Fate, StepKind, StormFault } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { formatNumber, translate } from '../../../i18n/index.ts';
import { faultTargetName } from '../../../kit/faults/index.ts';
import { describeStandIn } from '../../../kit/stand-ins/describe.ts';
import { compact } from '../../document/model.ts';
import type { StatusFacts } from '../facts.ts';
import {
  faultSentenceOf,
  faultTargetOf,
  isOfService,
  isUndo,
  nodesIn,
  podsIn,
  say,
  sayOf,
  stepOf,
  subjectOf,
  timeInWords,
  type Voice,
} from '../../../kit/steps/names.ts';
import { stepTimes } from '../../../kit/steps/steps.ts';

/** The first sentence is the headline. */
type Sentences = readonly (string | false | undefined)[];

interface Telling {
  readonly action: ActionRecord;
  readonly result: ActionResult;
  readonly voice: Voice;
  /** A text of the `results` namespace, with the action's name and duration. */
  readonly t: (key: string, values?: object) => string;
  /** The time that the list gives a step, or else its last one, for a sentence about that step. */
  readonly timeOf: (kind?: StepKind) => { readonly time: string };
  /** The requests that failed, as `failedIn` counts them. */
  readonly failed: number | undefined;
}

/** Failures that end this long before the result are worth a sentence. */
const EARLY_US = 30_000_000;

/** The most important first. */
const FATES: readonly Fate[] = ['gaveUp', 'emptied', 'kept', 'rerun', 'daemon'];

/** The lost pods that nothing replaced, and what the replacements have or lack. */
function fateSentences({ result: { unreplaced, fates }, voice, t }: Telling): Sentences {
  const about = (objects: readonly string[]) => ({ pods: podsIn({ objects, count: objects.length }, voice) });
  const shown = voice.hidesNames ? [] : FATES.filter((fate) => fates[fate]);
  return [
    unreplaced.length > 0 && t('bare', about(unreplaced)),
    ...shown.map((fate) => t(fate === 'kept' ? 'keptData' : fate, about([fates[fate]!]))),
  ];
}

/** Says that the replacements are new pods, if a ReplicaSet created them. */
function newNames(action: ActionRecord, voice: Voice): string | false {
  const created = stepOf(action, 'created');
  const isRenamed = created?.params['controller'] === 'ReplicaSet' && created.count === action.result?.newPods;
  return isRenamed && say(voice, 'results:newName', { count: created.count, pods: podsIn(created, voice) });
}

/** What became of the pods that the action created or deleted. */
function podSentences({ action, result, voice, t, timeOf }: Telling): Sentences {
  const count = result.newPods;
  if (stepOf(action, 'finished')) return [t('finished', timeOf())];
  if (count > 0) return [t(stepOf(action, 'listed')?.count === count ? 'serving' : 'ready', { count, ...timeOf() })];
  const gone = stepOf(action, 'deleted') ?? (action.kind === 'delete-pod' ? stepOf(action, 'stored') : undefined);
  if (gone) return [t('gone', { count: gone.count, pods: podsIn(gone, voice), ...timeOf() })];
  return [t(action.kind === 'delete' || action.params['verb'] === 'deleted' ? 'deleted' : 'stored')];
}

function rolloutSentences({ action, result, t }: Telling): Sentences {
  const count = result.newPods;
  const isKept = action.kind === 'rollback' && !stepOf(action, 'created') && !action.isShared && result.pods > 0;
  return [t(isUndo(action) ? 'rollback' : 'rollout'), count > 1 && t('rounds', { count }), isKept && t('oldPodsKept')];
}

function failureSentences(telling: Telling, attempt: StatusFacts['retry']): Sentences {
  const { action, result, voice, t, timeOf, failed } = telling;
  const { requests, params, atUs } = action;
  const isShared = requests?.isShared === true;
  const key = failed === 0 ? 'noneFailed' : !isShared ? 'failed' : failed ? 'inAll' : 'uncounted';
  const counted = requests !== undefined && t(key, { count: failed });
  if (result.unreplaced.length > 0) {
    const lost = { objects: result.unreplaced, count: result.unreplaced.length };
    const title = t('unreplaced', { count: lost.count, pods: podsIn(lost, voice) });
    return [title, ...fateSentences(telling), counted];
  }
  const isOff = /^(power-off|shutdown)$/.test(String(params['fault'])) && result.outcome === 'done';
  const { firstFailedUs = Infinity, lastFailedUs = Infinity } = requests ?? {};
  const waitedUs = Number(stepOf(action, 'tainted')?.params['seconds']) * SECOND_US;
  const waited = waitedUs > 0 && stepOf(action, 'evicted') && { wait: timeInWords(waitedUs, voice), context: 'waited' };
  const fates = fateSentences(telling);
  const isUrgent = counted && FATES.some((fate) => fate !== 'daemon' && result.fates[fate]);
  const repairedUs = Number(params['repairedUs']) - atUs;
  return [
    counted,
    key === 'inAll' && t('alongside'),
    attempt?.failed !== undefined && counted && t(attempt.first ? 'lastTime' : 'toBeat', { count: attempt.failed }),
    !isShared &&
      !attempt &&
      !fates.some(Boolean) &&
      lastFailedUs < result.atUs - EARLY_US &&
      t('early', { time: timeInWords(lastFailedUs - atUs, voice) }),
    // Lost data matters more than the time, unless that is the headline.
    ...(isUrgent ? fates : []),
    result.outcome === 'repaired' && t('repaired', { time: timeInWords(repairedUs, voice) }),
    result.newPods > 0
      ? t('recovered', { count: result.newPods, ...timeOf(), ...waited })
      : result.outcome === 'done' && !fates.some(Boolean) && t('nothingToReplace'),
    ...(isUrgent ? [] : fates),
    result.outcome === 'failed' && t('lostPods'),
    isOff && failed === 1 && result.newPods === 0 && firstFailedUs <= atUs && t('inTransit'),
  ];
}

function nodeSentences(telling: Telling): Sentences {
  const { action, result, voice, t, timeOf } = telling;
  const count = result.pods;
  const { zone, refused } = action.params;
  const removed = stepOf(action, 'removed') ?? stepOf(action, 'evicted');
  switch (action.kind) {
    case 'cordon':
      if (count > 0 && / drain /.test(action.line ?? '')) return [t('notDrained'), t('refused')];
      return [t('cordoned'), t('cordonText')];
    case 'drain':
      if (refused) return [t('notDrained'), t('left', { count: refused })];
      if (!removed) return [t('cordoned'), t('cordonText')];
      return [t('drained'), newNames(action, voice), ...fateSentences(telling), t('drainText')];
    case 'remove-node':
      return [t('removed'), newNames(action, voice), ...fateSentences(telling)];
    case 'add-node':
      return [
        t('joined', timeOf('node-ready')),
        t(count > 0 ? 'scheduled' : 'empty'),
        zone !== undefined && t('zone', { zone }),
      ];
    default: {
      const kept = Number(action.params['pods']);
      const pods = action.params['isTainted']
        ? t('stillTainted')
        : kept > 0
          ? t('kept', { count: kept })
          : t(action.params['isCordoned'] ? 'cordonText' : count > 0 ? 'scheduled' : 'empty');
      return [
        stepOf(action, 'node-ready') ? t('returned', timeOf('node-ready')) : t('reported', timeOf('reported')),
        ...fateSentences(telling),
        pods,
      ];
    }
  }
}

/** Tells a process's start apart from the wait for a Lease, which takes much longer. */
function startSentences({ action, result, voice, t, timeOf }: Telling): Sentences {
  const name = faultTargetOf(action, voice);
  if (action.steps.length <= 1) return [t('running', { name })];
  if (stepOf(action, 'candidate')) return [t('working', { name, ...timeOf() }), t('waitedForLease')];
  const elections = action.steps.filter(({ kind, params }) => kind === 'leader' && params['controller'] !== 'etcd');
  if (!stepOf(action, 'serving') || elections.length === 0) return [t('working', { name, ...timeOf() })];
  const isLater = result.atUs - stepOf(action, 'serving')!.atUs > 1_000_000;
  return [t('working', { name, ...timeOf('serving') }), elections.length > 1 && isLater && t('leadersBack')];
}

function processSentences(telling: Telling): Sentences {
  const { action, result, voice, t } = telling;
  if (action.kind === 'start') return startSentences(telling);
  const name = faultTargetOf(action, voice);
  if (result.outcome === 'repaired') return [t('wasDown', { name })];
  const [leader] = stepOf(action, 'leader')?.actors ?? [];
  return [leader ? t('tookOver', { other: leader.split('/')[0], ...telling.timeOf('leader') }) : t('standby')];
}

function loadSentences({ action, result, t, timeOf }: Telling): Sentences {
  const [count, rate] = [result.pods, formatNumber(Number(action.params['to']))];
  const rescaled = stepOf(action, 'rescaled');
  const scaling = rescaled && t('rescaled', rescaled.params);
  if (action.params['to'] === 0) return [t('noLoad'), scaling];
  if (stepOf(action, 'caught-up')) return [t('caughtUp', timeOf('caught-up')), scaling ?? t('podsThen', { count })];
  if (scaling) return [scaling];
  if (action.kind === 'autoscale') return [t('unscaled')];
  return [stepOf(action, 'busy') && count > 0 ? t('handled', { count, rate }) : t('got', { rate })];
}

/** The one sentence about a fault that the record doesn't follow. */
function faultSentence(action: ActionRecord, voice: Voice): string {
  const [{ params }, { language }] = [action, voice];
  const [fault, targets] = [String(params['fault']), String(params['targets'])];
  const standIn = describeStandIn(String(params['standIn']), targets, language);
  if (standIn !== undefined || !params['isStorm']) return standIn ?? faultSentenceOf(action, voice);
  const what = faultTargetName(fault, targets, language);
  return translate('status', language)(`storm.${fault as StormFault}`, { what });
}

function ownSentences(telling: Telling): Sentences {
  const { action, result, voice, t } = telling;
  const { kind, params } = action;
  if (kind === 'fault') return [faultSentence(action, voice)];
  if (result.outcome === 'superseded')
    return [t('superseded', { context: result.wait?.obstacle ? 'stuck' : result.wait?.kind })];
  if (result.outcome === 'dropped') return [t('dropped'), t('droppedText')];
  if (params['isBrief']) return [kind === 'load' ? loadSentences(telling)[0] : t('stored'), say(voice, 'brief')];
  if (/^(cordon|drain|remove-node|add-node|node-repair)$/.test(kind)) return nodeSentences(telling);
  if (kind === 'stop' || kind === 'start') return processSentences(telling);
  if (kind === 'load' || kind === 'autoscale') return loadSentences(telling);
  if (result.outcome === 'failed') {
    if (params['gaveUp'] === 'Job') return [t('jobFailed')];
    return params['gaveUp'] ? [t('deadline'), kind !== 'create' && t('noRollback')] : [t('lostPods')];
  }
  if (kind === 'rollout' || kind === 'rollback') return rolloutSentences(telling);
  if (kind === 'delete-pod' && result.newPods > 0)
    return [t('replaced', { count: result.newPods, ...telling.timeOf() }), newNames(action, voice)];
  const found = kind === 'expose' && stepOf(action, 'listed');
  if (found) return [found.count > 0 ? t('found', { count: found.count }) : t('foundNone')];
  if (params['verb'] === 'uncordoned') return [t('uncordoned')];
  if (isOfService(action) && result.newPods === 0) return [t(String(params['verb']))];
  return [...podSentences(telling), ...fateSentences(telling)];
}

/** Whether a rollout finished, and had a new pod in the Service before it deleted the last old one. */
const isSmoothRollout = (action: ActionRecord): boolean =>
  action.kind === 'rollout' &&
  action.result?.outcome === 'done' &&
  !stepOf(action, 'stuck') &&
  (stepOf(action, 'listed')?.atUs ?? Infinity) - (stepOf(action, 'deleted')?.untilUs ?? -Infinity) < 1_000_000;

/** The requests that failed in an action. Of the actions in one outage, only the last has a number: their total. */
export const failedIn = ({ id, requests }: ActionRecord, { outageTotals }: StatusFacts): number | undefined =>
  requests?.isShared ? outageTotals?.get(id) : requests?.failed;

/** Whether a rollout most likely lost requests because its old pods stopped before the nodes' rules had changed. */
export const stoppedEarly = (action: ActionRecord): boolean =>
  !!action.requests?.failed && !action.requests.isShared && isSmoothRollout(action);

/** The sentences of an action's result, the headline first and the least important last. */
export function resultSentences(
  action: ActionRecord,
  result: ActionResult,
  facts: StatusFacts,
  voice: Voice,
): string[] {
  const about = { name: subjectOf(action, voice), time: timeInWords(result.atUs - action.atUs, voice) };
  const t = (key: string, values: object = {}): string =>
    sayOf(action, voice, `results:${key}`, { ...about, ...values });
  const timeOf = (kind?: StepKind) => {
    const times = [...stepTimes(action)];
    const [, us] = (kind ? times.find(([step]) => step.kind === kind) : times.at(-1)) ?? [];
    return { time: timeInWords(us ?? ((kind && stepOf(action, kind)) ?? result).atUs - action.atUs, voice) };
  };
  const telling = { action, result, voice, t, timeOf, failed: failedIn(action, facts) };
  const isFollowed = result.outcome !== 'superseded' && result.outcome !== 'dropped';
  const attempt = facts.retry?.fault?.id === action.id && !facts.retry.flaw ? facts.retry : undefined;
  if (action.kind === 'node-failure' && (isFollowed || result.unreplaced.length > 0))
    return compact(...failureSentences(telling, attempt));
  // The requests that fail during a repair belong to what it repairs.
  const isRepair =
    action.kind === 'node-repair' || isOfService(action) || (action.kind === 'start' && action.requests?.isShared);
  const [failed, isShared] = isRepair ? [0, false] : [telling.failed ?? 0, action.requests?.isShared];
  const isEarly = stoppedEarly(action);
  const context = stepOf(action, 'caught-up') ? 'overload' : isEarly ? 'early' : undefined;
  const added = stepOf(action, 'requested') && stepOf(action, 'registered');
  const growth = added && t('grown', { nodes: nodesIn(added.objects, voice) });
  return compact(
    ...ownSentences(telling),
    growth,
    isOfService(action) && !!telling.failed && t('inAll', { count: telling.failed }),
    isShared && !failed && t('uncounted'),
    // The action that took over counts them too.
    failed > 0 && isFollowed && t(isShared ? 'together' : 'meanwhile', { count: failed, context }),
    isEarly && t('stoppedEarly'),
  );
}
