// homework-backup.json has a student's items from a backup that release 1a75718f made. Never edit it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type Backup, readBackup, restoreBackup } from '../../src/app/shell/sessions/backup-file.ts';
import { memorySessions } from '../../src/app/state/session/index.ts';
import { otherVersions } from '../../src/app/state/storage/other-versions.ts';
import { readHomeworkFile } from '../../src/features/homework/logic/homework-file.ts';
import { type Assigned, readAssigned } from '../../src/features/homework/page/assigned.ts';
import { namesIn, workIn, workKey } from '../../src/features/homework/page/assigned-work.ts';
import { homeworkLink } from '../../src/features/homework/page/homework-link.ts';
import { standingsIn } from '../../src/features/homework/page/set-work.ts';
import { openApp } from '../harness/app.tsx';
import { find, press, shows } from '../harness/app/find.ts';
import { openStore } from '../harness/component.ts';

const backup = readBackup(readFileSync(join(import.meta.dirname, '1a75718f/homework-backup.json'), 'utf8')) as Backup;
const files = readHomeworkFile(backup.items['kubeglass.homework:set.169ewc5']!)!;
const week3 = readAssigned(files)!;
const { lesson } = week3.lessons[0]!;
const NAME = 'Mina Sample';

const fillStorage = (): void => Object.entries(backup.items).forEach(([key, text]) => localStorage.setItem(key, text));
const solvedIn = (set: Assigned): number[] => standingsIn(set, NAME).map(({ score }) => score.tasks.passed);

test('work from before assignments had their own is in the sets that were started, but not in a new one', async () => {
  await openStore();
  onTestFinished(() => localStorage.clear());
  fillStorage();
  const [earlier, later] = ['Week 2', 'Week 4'].map((title) => ({ ...week3, title })) as [Assigned, Assigned];
  localStorage.setItem(
    'kubeglass.homework:set.week2',
    backup.items['kubeglass.homework:set.169ewc5']!.replace('Week 3', 'Week 2'),
  );
  expect([week3, earlier, later].map(solvedIn)).toEqual([
    [2, 2],
    [2, 2],
    [0, 0],
  ]);
  expect([week3, undefined, later].map((set) => namesIn(lesson, set))).toEqual([[NAME], [NAME], []]);
});

test('a backup brings that work to a browser in which the student has just started again', async () => {
  await openStore();
  onTestFinished(() => localStorage.clear());
  const work = { name: NAME, commands: [], nowUs: 0, visits: [{ us: 1 }], answers: {}, hints: {}, seconds: 1 };
  localStorage.setItem(`kubeglass.${workKey(lesson, NAME, week3)}`, JSON.stringify({ source: '', work }));
  expect(solvedIn(week3)).toEqual([0, 0]);
  expect(await restoreBackup(backup, memorySessions())).toMatchObject({ restored: 3, failed: 0 });
  expect(solvedIn(week3)).toEqual([2, 2]);
});

test('different work that the backup is ahead of stays as another version', async () => {
  const commands = [{ atUs: 1, command: { type: 'kubectl', line: 'create namespace newer' } }];
  const work = { name: NAME, commands, nowUs: 1, visits: [{ us: 1 }], answers: {}, hints: {}, seconds: 1 };
  const [key, text] = [
    `kubeglass.${workKey(week3.lessons[1]!.lesson, NAME, week3)}`,
    JSON.stringify({ source: '', work }),
  ];
  await openApp({
    hash: homeworkLink(files.title, files.lessons),
    before: () => (fillStorage(), localStorage.setItem(key, text)),
  });
  await press(`Continue as ${NAME}`);
  await press('etcd', await find('dialog', 'Homework: Week 3'));
  await find('button', 'Lesson 2 of 2');
  expect(otherVersions()).toMatchObject([{ key, text }]);
});

test('Start over clears that work in one assignment only, and for good', async () => {
  await openApp({ hash: homeworkLink(files.title, files.lessons), before: fillStorage });
  await press(`Continue as ${NAME}`);
  await shows(`${NAME}: 4 of 4 tasks solved, 2 of 3 questions right`);
  await press('etcd', await find('dialog', 'Homework: Week 3'));
  await find('button', 'Lesson 2 of 2');
  await press('Start over');
  await press('Start over', await find('dialog', 'Start this lesson over?'));
  await shows('Every write gets a revision');
  await press('Lesson 2 of 2');
  await shows(`${NAME}: 2 of 4 tasks solved`);
  const etcd = week3.lessons[1]!.lesson;
  expect(workIn(etcd, NAME, undefined)!.work.visits).toHaveLength(etcd.steps.length);
});
