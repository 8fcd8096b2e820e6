import {
  type Answer,
  type CommandResult,
  excessOf,
  type Frame,
  type Question,
  type SimulationCommand,
} from '../../../protocol/index.ts';
import { answerQuestion } from '../../../simulation/cluster/answers.ts';
import { STUDENT_PREFIX } from '../../../simulation/cluster/api.ts';
import type { RunningSession } from '../../../simulation/cluster/running-session.ts';
import type { Seat } from '../../../hosts/node/plugin.ts';
import type { SharedFrame } from '../../../hosts/node/viewers/frames.ts';
import { redactedAnswer } from '../../../hosts/node/viewers/redact.ts';
import { answerForStudent } from '../../../hosts/node/viewers/student-values.ts';
import { studentActedAfter } from './student-actions.ts';
import { type Allowance, MAX_STUDENT_BYTES, TOO_FAST } from './allowance.ts';
import type { Classroom, Member } from './classroom.ts';

const MAX_TERMINALS = 16;
const TEACHER_ONLY = 'only the teacher can do this in a class, because it affects the whole cluster';

/** One page's place in a class: what it may see and do. */
export class ClassSeat implements Seat {
  readonly member: Member;
  /** Undefined for the teacher, who has no limits. */
  readonly allowance: Allowance | undefined;
  private readonly classroom: Classroom;
  private readonly running = new WeakMap<SimulationCommand, (errors: string) => void>();

  constructor(classroom: Classroom, member: Member) {
    this.classroom = classroom;
    this.member = member;
    this.allowance = member.role === 'teacher' ? undefined : classroom.allowanceOf(member);
  }

  /** The student's ID, unless they have been removed. */
  get student(): string | undefined {
    return this.member.role === 'student' ? this.classroom.find(this.member.id)?.id : undefined;
  }

  get mayWatch(): boolean {
    return this.member.role === 'teacher' || this.student !== undefined;
  }

  /** A student's own values, and the output of this person's terminals, under the IDs that their page uses. */
  ownPart({ output, own }: Pick<SharedFrame, 'output' | 'own'>): Pick<Frame, 'output' | 'own'> {
    const { member } = this;
    if (member.role !== 'student')
      return { output: output.filter(({ terminal }) => !terminal.startsWith(STUDENT_PREFIX)) };
    const prefix = `${member.id}/`;
    const values = own.get(member.id);
    return {
      output: output
        .filter(({ terminal }) => terminal.startsWith(prefix))
        .map((record) => ({ ...record, terminal: record.terminal.slice(prefix.length) })),
      ...(values && { own: values }),
    };
  }

  erasesWork({ log }: RunningSession, atUs: number): boolean {
    return studentActedAfter(log, atUs);
  }

  /** Returns the command to run as the student, and records it. Returns a string if it's refused. */
  admit(command: SimulationCommand): SimulationCommand | string {
    const { student: as, allowance } = this;
    if (as === undefined || !allowance) return 'join the class to run commands';
    // No default case: a new type of command doesn't compile until it is listed here.
    switch (command.type) {
      case 'fault':
      case 'traffic':
      case 'import':
      case 'stand-in':
case 'behavior':
      case 'api':
      case 'input':
      case 'hang-up':
        if (allowance.commands.take()) this.classroom.record(as, command)(TEACHER_ONLY);
        return TEACHER_ONLY;
      case 'apply':
      case 'delete-manifest':
      case 'kubectl':
      case 'terminal':
      case 'editor':
      case 'fetched':
      case 'write-files': {
        const own = { ...command, as };
        const problem = this.problemWith(own, allowance);
        if (problem === undefined && own.type !== 'fetched') this.running.set(own, this.classroom.record(as, own));
        return problem ?? own;
      }
    }
  }

  onResult(command: SimulationCommand, { stderr }: CommandResult): void {
    this.running.get(command)?.(stderr);
  }

  /** Answers a student. They never get the log, which has everyone's terminal input. */
  answer(run: RunningSession, question: Question): Answer {
    const { member } = this;
    if (member.role !== 'student') throw new Error('only students get this answer');
    switch (question.about) {
      case 'completions':
        if (!this.opens(question.terminal)) return { about: 'completions', start: 0, completions: [] };
        return answerQuestion(run, question, member.id);
      case 'files':
      case 'live':
        return answerQuestion(run, question, member.id);
      case 'session':
      case 'secrets':
        return redactedAnswer(run, question);
      default:
        return answerForStudent(run, question, member.id);
    }
  }

  private problemWith(command: SimulationCommand, allowance: Allowance): string | undefined {
    if (Buffer.byteLength(JSON.stringify(command)) > MAX_STUDENT_BYTES)
      return `in a class, a command or file can have at most ${MAX_STUDENT_BYTES / 1024} KB`;
    if ('manifest' in command && excessOf(command.manifest ?? '')) return 'the brackets are nested too deeply';
    const problem = allowance.commands.take() ? allowance.log(command) : TOO_FAST;
    if (problem !== undefined || command.type !== 'terminal') return problem;
    if (command.close) return void allowance.terminals.delete(command.terminal);
    return this.opens(command.terminal) ? undefined : `you have ${MAX_TERMINALS} terminals open; close one first`;
  }

  private opens(terminal: string): boolean {
    const { terminals } = this.allowance!;
    if (terminals.size < MAX_TERMINALS) terminals.add(terminal);
    return terminals.has(terminal);
  }
}
