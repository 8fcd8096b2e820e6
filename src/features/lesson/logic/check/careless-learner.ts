import { findObjects } from '../conditions/objects.ts';
import { actionOf } from '../actions.ts';
import { isTask, type Lesson } from '../lesson.ts';
import type { Failure } from '../playthrough.ts';
import type { Action } from '../schema.ts';
import type { Finding } from '../review/finding.ts';
import { findingOf } from './check.ts';
import { Learner, SECOND_US, type Log } from './learner.ts';

/** How many wrong things a careless learner does in one lesson. */
const MISTAKES = 2;

/** Returns numbers from 0 to `below` - 1. A Lehmer generator. */
function randomOf(seed: number, id: string): (below: number) => number {
  let state = [...id].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 2_147_483_646, seed) + 1;
  return (below) => (state = (state * 48_271) % 2_147_483_647) % below;
}

/** Wrong things that are possible in the learner's cluster. */
function mistakesOf({ cluster, step }: Learner): readonly (readonly Action[])[] {
  const named = (kind: string): string[] =>
    findObjects(cluster.tables, kind).map(({ object }) => object.metadata.name!);
  const workers = [...cluster.tables.machines.values()].filter(({ role }) => role === 'worker').map(({ name }) => name);
  const single: Action[] = [
    'kubectl gte pods',
    { sleep: '90s' },
    ...named('pods')
      .slice(0, 2)
      .map((name) => `kubectl delete pod ${name} --wait=false`),
    ...named('deployments').flatMap((name) => [
      `kubectl scale deployment ${name} --replicas=0`,
      `kubectl delete deployment ${name}`,
    ]),
    ...named('services').map((name) => `kubectl delete service ${name}`),
    ...workers.slice(0, 2).flatMap((target): Action[] => [
      { fault: 'power-off', target },
      { fault: 'cut', target },
    ]),
  ];
  return [...single.map((action) => [action]), ...step.rejects, [...step.solution, ...step.solution]];
}

/**
 * Plays a lesson as someone who skips optional commands, reads slowly and makes mistakes. Whenever the lesson is stuck,
 * it must say why, and rewinding must lead to its end.
 */
export function playCarelessly(lesson: Lesson, seed: number, log: Log): readonly Finding[] {
  const random = randomOf(seed, lesson.id);
  const learner = new Learner(lesson, log);
  const { playthrough } = learner;
  learner.frameUs = (1 + random(3)) * SECOND_US;
  const mistakeAt = new Set(Array.from({ length: MISTAKES }, () => random(lesson.steps.length - 1 || 1)));
  const findings: Finding[] = [];
  /** Each rewind that doesn't help is followed by one that goes further back. */
  let [rewoundTo, stuckAt] = [Infinity, -1];
  let failure = stuckOn(learner.next());
  while (failure || playthrough.index < lesson.steps.length - 1) {
    if (failure) {
      log(`stuck: ${findingOf(learner, failure, { message: 'false' }).message}`);
      if (isUnexplained(lesson, failure))
        findings.push({ ...findingOf(learner, failure, { message: 'has no `otherwise`' }), isWarning: true });
      rewoundTo = Math.min(playthrough.rewindTarget, playthrough.index > stuckAt ? Infinity : rewoundTo - 1);
      stuckAt = Math.max(stuckAt, playthrough.index);
      if (rewoundTo < 0 || playthrough.index < 0)
        return [
          ...findings,
          findingOf(learner, failure, { message: `fails with --seed ${seed}, even without mistakes` }),
        ];
      learner.rewindTo(rewoundTo);
    }
    log(`\n## ${learner.step.id}`);
    const mistakes = mistakeAt.delete(playthrough.index) ? mistakesOf(learner) : [[]];
    failure = playStep(learner, mistakes[random(mistakes.length)]!, random);
  }
  return findings;
}

const stuckOn = (approach: ReturnType<Learner['next']>): Failure | undefined =>
  approach.state === 'stuck' ? approach.failure : undefined;

const isUnexplained = ({ steps }: Lesson, { step, field, index }: Failure): boolean =>
  field !== 'tests' &&
  field !== 'values' &&
  field !== 'message' &&
  steps[step]![field][index as number]!.otherwise === undefined;

function playStep(
  learner: Learner,
  mistake: readonly Action[],
  random: (below: number) => number,
): Failure | undefined {
  const { step, playthrough } = learner;
  // The clock runs while the learner reads a task, and nearly stands still in other steps.
  learner.cluster.advance(1_000 + random(isTask(step) ? 20 * SECOND_US : SECOND_US / 2));
  for (const action of mistake) learner.perform(action);
  if (!isTask(step)) {
    for (const block of playthrough.lesson.text.steps[playthrough.index]!.blocks) {
      const action = block.kind === 'code' && random(2) === 0 ? actionOf(block) : undefined;
      if (action !== undefined) learner.perform(action);
    }
    return stuckOn(learner.next());
  }
  for (const action of step.solution) if (!learner.judge().isDone) learner.perform(action);
  if (learner.finishTask()) return stuckOn(learner.next());
  return learner.obstacle();
}
