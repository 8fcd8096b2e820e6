// How an action, its objects and its times are named.
import type { ActionRecord, ActionStep, StepKind } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { formatDuration, formatNumber, translate, type Language } from '../../i18n/index.ts';
import { describeFault } from '../faults/index.ts';
import { processName } from '../failures/stopped.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';

/** What the wording of an action depends on, apart from its record. */
export interface Voice {
  readonly language: Language;
  /** Objects are counted instead of named, because students chose some of the names. */
  readonly hidesNames?: boolean | undefined;
  /** The names that need their namespace, because workloads in several have them. */
  readonly twins?: ReadonlySet<string> | undefined;
}

/** The keys are built from a record's kinds, so their type can't be checked. `tests/guide/action-steps.test.ts` does that. */
export const say = ({ language }: Voice, key: string, values: object = {}): string =>
  translate('steps', language)(key as 'label', { ...values });

/** Like `say`, for a sentence whose verb has to agree with the action's subjects. */
export const sayOf = ({ count }: ActionRecord, voice: Voice, key: string, values: object): string =>
  say(voice, key, { ...(count > 1 && { context: 'many' }), ...values });

/** The sentence about a fault that was applied to its targets. */
export const faultSentenceOf = ({ params }: ActionRecord, { language }: Voice): string =>
  describeFault(String(params['fault']), String(params['targets']), language);

export const stepOf = ({ steps }: ActionRecord, kind: StepKind): ActionStep | undefined =>
  steps.find((step) => step.kind === kind);

/** A span of virtual time in words. A short one has tenths of a second. */
export function timeInWords(us: number, voice: Voice): string {
  if (us < 50_000) return say(voice, 'instant');
  if (us >= 9_950_000) return formatDuration(us, voice.language);
  const seconds = Math.round(us / 100_000) / 10;
  return seconds.toLocaleString(voice.language, { style: 'unit', unit: 'second', unitDisplay: 'long' });
}

/** One pod's name as code, or the number of pods. */
export function podsIn({ objects, count }: Pick<ActionStep, 'objects' | 'count'>, voice: Voice): string {
  const isNamed = count === 1 && !voice.hidesNames;
  return isNamed ? `\`${shortPodName(nameIn(objects[0]))}\`` : say(voice, 'pods', { count });
}

const listIn = (names: readonly string[], { language }: Voice): string =>
  language === 'ko' ? names.join(', ') : new Intl.ListFormat(language).format(names);

/** Up to two nodes by name, or else their number. */
export function nodesIn(keys: readonly string[], voice: Voice): string {
  const names = keys.filter((key) => key.startsWith('nodes/')).map(nameIn);
  return names.length > 2 ? say(voice, 'nodes', { count: names.length }) : listIn(names.sort(), voice);
}

export const processesIn = (ids: readonly string[], voice: Voice): string => listIn(ids.map(processName), voice);

export function serviceIn(keys: readonly string[], voice: Voice): string {
  if (keys.length > 1) return say(voice, 'services');
  return voice.hidesNames ? say(voice, 'aService') : say(voice, 'service', { name: nameIn(keys[0]) });
}

export const controllerIn = (kind: unknown, voice: Voice): string =>
  say(voice, `controller.${String(kind)}`, { defaultValue: say(voice, 'controller.other', { kind }) });

/** The name of what an action is about. */
export function subjectOf({ kind, subjects, count }: ActionRecord, voice: Voice): string {
  const [first = ''] = subjects;
  const isProcess = (kind === 'stop' || kind === 'start') && !first.startsWith('nodes/');
  const own = voice.twins?.has(nameIn(first)) ? first.slice(first.indexOf('/') + 1) : nameIn(first);
  const name = isProcess ? processName(first) : first.startsWith('pods/') ? shortPodName(nameIn(first)) : own;
  if (count === 1) return name;
  if (isProcess ? count > 2 : count > subjects.length || !subjects.every((key) => key.startsWith('nodes/')))
    return say(voice, 'more', { name, count: count - 1 });
  return isProcess ? processesIn(subjects, voice) : nodesIn(subjects, voice);
}

/** What a fault was done to. That of a node may have hit only its kubelet. */
export function faultTargetOf(action: ActionRecord, voice: Voice): string {
  const actors = stepOf(action, 'fault')?.actors ?? [];
  const isKubelet = actors.length === 1 && actors[0]!.endsWith('/kubelet');
  return isKubelet ? processesIn(actors, voice) : subjectOf(action, voice);
}

/** Adds the nodes that were down already to a text about a node's failure. */
export const withEarlier = ({ params: { after } }: ActionRecord, text: string, voice: Voice): string =>
  after === undefined ? text : say(voice, 'after', { text, nodes: nodesIn(String(after).split(','), voice) });

/** Whether an action adds or removes a node's out-of-service taint. */
export const isOfService = ({ params }: ActionRecord): boolean => /^(in|out-of)-service$/.test(String(params['verb']));

/** Whether the user asked for a rollback. Any other command that leads to an earlier template is told as a rollout. */
export const isUndo = ({ kind, line = 'undo' }: ActionRecord): boolean =>
  kind === 'rollback' && /\b(undo|rollback)\b/.test(line);

function rolloutVariant({ kind, params, line = '' }: ActionRecord): string | undefined {
  if (line.includes('rollout restart')) return 'restart';
  return params['image'] === undefined ? undefined : kind === 'rollback' ? 'earlier' : 'image';
}

/** What was done, as a label. Undefined for a fault that has no more to say than its headline. */
export function actionName(action: ActionRecord, voice: Voice, before?: ActionRecord): string | undefined {
  const { kind, params } = action;
  const { fault, verb, from, to, objectKind, isStorm, wholeZone } = params;
  if (kind === 'fault') return undefined;
  if (fault !== undefined && isStorm) return faultSentenceOf(action, voice).slice(0, -1);
  if (fault !== undefined)
    return withEarlier(action, say(voice, `name.${fault}`, { name: wholeZone ?? faultTargetOf(action, voice) }), voice);
  const name = subjectOf(action, voice);
  if (kind.startsWith('roll') && !isUndo(action))
    return say(voice, 'name.rollout', { name, context: rolloutVariant(action) });
  // Its steps leave out the pods of the change that came just `before` it.
  const isAgain =
    kind === 'scale' &&
    before?.kind === kind &&
    before.params['to'] === from &&
    (before.result?.atUs ?? Infinity) > action.atUs;
  const context = kind === 'load' ? (Number(to) > Number(from) ? 'up' : 'down') : isAgain ? 'again' : verb;
  return say(voice, `name.${kind}`, { name, to, rate: formatNumber(Number(to)), kind: objectKind, context });
}
