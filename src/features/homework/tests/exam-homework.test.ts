import { expect, test } from 'vitest';
import { studentsCopy, tasksOf } from '../../lesson/logic/index.ts';
import { choiceOf, type Exam, type TaskChoice } from '../logic/exam-homework.ts';
import { gradeHandIn } from '../logic/grade.ts';
import { exams, homeworkOf, read, solved, taskIds } from './exams.ts';

const MIXED = ['cka-rbac', 'ckad-repair-service'];

const contentOf = ({ lesson }: Exam): unknown[] =>
  tasksOf(lesson).map(({ at, step }) => ({
    ...{ ...step, id: '', scenario: '', lineOf: '' },
    session: { ...(step.session ?? lesson.session), seed: '' },
    means: [lesson.allow, lesson.forbid],
    texts: [lesson.text, lesson.translation!].map(({ steps, domains }) => [steps[at]!.source, domains![step.domain!]]),
  }));

test('all tasks fit in one homework, and each keeps its cluster, points, tests and texts', () => {
  const all = homeworkOf(taskIds);
  expect(contentOf(all)).toEqual(exams.flatMap(contentOf));
  const copy = read(studentsCopy(all.lesson, all.files));
  expect(copy.lesson.revision).toBe(all.lesson.revision);
  expect(copy.files.source + copy.files.translation).not.toMatch(/^(solution|accepts|explanation|diagnosis):/m);
});

test('tasks from both exams earn their points, and only in their own homework', () => {
  const homework = homeworkOf(MIXED);
  const handIn = solved(homework, 'Ada');
  expect(gradeHandIn(homework.lesson, handIn).grade).toMatchObject({ tasks: { passed: 2, total: 2 }, notes: [] });
  for (const other of [homeworkOf(MIXED, { title: 'Week 6' }), homeworkOf(['cka-rbac'])])
    expect(gradeHandIn(other.lesson, handIn).problem?.reason).toBe('otherLesson');
});

test('the same choice gives the same files after both exams gain a task with the same ID', () => {
  const add = (text: string, fields: string): string =>
    text.replace(/(\n## .*?)(?=\n## )/s, `$1\n## New\n\n\`\`\`yaml step\nid: new\n${fields}\n\`\`\`\n`);
  const later = exams.map(({ files }) =>
    read({
      source: add(files.source, 'points: 3\ndomain: networking\ncheck: [{get: cm/a, label: A}]'),
      translation: add(files.translation, 'labels: [A]'),
    }),
  );
  expect(homeworkOf(MIXED.toReversed(), {}, later).files).toEqual(homeworkOf(MIXED).files);
  expect(tasksOf(homeworkOf(['cka-new', 'ckad-new'], {}, later).lesson)).toHaveLength(2);
});

test.each<[Partial<TaskChoice>, RegExp]>([
  [{ title: "Week 5: 'RBAC' #1 $&", help: 'check', limitMinutes: 45 }, /^week-5-rbac-1-\w+$/],
  [{ title: '5주차 숙제', help: 'none' }, /^homework-5-\w+$/],
  [{ title: '---', help: 'hints' }, /^homework-\w+$/],
  [{ title: '1'.repeat(80) }, /^homework-1{40}-\w+$/],
])('%j is read back from the original', (choice, id) => {
  const homework = homeworkOf(MIXED, choice);
  expect(choiceOf(homework)).toMatchObject({ ...choice, tasks: MIXED });
  expect(homework.lesson.id).toMatch(id);
});
