// Which events a step plays slowly: those in its `slow` field, or else those that its conditions are about.
import type { Cue } from '../../../protocol/index.ts';
import { resourceOf } from './conditions/objects.ts';
import { isTask, viewOfStep, type Step } from './lesson.ts';
import type { SlowEvent, Test } from './schema.ts';
import { fillAll, type Values } from './values.ts';

/** Even a named event stops playing slowly after this many times, so that a wait that can't end still times out. */
const NAMED_LIMIT = 30;
const DERIVED_LIMIT = 6;
/** The packets of about one request and its DNS lookup. */
const REQUEST: Cue = { pattern: '^request\t', limit: 8 };

/** By resource, the decisions that a wait for such objects is usually about. */
const DECISIONS: Readonly<Record<string, readonly string[]>> = {
  deployments: ['deployment.scaled'],
  replicasets: ['deployment.scaled'],
  horizontalpodautoscalers: ['horizontalpodautoscaler.rescaled'],
  jobs: ['cronjob.started', 'job.backoff', 'job.finished'],
  nodes: ['nodelifecycle.unknown', 'kubelet.node-registered'],
  endpointslices: ['endpointslice.updated'],
  persistentvolumeclaims: ['persistentvolume.bound'],
  services: ['cloud-controller-manager.load-balancer-ensured'],
};

const ANY = '[^\t]*';

/** The expression for a name that can end in `*`. */
const nameOf = (name = '*'): string => name.replace(/[.+?^${}()|[\]\\]|\*(?!$)/g, '\\$&').replace(/\*$/, ANY);

const actorOf = (name?: string): string => `(${ANY}/)?${nameOf(name)}`;

/** Matches an object's key, such as `pods/default/web`, and an Event's subject, such as `pod/web`. */
function objectOf(reference?: string): string {
  if (reference === undefined) return ANY;
  const [kind = '', name] = reference.split('/');
  return `${nameOf(resourceOf(kind).replace(/(ie|e)?s$/, ''))}(y|e|s|es|ies)?/${actorOf(name)}`;
}

function fieldsOf({ decision, event, fault, probe, users, message, about }: SlowEvent): readonly string[] {
  if (decision !== undefined) return ['why', nameOf(decision), objectOf(about)];
  if (event !== undefined) return ['event', nameOf(event), objectOf(about)];
  if (probe !== undefined) return ['probe', probe, objectOf(about)];
  if (fault !== undefined) return ['fault', fault, nameOf(about)];
  if (users !== undefined) return ['failed-requests', '', nameOf(users.includes('/') ? users : `default/${users}`)];
  const { method, about: subject, from, to } = message!;
  return ['(message|request)', nameOf(method), objectOf(subject), actorOf(from), actorOf(to)];
}

const cueOf = (event: SlowEvent, limit: number): Cue => ({ pattern: `^${fieldsOf(event).join('\t')}(\t|$)`, limit });

const leavesOf = (test: Test): readonly Test[] =>
  test.not ? [] : ((test.any ?? test.all)?.flatMap(leavesOf) ?? [test]);

/** The cues for a condition on what has happened. */
function historyCues(test: Test): readonly Cue[] {
  const { decision, event, fault, message, users, answered, machine, link, process } = test;
  if (test.exists === false) return [];
  // A repeated Event is no news.
  if (event !== undefined) return [cueOf(test, 1)];
  if (decision ?? fault ?? message) return [cueOf(test, DERIVED_LIMIT)];
  if (users !== undefined && answered === undefined) return [cueOf({ users }, 1)];
  return (machine ?? link ?? process) ? [{ pattern: '^fault\t', limit: 1 }] : [];
}

function podDecisions({ exists, status = '', ready, node }: Test): readonly string[] {
  if (exists === false) return ['kubelet.killing'];
  if (status.includes('Pull')) return ['kubelet.image-pull-back-off'];
  if (status.includes('BackOff')) return ['kubelet.back-off'];
  if (status === 'Pending') return ['kube-scheduler.failed'];
  if (status === 'Terminating') return ['tainteviction.evicted'];
  if (ready === false) return ['kubelet.probe'];
  return [ready ? 'kubelet.ready' : node === undefined ? 'kubelet.started-container' : 'kube-scheduler.bound*'];
}

/** The cues for a condition on objects: the first of each decision that would lead there. */
function stateCues(test: Test, showsPods: boolean): readonly Cue[] {
  if (test.get === undefined) return [];
  const resource = resourceOf(test.get.split('/')[0]!);
  if (resource === 'pods')
    return showsPods ? podDecisions(test).map((decision) => cueOf({ decision, about: test.get }, 1)) : [];
  return Object.hasOwn(DECISIONS, resource) ? DECISIONS[resource]!.map((decision) => cueOf({ decision }, 1)) : [];
}

const namedCues = ({ slow }: Step, values: Values): readonly Cue[] | undefined =>
  slow && fillAll(slow, values).map((event) => cueOf(event, event.users === undefined ? NAMED_LIMIT : 1));

/** What plays slowly on the way to a step. */
export function cuesBefore(step: Step, values: Values): readonly Cue[] {
  const named = namedCues(step, values);
  // A step with a `message` animates it once it's shown.
  if (named || step.message) return named ?? [];
  const tests = fillAll(step.wait, values).flatMap(leavesOf);
  // A task or a question usually waits only for the state that it needs, and so does a step that starts its own pods.
  const isRevealed = step.reveal !== undefined;
  const isSubject = isRevealed || (!isTask(step) && !step.choices);
  const states = isSubject ? tests.flatMap((test) => stateCues(test, isRevealed || step.setup.length === 0)) : [];
  const isScenery = step.setup.length > 0 && !isSubject;
  return [...(isScenery ? [] : tests.flatMap(historyCues)), ...states];
}

/** What plays slowly while the learner's commands take effect in a step. */
export function cuesDuring(step: Step, values: Values): readonly Cue[] {
  const tests = fillAll(step.check, values).flatMap(leavesOf);
  const sendsRequest = viewOfStep(step) === 'network' && tests.some(({ command, output }) => command ?? output);
  return namedCues(step, values) ?? [...tests.flatMap(historyCues), ...(sendsRequest ? [REQUEST] : [])];
}
