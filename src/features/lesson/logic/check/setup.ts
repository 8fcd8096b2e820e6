// Reports the commands that a lesson runs itself and that fail. Nobody sees their output in the page.
import type { CommandResult, SimulationCommand } from '../../../../protocol/index.ts';
import { fieldAt, innermost, kindSchema, structSchema } from '../../../../simulation/kinds/schema/structure.ts';
import { kinds } from '../../../../simulation/kinds/registry.ts';
import { stepsOf } from '../../../../yaml/index.ts';
import { describeAction, SETUP_TERMINAL } from '../actions.ts';
import type { Lesson } from '../lesson.ts';
import { findingAt, say, warning, withGuess, type Finding } from '../review/finding.ts';
import { nearest } from '../../../../protocol/validation/nearest.ts';
import type { Learner } from './learner.ts';

/** The known kind or field that an error of kubectl is probably about. */
function manifestGuess(error: string): string | undefined {
  const unknownKind = /no matches for kind "(\w+)"/.exec(error)?.[1];
  if (unknownKind !== undefined)
    return nearest(
      unknownKind,
      kinds.map(({ kind }) => kind),
    );
  const [, name, field = ''] = /cannot be handled as an? (\w+):.*?unknown field "([^"]+)"/.exec(error) ?? [];
  const kind = kinds.find((one) => one.kind === name);
  const root = kind && kindSchema([kind.group, kind.version].filter(Boolean).join('/'), kind.kind);
  const path = stepsOf(field).filter((step) => !/^\d+$/.test(step));
  const [word = '', parent] = [path.pop(), root && fieldAt(root, path)];
  const struct = path.length === 0 ? root?.name : parent && innermost(parent.type).struct;
  return struct === undefined ? undefined : nearest(word, [...structSchema(struct).fields.keys()]);
}

/** `line` is that of the field. A manifest's own lines follow it. */
export function failureAt(line: number, field: string, { stderr, stdout, exitCode, problems }: CommandResult): Finding {
  const error = (stderr.trim() || stdout.trim() || `exit code ${exitCode}`).replaceAll('\n', ' ').slice(0, 1_000);
  const wording = say(`fails: ${error}`, `실행에 실패했습니다: ${error}`);
  return findingAt(line + (problems[0]?.line ?? 0), field, withGuess(wording, manifestGuess(error)));
}

/** Of several commands in the terminal, only the last one gives the exit code. */
export const hasFailed = (result: CommandResult | undefined): result is CommandResult =>
  result !== undefined && (result.exitCode !== 0 || /^error\b|command not found$/im.test(result.stderr));

const writesFile = (command: SimulationCommand): boolean =>
  command.type === 'terminal' && command.terminal === SETUP_TERMINAL;

export function scenarioFailures(
  lesson: Pick<Lesson, 'session' | 'lineOf'>,
  results: ReadonlyMap<SimulationCommand, CommandResult>,
): Finding[] {
  const commands = lesson.session.commands.map(({ command }) => command).filter((command) => !writesFile(command));
  // Without `manifests`, this is the line of `scenario`.
  const hasManifests = lesson.lineOf('scenario.manifests') !== lesson.lineOf('scenario');
  return commands.flatMap((command, at) => {
    const result = results.get(command);
    if (!hasFailed(result)) return [];
    const field = hasManifests && at === 0 ? 'scenario.manifests' : `scenario.commands[${at - Number(hasManifests)}]`;
    const line = lesson.lineOf(command.type === 'apply' && field.endsWith(']') ? `${field}.manifest` : field);
    return failureAt(line, field, result);
  });
}

/** Commands that are typed ahead share one result, so the one with the most words of the error is taken to be its cause. */
function stepFailures({ steps }: Lesson, calls: Learner['setupCalls']): Finding[] {
  const failed = calls.filter(({ call }) => hasFailed(call.result));
  const groups = new Map(
    failed.map(({ step, call }) => [`${step} ${call.result!.stderr}`, { step, result: call.result! }]),
  );
  return [...groups.values()].map(({ step, result }) => {
    const { setup, lineOf } = steps[step]!;
    const wordsOf = (text: string): string[] => text.match(/[\w.:-]+/g) ?? [];
    const said = new Set(wordsOf(result.stderr));
    const overlap = (index: number): number =>
      wordsOf(describeAction(setup[index]!)).filter((word) => said.has(word)).length;
    const [index] = failed
      .flatMap((one) => (one.step === step && one.call.result!.stderr === result.stderr ? one.index : []))
      .toSorted((a, b) => overlap(b) - overlap(a) || b - a);
    const field = setup.length > 1 ? `setup[${index}]` : 'setup';
    return failureAt(lineOf(`setup[${index}]`), field, result);
  });
}

/**
 * Puts the lesson's own failed commands before the findings of a play. They are warnings if the lesson works anyway.
 * After refused `manifests`, the other findings say nothing about the lesson, and are left out.
 */
export function withSetupFailures({ playthrough, cluster, setupCalls }: Learner, findings: Finding[]): Finding[] {
  const { lesson } = playthrough;
  const failures = [...scenarioFailures(lesson, cluster.replayed), ...stepFailures(lesson, setupCalls)];
  if (findings.every(({ isWarning, maySolve }) => isWarning || maySolve))
    return [...failures.map(warning), ...findings];
  return failures[0]?.message.startsWith('scenario.manifests') ? failures : [...failures, ...findings];
}
