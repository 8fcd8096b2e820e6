import { readFileSync } from 'node:fs';
import { lessonFrom } from '../../../../tests/harness/lessons.ts';
import '../../../session/preload.ts';
import { TaskCluster } from '../../lesson/logic/headless.ts';
import { lessonFor, studentsCopy, tasksOf, type TaskWork } from '../../lesson/logic/index.ts';
import { type Exam, examHomework, type TaskChoice, taskIdOf } from '../logic/exam-homework.ts';
import { type HandIn, handInOf } from '../logic/hand-in.ts';

const textOf = (name: string): string =>
  readFileSync(new URL(`../../../../lessons/${name}.md`, import.meta.url), 'utf8');

export const read = (files: Exam['files']): Exam => ({ files, lesson: lessonFrom(files.source, files.translation) });

export const exams = ['exam-cka', 'exam-ckad'].map((id) =>
  read({ source: textOf(id), translation: textOf(`${id}.ko`) }),
);

export const taskIds = exams.flatMap((exam) => tasksOf(exam.lesson).map((task) => taskIdOf(exam, task)));

export const homeworkOf = (tasks: readonly string[], more: Partial<TaskChoice> = {}, from = exams): Exam =>
  read(examHomework(from, { title: 'Week 5', tasks, help: 'hints', limitMinutes: undefined, ...more }));

/** The hand-in of a student who typed the model answers in the students' copy. */
export function solved({ files, lesson: original }: Exam, name: string): HandIn {
  const lesson = lessonFor(read(studentsCopy(original, files)).lesson, name);
  const tasks = tasksOf(original).map(({ at, step }): [string, TaskWork] => {
    const task = new TaskCluster(lesson, at);
    for (const action of step.solution) task.perform(action);
    const { playheadUs: startUs, commands: setup } = task.start.session;
    const { commands, playheadUs: endUs } = task.cluster.session;
    return [step.id, { startUs, endUs, commands: commands.slice(setup.length) }];
  });
  const work = { name, commands: [], nowUs: 0, visits: [], answers: {}, hints: {}, seconds: 60 };
  const handIn = handInOf(lesson, { ...work, simulationRevision: lesson.session.revision });
  return { ...handIn, studentId: '007', tasks: Object.fromEntries(tasks) };
}
