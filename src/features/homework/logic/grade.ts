import { entryOf, type Lesson, SETUP_TERMINAL } from '../../lesson/logic/index.ts';
import { gradeTasks } from './grade-tasks.ts';
import { type HandIn, isFromOtherVersion, lessonOf, versionNote } from './hand-in.ts';
import { firstViolation, ownCommands, passedSteps, type Violation } from './means.ts';
import type { Grade, HandInProblem, Note, Row } from './result.ts';
import { firstChangedExit } from '../../../protocol/sessions/differences.ts';
import type { LoggedCommand } from '../../../protocol/index.ts';
import { Replay } from './replay.ts';
import { scoreOf } from './score.ts';

/**
 * Grades a hand-in by replaying it in the original lesson's cluster. Every lazy module of the simulation must be
 * loaded. Never throws, but a hand-in can make it run forever: call it in a worker that can be stopped.
 */
export function gradeHandIn(original: Lesson, handIn: HandIn): Pick<Row, 'grade' | 'problem'> {
  const lesson = lessonOf(original, handIn);
  const problem = mismatchOf(lesson, handIn);
  if (problem) return { problem };
  try {
    if (lesson.graded) return { grade: gradeTasks(lesson, handIn) };
    return { grade: { ...confirmed(lesson, handIn), ...reported(lesson, handIn) } };
  } catch (error) {
    return { problem: { reason: 'crashed', detail: String((error as Error).message).slice(0, 200) } };
  }
}

function mismatchOf({ id, revision, session, graded }: Lesson, handIn: HandIn): HandInProblem | undefined {
  if (graded?.handedOut) return { reason: 'studentsCopy' };
  if (handIn.lesson !== id) return { reason: 'otherLesson', detail: handIn.lesson };
  if (handIn.revision !== revision) return { reason: 'otherRevision' };
  return handIn.seed === session.seed ? undefined : { reason: 'otherName' };
}

const isSetup = ({ command }: LoggedCommand): boolean => 'terminal' in command && command.terminal === SETUP_TERMINAL;

type Replayed = Omit<Grade, 'hints' | 'solutions' | 'seconds'>;

const isMismatch = ({ reason }: Note): boolean => reason === 'notReproduced' || reason === 'setupChanged';

/** Replays the hand-in at its recorded times, and if that doesn't confirm it, again with patience. */
function confirmed(lesson: Lesson, handIn: HandIn): Replayed {
  const exact = replayed(lesson, handIn, false);
  const patient = exact.notes.some(isMismatch) ? replayed(lesson, handIn, true) : exact;
  const best = patient.steps.passed > exact.steps.passed ? patient : exact;
  if (!isFromOtherVersion(handIn)) return best;
  // With another simulation, honest work can start in a different cluster and end differently.
  const mismatch = best.notes.find(isMismatch);
  const isDisallowed = best.notes.some(({ reason }) => reason === 'notAllowed');
  if (!mismatch || isDisallowed)
    return { ...best, notes: best.notes.filter(({ reason }) => reason !== 'otherCluster') };
  return { ...best, notes: [{ reason: 'unconfirmed', step: best.steps.passed, changedExit: mismatch.changedExit }] };
}

function replayed(lesson: Lesson, handIn: HandIn, isPatient: boolean): Replayed {
  const replay = new Replay(lesson, handIn.commands, { isPatient });
  replay.play(handIn.steps);
  const { visits } = replay.playthrough;
  const log = [...lesson.session.commands, ...replay.log];
  const violation = firstViolation(lesson, visits, log, replay.cluster);
  const forgedUs = ownCommands(lesson, visits, log).find(isSetup)?.atUs;
  const forgery: Violation | undefined =
    forgedUs === undefined
      ? undefined
      : {
          atUs: forgedUs,
          step: Math.max(
            0,
            visits.findLastIndex(({ us }) => us < forgedUs),
          ),
          means: 'setup',
        };
  const passed = Math.min(passedSteps(lesson, visits, violation), passedSteps(lesson, visits, forgery));
  const changedExit = firstChangedExit(
    handIn.commands,
    replay.cluster.session.commands.slice(lesson.session.commands.length),
  );
  const notes: (Note | false | undefined)[] = [
    violation && { reason: 'notAllowed', step: violation.step, detail: violation.means },
    forgery &&
      !replay.notes.some(({ reason }) => reason === 'setupChanged') && { reason: 'setupChanged', step: forgery.step },
    ...replay.notes.map((note) => (changedExit && isMismatch(note) ? { ...note, changedExit } : note)),
    visits.length > 0 && visits[0]!.fingerprint !== handIn.fingerprint && { reason: 'otherCluster' },
    versionNote(handIn),
  ];
  // Copies are found by the recorded times, which a patient replay changes.
  const own = new Set(
    ownCommands(lesson, visits, [...log, ...handIn.commands.slice(replay.log.length)]).map(({ command }) => command),
  );
  return {
    ...scoreOf(lesson, passed, handIn.answers),
    notes: notes.filter((note) => !!note),
    commands: handIn.commands.filter((one) => own.has(one.command) && !isSetup(one)),
  };
}

/** What a replay can't confirm. */
function reported({ steps }: Lesson, { hints, seconds }: HandIn): Pick<Grade, 'hints' | 'solutions' | 'seconds'> {
  const opened = steps.map((step) => ({ count: entryOf(hints, step.id) ?? 0, most: step.hints?.length ?? 0 }));
  return {
    hints: opened.reduce((sum, { count, most }) => sum + Math.min(count, most), 0),
    solutions: opened.filter(({ count, most }) => count > most).length,
    seconds,
  };
}
