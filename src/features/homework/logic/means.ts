import type { FaultType, LoggedCommand, SimulationCommand } from '../../../protocol/index.ts';
import {
  type Action,
  actionOf,
  type ClusterView,
  commandOf,
  describeAction,
  fillAll,
  isTask,
  type Lesson,
  isSameCommand,
  SETUP_TERMINAL,
  type Step,
  type Visit,
} from '../../lesson/logic/index.ts';

// A means is a way to change the cluster: a fault's type, `traffic`, `api`, `ssh`, `etcdctl`, or `kubectl VERB`.
// No lesson allows `stand-in`, `behavior` or `past`, which stands for changing the cluster before the lesson's start.

/** The first thing that a student did with means that the lesson doesn't allow. */
export interface Violation {
  /** The index of the step in which it happened. */
  readonly step: number;
  readonly atUs: number;
  readonly means: string;
}

/** Faults that a task's `check` can't be expected to tell apart. */
const ALIKE: readonly (readonly FaultType[])[] = [
  ['power-off', 'shutdown'],
  ['stop', 'crash'],
  ['start', 'restart'],
];
/** Each rewind to the first step moves its start back by 1 µs. */
const START_SLACK_US = 1_000;
const NOT_FAULTS = /^(traffic|stand-in|behavior|api|ssh|etcdctl|kubectl .*)$/;
const HELM_VERBS: Readonly<Record<string, RegExp>> = {
  'kubectl apply': /\s(install|upgrade|rollback)\s/,
  'kubectl delete': /\s(uninstall|un|del|delete)\s/,
};

/** The means of a kubectl command line. A word after a flag may be the flag's value or the verb, so both count. */
function meansOfKubectl(line: string): string[] {
  // Helm mustn't be a way around a forbidden verb.
  if (/^\S*helm\s/.test(line)) return Object.keys(HELM_VERBS).filter((means) => HELM_VERBS[means]!.test(line));
  const words = line
    .replace(/["'\\]/g, '')
    .replace(/^\s*\S*kubectl\s/, '')
    .trim()
    .split(/\s+/);
  const last = words.findIndex((word, at) => !word.startsWith('-') && !/^-[^=]*$/.test(words[at - 1] ?? ''));
  const verbs = words.slice(0, last < 0 ? undefined : last + 1).filter((word) => !word.startsWith('-'));
  const opensNode = verbs.includes('debug') && words.some((word) => /^(no|nodes?)\//i.test(word));
  return [...verbs.map((verb) => `kubectl ${verb}`), ...(opensNode ? ['ssh'] : [])];
}

/** What is typed in a terminal isn't read here, because a shell can disguise it. The cluster reports what it ran. */
function meansOf(command: SimulationCommand): string[] {
  switch (command.type) {
    case 'fault':
      return [command.fault];
    case 'traffic':
    case 'stand-in':
    case 'behavior':
      return [command.type];
    case 'kubectl':
      return meansOfKubectl(command.line);
    case 'apply':
      return ['kubectl apply'];
    case 'delete-manifest':
      return ['kubectl delete'];
    case 'terminal':
    case 'editor':
    case 'fetched':
    case 'write-files':
      return [];
    default:
      return ['api'];
  }
}

function meansOfAction(action: Action): string[] {
  if (typeof action !== 'string') return [commandOf(action, '') ?? []].flat().flatMap(meansOf);
  return [
    ...(/\b(ssh|scp)\s|\bdebug\s+nodes?\//.test(action) ? ['ssh'] : []),
    ...(/\betcd[cu]tl\s/.test(action) ? ['etcdctl'] : []),
  ];
}

/** The tools that any honest answer or button of the lesson uses, and the faults and traffic of this task's answers. */
function defaultMeans({ steps, text }: Lesson, task: number): readonly string[] {
  const buttons = text.steps.flatMap(({ blocks }) =>
    blocks.flatMap((one) => (one.kind === 'code' && actionOf(one)) || []),
  );
  const answersOf = ({ solution, accepts }: Step): Action[] => [...solution, ...accepts.flat()];
  const typed = [...steps.flatMap(answersOf), ...buttons].filter((one) => typeof one === 'string');
  return [...typed, ...answersOf(steps[task]!)]
    .flatMap(meansOfAction)
    .flatMap((means): readonly string[] => ALIKE.find((alike) => alike.includes(means as FaultType)) ?? [means]);
}

/**
 * Whether homework may use a means in a step. A step without a task has the rules of the next task, and nothing is
 * restricted after the last task. The step's `forbid` and `allow` come first, then the lesson's, then the defaults.
 */
export function isAllowed(lesson: Lesson, step: number, means: string): boolean {
  const task = lesson.steps.findIndex((one, at) => at >= step && isTask(one));
  if (task < 0) return true;
  const group = NOT_FAULTS.test(means) ? means : 'faults';
  for (const { allow = [], forbid = [] } of [lesson.steps[step] ?? {}, lesson.steps[task]!, lesson])
    for (const name of [means, group]) if (forbid.includes(name) || allow.includes(name)) return !forbid.includes(name);
  return means.startsWith('kubectl ') || defaultMeans(lesson, task).includes(means);
}

/** The commands that set up the step after `step`, with the values that it had. */
export const setupAfter = ({ steps }: Lesson, visits: readonly Visit[], step: number): SimulationCommand[] =>
  fillAll(steps[step + 1]?.setup ?? [], visits[step]?.values ?? {}).flatMap(
    (action) => commandOf(action, SETUP_TERMINAL) ?? [],
  );

/** The steps that can have been current at a time, in order. There are several if a step began at that very time. */
function stepsAt(visits: readonly Visit[], atUs: number): number[] {
  // A rewind moves the start of a step back by 1 µs.
  const first = visits.findLastIndex(({ us }) => us + 1 < atUs);
  const last = visits.findLastIndex(({ us }) => us <= atUs);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** If a command is the setup of the step that was about to begin, the index of that step. */
function setupStepOf(lesson: Lesson, visits: readonly Visit[], { atUs, command }: LoggedCommand): number | undefined {
  const before = stepsAt(visits, atUs).find(
    (step) =>
      (step < 0 || (visits[step]!.passedUs ?? Infinity) <= atUs) &&
      setupAfter(lesson, visits, step).some((setup) => isSameCommand(setup, command)),
  );
  return before === undefined ? undefined : before + 1;
}

/** The commands of a log that are neither the scenario's nor a step's setup. */
export const ownCommands = (lesson: Lesson, visits: readonly Visit[], log: readonly LoggedCommand[]): LoggedCommand[] =>
  log.slice(lesson.session.commands.length).filter((entry) => setupStepOf(lesson, visits, entry) === undefined);

/** `setUp` is the latest step whose setup came before it in the log. */
interface Use extends Omit<Violation, 'step'> {
  readonly setUp?: number;
}

function commandUses(lesson: Lesson, visits: readonly Visit[], log: readonly LoggedCommand[]): Use[] {
  let setUp = 0;
  return log.slice(lesson.session.commands.length).flatMap((entry) => {
    const step = setupStepOf(lesson, visits, entry);
    setUp = step ?? setUp;
    return step === undefined ? meansOf(entry.command).map((means) => ({ atUs: entry.atUs, means, setUp })) : [];
  });
}

const unquoted = (line: string): string => line.replace(/\\\n|["'\\\s]/g, '');

/** What ran in the terminals, however it was typed. */
function toolUses(lesson: Lesson, visits: readonly Visit[], view: ClusterView): Use[] {
  const fromUs = lesson.session.playheadUs - 1;
  // A mark doesn't say which terminal ran kubectl, so the setup's commands are recognized by their text.
  const setup = fillAll(lesson.steps.flatMap((step) => step.setup).map(describeAction), visits.at(-1)?.values ?? {});
  const lines = view
    .marks(fromUs)
    .filter(
      ({ kind, method }) => kind === 'command' && !setup.some((text) => unquoted(text).includes(unquoted(method))),
    );
  return [
    ...lines.flatMap(({ atUs, method }) => meansOfKubectl(method).map((means) => ({ atUs, means }))),
    ...view
      .output(fromUs)
      .filter(({ kind, terminal }) => kind === 'tool' && terminal !== SETUP_TERMINAL)
      .map(({ atUs, text }) => ({ atUs, means: text })),
  ];
}

/**
 * The first use of means that the lesson doesn't allow. No task that is completed after it counts, until it is undone.
 * `log` is the whole command log, including the scenario's commands.
 */
export function firstViolation(
  lesson: Lesson,
  visits: readonly Visit[],
  log: readonly LoggedCommand[],
  view: ClusterView,
): Violation | undefined {
  const firstUs = Math.min(visits[0]?.us ?? Infinity, log[lesson.session.commands.length]?.atUs ?? Infinity);
  if (firstUs < lesson.session.playheadUs - START_SLACK_US) return { step: 0, atUs: firstUs, means: 'past' };
  const uses = [...commandUses(lesson, visits, log), ...toolUses(lesson, visits, view)];
  for (const { atUs, means, setUp = 0 } of uses.sort((a, b) => a.atUs - b.atUs)) {
    const current = stepsAt(visits, atUs);
    // While the next step is awaited, its rules apply. A command that completes a task can be in either step.
    const open = current
      .map((step) => Math.max(setUp, (visits[step]?.passedUs ?? Infinity) < atUs ? step + 1 : step))
      .filter((step) => lesson.steps.slice(step).some(isTask));
    if (open.length > 0 && !open.some((step) => isAllowed(lesson, step, means)))
      return { atUs, means, step: Math.max(0, Math.min(open[0]!, current.at(-1)!)) };
  }
  return undefined;
}

/** How many steps count as passed, from the first on: none after a task that `violation` may have helped with. */
export function passedSteps({ steps }: Lesson, visits: readonly Visit[], violation: Violation | undefined): number {
  return steps.findIndex((step, at) => {
    const passedUs = visits[at]?.passedUs;
    if (passedUs === undefined || at === steps.length - 1) return true;
    return violation !== undefined && isTask(step) && at >= violation.step && passedUs >= violation.atUs;
  });
}
