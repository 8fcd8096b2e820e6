import { gradeHandIn } from '../logic/grade.ts';
import { Learner } from '../../lesson/logic/check/learner.ts';
import { handInOf, handInText, readHandIns, type HandIn, type Work } from '../logic/hand-in.ts';
import type { Row } from '../logic/result.ts';
import { lessonFor } from '../../lesson/logic/student.ts';
import { isTask, type Lesson } from '../../lesson/logic/lesson.ts';

/** A learner who does a lesson as homework, and has reached its first step. */
export class Student extends Learner {
  readonly name: string;

  constructor(original: Lesson, name: string, frameUs?: number) {
    super(lessonFor(original, name), () => undefined);
    this.name = name;
    this.frameUs = frameUs ?? this.frameUs;
    this.next();
  }

  /** Does the steps with their solutions up to the one with this index, or until the lesson is stuck. */
  solve(until: number = this.playthrough.lesson.steps.length - 1): this {
    while (this.playthrough.index < until) {
      if (isTask(this.step)) {
        for (const action of this.step.solution) this.perform(action);
        if (!this.finishTask()) break;
      }
      if (this.next().state === 'stuck') break;
    }
    return this;
  }

  handIn(work: Partial<Work> = {}): HandIn {
    const { name, cluster, playthrough } = this;
    const { lesson, visits } = playthrough;
    const { commands, revision: simulationRevision } = cluster.session;
    return handInOf(lesson, {
      name,
      simulationRevision,
      commands,
      nowUs: cluster.nowUs,
      visits,
      answers: {},
      hints: {},
      seconds: 300,
      ...work,
    });
  }
}

/** Grades a hand-in after it has been written to a file and read again. */
export function graded(original: Lesson, handIn: HandIn): Row {
  const [read] = readHandIns(handInText(handIn));
  return {
    name: handIn.name,
    source: '',
    ...(read!.ok ? gradeHandIn(original, read!.value) : { problem: read!.problem }),
  };
}
