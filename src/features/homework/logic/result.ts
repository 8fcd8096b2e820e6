import type { ChangedExit } from '../../../protocol/sessions/differences.ts';
import type { LoggedCommand } from '../../../protocol/index.ts';
import type { TextProblem } from '../../../protocol/text/text-problem.ts';
import type { TaskScore, Values } from '../../lesson/logic/index.ts';

/** Why a hand-in couldn't be graded at all. */
export interface HandInProblem {
  /**
   * - `notHandIn`: some other file or text.
   * - `damaged`: broken JSON, or a link that was cut off.
   * - `encodedMail`: a saved email, whose transfer encoding has changed the link or the attachment.
   * - the cause of a `TextProblem`: the file isn't clean text. `detail` is the line.
   * - `invalid`: the field that `detail` names is wrong.
   * - `otherLesson`: `detail` is the ID of the lesson that it is for.
   * - `otherRevision`: it was made with a lesson whose cluster or steps differ from the original's.
   * - `otherName`: it was made under another name.
   * - `studentsCopy`: the lesson that it was graded with is the handed-out one, which has no answers.
   * - `timeout`, `crashed`: the replay didn't end. `detail` is the error.
   */
  readonly reason:
    | 'notHandIn'
    | 'damaged'
    | 'encodedMail'
    | TextProblem['cause']
    | 'tooLarge'
    | 'newer'
    | 'invalid'
    | 'otherLesson'
    | 'otherRevision'
    | 'otherName'
    | 'studentsCopy'
    | 'timeout'
    | 'crashed';
  readonly detail?: string | undefined;
}

/** Something about a graded hand-in that the teacher should look at. */
export interface Note {
  /**
   * These end the count of passed steps at `step`:
   * - `notAllowed`: the student used means that the lesson doesn't allow. `detail` names them.
   * - `notReproduced`: the hand-in says that the step was passed, but the replay doesn't pass it.
   * - `setupChanged`: the log lacks the step's setup, or has setup commands that the original doesn't.
   * - `unconfirmed`: like those two, but the hand-in is from another revision or version of the simulation, so the work
   *   may be right. The hand-in has no score.
   *
   * In a graded lesson, `taskNotAllowed` is like `notAllowed`, but costs only the points of the task at `step`.
   * `taskUnconfirmed` is like `unconfirmed`: that task lost points, and one of its commands ended differently.
   *
   * These don't change the count:
   * - `taskDiffers`: like `taskUnconfirmed`, but the hand-in is from this version.
   * - `late`: the work took longer than a graded lesson's time limit.
   * - `otherCluster`: the student's cluster didn't start as the original's does under their name.
   * - `otherVersion`: `detail` is the student's version of Kubeglass.
   * - `unseenFailure`: a condition of `step` failed between two of the evaluations that the hand-in records.
   */
  readonly reason:
    | 'notAllowed'
    | 'notReproduced'
    | 'setupChanged'
    | 'unconfirmed'
    | 'otherCluster'
    | 'otherVersion'
    | 'unseenFailure'
    | 'taskNotAllowed'
    | 'taskUnconfirmed'
    | 'taskDiffers'
    | 'late';
  /** The index of the step, or in a graded lesson of the task. */
  readonly step?: number | undefined;
  /** The first command that ended differently, in the hand-in or in the task. */
  readonly changedExit?: ChangedExit | undefined;
  readonly detail?: string | undefined;
}

export interface Score {
  readonly passed: number;
  readonly total: number;
}

/** The result of a replay. It is plain data, so that it can be sent between threads. */
export interface Grade {
  /** Only for a graded lesson, by task ID. The counts below are then of the tasks that earned all of their points. */
  readonly scores?: Readonly<Record<string, TaskScore>>;
  /** The values in the text of each task that the student worked on or answered, by task ID. */
  readonly attempted?: Readonly<Record<string, Values>>;
  /** Steps are passed in order. The ending doesn't count. */
  readonly steps: Score;
  /** The steps that have a `check`. */
  readonly tasks: Score;
  /** The questions that have a correct choice. Predictions don't count. */
  readonly answers: Score;
  /** As the hand-in reports them: hints opened, solutions opened and real time spent. */
  readonly hints: number;
  readonly solutions: number;
  readonly seconds: number;
  readonly notes: readonly Note[];
  /** The student's own commands, without the lesson's setup. */
  readonly commands: readonly LoggedCommand[];
}

/** Whether the replay could neither confirm nor refute a hand-in. Its counts must not be shown as a score. */
export const isUnconfirmed = ({ notes }: Grade): boolean =>
  notes.some(({ reason }) => reason === 'unconfirmed' || reason === 'taskUnconfirmed');

/** The grade, if it may be shown as a result. */
export const confirmedGrade = (row: Row | undefined): Grade | undefined =>
  row?.grade && !isUnconfirmed(row.grade) ? row.grade : undefined;

/** The tasks' scores, if they may be shown as a result. */
export const confirmedScores = (grade: Grade | undefined): Grade['scores'] =>
  grade && !isUnconfirmed(grade) ? grade.scores : undefined;

/** One row of the teacher's table. It has either a grade or a problem. */
export interface Row {
  /** The student's name, or an empty string if it couldn't be read. */
  readonly name: string;
  readonly studentId?: string | undefined;
  readonly browserId?: string | undefined;
  /** Identifies the file or link. The lessons of a set's hand-in share it. */
  readonly key?: string | undefined;
  /** Set if the teacher has merged or split its row. Hand-ins with the same value are one student's. */
  readonly group?: string | undefined;
  /** Where the hand-in came from, such as a file's name. */
  readonly source: string;
  /** The ID of the lesson that it says it's for. */
  readonly lesson?: string | undefined;
  /** The set that it came in, with the reference of each of its lessons. */
  readonly set?: { readonly title: string; readonly lessons: readonly string[] } | undefined;
  /** When the student's browser says that it was made, in ISO 8601 and UTC. */
  readonly date?: string | undefined;
  readonly grade?: Grade | undefined;
  readonly problem?: HandInProblem | undefined;
}
