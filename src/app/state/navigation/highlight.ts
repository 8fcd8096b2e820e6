import { createStore } from 'zustand/vanilla';
import { resourceOfKind } from '../../../protocol/teaching/stage-names.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import type { StepMoment } from '../time/step-view.ts';

/** One side of a mistake, such as `port: 80`. */
export interface ValueTag {
  /** Its object's key, and then those of the objects to put it beside if that isn't drawn. It then shows `name` too. */
  readonly keys: readonly string[];
  readonly name: string;
  readonly text: string;
  readonly tone: 'bad' | 'wait';
}

export interface HighlightState {
  readonly tags?: readonly ValueTag[] | undefined;
  /** The key of the object under the pointer, on the stage or in the guide's text. */
  readonly hovered: string | null;
  /** What the guide's step is about, as kubectl names it: `configmap/greeting`, or `configmap` for all of them. */
  readonly shown: readonly string[];
  /** The names in `shown` that are there only as a question's choices. */
  readonly offered?: readonly string[] | undefined;
  /** The ID of the action that the guide lists, or null if it lists none. Undefined while the guide shows something else. */
  readonly listedAction?: number | null | undefined;
  /** The step that the user has selected, in "What happened" or on the stage. */
  readonly selectedStep?: { readonly action: number; readonly id: string } | undefined;
  /** Set while the stage shows the time of that step. Only `StepView` changes it. */
  readonly moment?: StepMoment | undefined;
  /** The actor IDs and object keys of that step. */
  readonly step?: readonly string[];
  /** What happened before this time doesn't count for the guide's step, so the History view starts here. */
  readonly sinceUs?: number | undefined;
  /** When a lesson had repaired its cluster. The users' chart leaves out the failures before that. */
  readonly recoveredUs?: number | undefined;
  /** The previous slide's moment. The stage doesn't present what happened up to then as new. */
  readonly previousSlideUs?: number | undefined;
  /** When the events that a lesson's step is about began. */
  readonly stepFromUs?: number | undefined;
  /** Set if the step explains what has happened since this time. The stage keeps what was deleted or replaced since. */
  readonly explainsFromUs?: number | undefined;
  /** When the lesson's latest setup ended. It's Infinity while one runs. */
  readonly setupUntilUs?: number | undefined;
  /** A slide has asked for a prediction, so the stage doesn't announce what will happen. */
  readonly awaitsAnswer?: boolean;
  /** The learner names who acts next. Travelers are drawn even so, but nothing says what a component is for. */
  readonly asksForActor?: boolean;
  /** A lesson's step asks a question, which a traveler or an action's numbers could answer. */
  readonly isAsking?: boolean;
  /** A goal is solved, so the stage shows the result and not the alternatives. */
  readonly isSolved?: boolean;
  /** The time that a recording covers. Charts show it instead of the latest events, and count from its start. */
  readonly period?: Period;
}

export interface Period {
  readonly fromUs: number;
  readonly toUs: number;
  /** Another recording is drawn beside it, so a view keeps to what both have room for. */
  readonly isCompared?: boolean;
}

/** What the stage highlights apart from the selection. */
export const createHighlight = () => createStore<HighlightState>()(() => ({ hovered: null, shown: [] }));

/** Whether a name matches a pattern, which can end in `*`. A missing pattern matches every name. */
const matchesName = (pattern: string | undefined, name: string): boolean =>
  pattern === undefined || (pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : pattern === name);

/** The components that are named differently in the simulation, or that a detail belongs to. */
const COMPONENTS = new Map([
  ['users', 'traffic'],
  ['crio', 'containerd'],
  ['dockerd', 'containerd'],
  ['cri', 'containerd'],
  ['rules', 'kube-proxy'],
  ['watch', 'kube-apiserver'],
  ['etcd/keys', 'etcd'],
  ['kube-apiserver/stages', 'kube-apiserver'],
]);

function refersToActor(reference: string, id: string): boolean {
  const [wanted, node] = (COMPONENTS.get(reference) ?? reference).split('/');
  const [machine = '', component = '', rest] = id.split('/');
  if (rest !== undefined || resourceOfKind(machine) || resourceOfKind(wanted!)) return false;
  return (COMPONENTS.get(component) ?? component) === wanted && matchesName(node, machine);
}

/** Whether a reference such as `pvc`, `pod/web-*`, `secret/team-a/key` or `kubelet` names an object key or actor ID. */
export function refersTo(reference: string, key: string): boolean {
  if (refersToActor(reference, key)) return true;
  const [kind = '', ...path] = reference.split('/');
  const { resource, namespace, name } = splitObjectKey(key);
  if ((resourceOfKind(kind) ?? `${kind}s`) !== resource || !matchesName(path.at(-1), name)) return false;
  // A kind alone means the user's own objects.
  return path.length === 2 ? path[0] === namespace : path.length === 1 || namespace !== 'kube-system';
}

/** Whether the guide's step or the pointer highlights an object. */
export const isHighlighted = ({ hovered, shown, step }: HighlightState, key: string): boolean =>
  hovered === key || step?.includes(key) || shown.some((reference) => refersTo(reference, key));

/** Whether the step names an actor. Being a choice doesn't count, because its decisions could give the answer away. */
export const keepsDecisionsOf = (
  actor: string,
  { shown, offered }: Pick<HighlightState, 'shown' | 'offered'>,
): boolean => shown.some((name) => refersTo(name, actor) && !offered?.includes(name));

/**
 * Whether something that an actor did belongs to an earlier step or slide, so that the stage leaves it out. A step that
 * names the actor keeps it, and so does a look at the time before the step.
 */
export function isFromEarlierStep(
  { atUs, actor }: { readonly atUs: number; readonly actor: string },
  state: Pick<HighlightState, 'previousSlideUs' | 'stepFromUs' | 'shown' | 'offered'>,
  nowUs: number,
): boolean {
  const { previousSlideUs = -1, stepFromUs = 0 } = state;
  const isEarlier = atUs <= previousSlideUs || (atUs < stepFromUs && stepFromUs <= nowUs);
  return isEarlier && !keepsDecisionsOf(actor, state);
}
