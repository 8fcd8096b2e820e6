import type { ReactNode } from 'react';
import { onTestFinished } from 'vitest';
import {
  press,
  SECRET_LINE,
  SECRET_VALUE,
  show,
  showAndPress,
  type Exports,
} from '../../../../tests/harness/exports.tsx';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { store } from '../../../app/state/index.ts';
import { lessonFor } from '../../lesson/logic/student.ts';
import { Grading } from '../page/Grading.tsx';
import { HandIn } from '../page/HandIn.tsx';
import { HandOut } from '../page/HandOut.tsx';
import { chooseOriginal, original } from '../page/original.ts';
import { grader } from '../page/page-grader.ts';
import type { TeacherInput } from '../page/useTeacherInput.ts';
import { homeworkTexts } from '../text/index.ts';
import { graded, Student } from './student.ts';

const plainLesson = webLesson(['Read'], ['End']);

async function choose(source: string): Promise<void> {
  await homeworkTexts.load();
  chooseOriginal({ source, translation: '' });
  onTestFinished(() => original.setState(undefined, true));
}

/** There is no worker here to play the lesson, so the dialog asks first. */
async function handOut(): Promise<void> {
  await choose(webLesson(['Read', `setup: kubectl ${SECRET_LINE}`], ['End']));
  await showAndPress(<HandOut />, 'Hand out anyway');
}

async function handIn(): Promise<ReactNode> {
  await homeworkTexts.load();
  const lesson = lessonFor(lessonFrom(plainLesson), 'Ada');
  const commands = [...lesson.session.commands, ...store().session.file.commands];
  const work = { name: 'Ada', commands, nowUs: 0, visits: [], answers: {}, hints: {}, seconds: 0 };
  return <HandIn lesson={lesson} work={work} violation={undefined} />;
}

/** Downloads the grade of a student who created a Secret. */
async function downloadGrades(): Promise<void> {
  await choose(plainLesson);
  const lesson = lessonFrom(plainLesson);
  const student = new Student(lesson, 'Ada');
  student.perform(`kubectl ${SECRET_LINE}`);
  const row = graded(lesson, student.solve().handIn());
  if (!JSON.stringify(row).includes(SECRET_VALUE)) throw new Error("The grade doesn't have the student's command.");
  grader.state.setState({ entries: [{ id: 0, ...row }] });
  onTestFinished(() => void grader.clear());
  await showAndPress(<Grading input={{} as TeacherInput} />, 'Download CSV');
}

export const exported: Exports = {
  'page/CopyLink.tsx': {
    'homework link': { asks: 'Show the link anyway', make: handOut },
    'hand-in link': { asks: 'Show the link anyway', make: async () => show(await handIn()) },
  },
  'page/Grading.tsx': { grades: { is: /^\uFEFF?"Name",.*\r\n"Ada",1,1,.*\r\n$/, make: downloadGrades } },
  'page/HandIn.tsx': {
    'hand-in': { asks: 'Download anyway', make: async () => showAndPress(await handIn(), 'Download file') },
  },
  'page/HandOut.tsx': {
    original: { asks: 'Download anyway', make: () => handOut().then(() => press('Download the original')) },
  },
};
