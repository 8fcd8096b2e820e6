// Makes a graded lesson of tasks from the practice exams. It has copies of them, so later exams can't change it.
import { CORE_SCHEMA, dump } from 'js-yaml';
import { MINUTE_US } from '../../../protocol/time.ts';
import { fnv1a32 } from '../../../simulation/apimachinery/hash.ts';
import {
  cleanName,
  durationUs,
  type GradedTask,
  type Lesson,
  type LessonText,
  sectionsOf,
  splitFile,
  tasksOf,
} from '../../lesson/logic/index.ts';

interface Files {
  readonly source: string;
  readonly translation: string;
}

/** A built-in practice exam, with its Korean translation. */
export interface Exam {
  readonly files: Files;
  readonly lesson: Lesson & { readonly translation: LessonText | undefined };
}

export const helpLevels = ['hints', 'check', 'none'] as const;

/** What the teacher chose. */
export interface TaskChoice {
  readonly title: string;
  /** IDs from `taskIdOf`, in any order. */
  readonly tasks: readonly string[];
  readonly help: (typeof helpLevels)[number];
  readonly limitMinutes: number | undefined;
}

/** Saved originals are recognized by this line, so it must not change. */
const NOTICE = '# These tasks are from the Kubeglass practice exams, and their solutions are public.';

const introductions: Files = {
  source: `## Before you start

Each task has its own cluster, so you can do the tasks in any order. A partly finished task earns part of its points. If you change something that a task tells you to keep, it earns none.

Use \`kubectl\` (or \`k\`), \`vi\` or \`nano\`, and \`ssh NODE\` to log in to a node as root. When you're done, select **Finish**, and send the file or link to your teacher.`,
  translation: `## 시작하기 전에

문제마다 클러스터가 따로 있으므로 원하는 순서로 풀 수 있습니다. 일부만 해결해도 부분 점수를 받습니다. 유지하라고 한 것을 바꾸면 그 문제는 0점입니다.

\`kubectl\`(또는 \`k\`)과 \`vi\`, \`nano\`를 사용할 수 있고, \`ssh NODE\`를 실행하면 노드에 root로 접속합니다. 다 풀었으면 **마치기**를 누르고 파일이나 링크를 강사에게 보내세요.`,
};

const summaries: Files = {
  source: 'Hands-on Kubernetes tasks that you do in this browser.',
  translation: '브라우저에서 푸는 쿠버네티스 실습 문제입니다.',
};

/** A task's ID in homework, such as `cka-rbac`. Two exams can use the same ID for different tasks. */
export const taskIdOf = ({ lesson }: Exam, { step }: GradedTask): string =>
  `${lesson.id.replace(/^exam-/, '')}-${step.id}`;

const yamlOf = (fields: object, flowLevel = -1): string =>
  dump(fields, { schema: CORE_SCHEMA, lineWidth: -1, flowLevel }).trimEnd();

/** The Markdown of some tasks. One that relies on its exam's cluster gets that as its own `scenario`. */
function copiesOf(exam: Exam, tasks: readonly GradedTask[], file: keyof Files): string[] {
  const { body, data } = splitFile(exam.files[file], [])!;
  const { scenario } = data as { readonly scenario?: object };
  const sections = sectionsOf(body, 0, []);
  const lines = body.split('\n');
  return tasks.map((task) => {
    const { line, step } = sections[task.at]!;
    const fields = { id: taskIdOf(exam, task), ...(scenario && !task.step.scenario && { scenario }) };
    const rest = lines.slice(step!.line, sections[task.at + 1]?.line).join('\n');
    return [...lines.slice(line, step!.line), rest.replace(/^id: .*/m, () => yamlOf(fields, 1)).trimEnd()].join('\n');
  });
}

/** The ID names the files and seeds the clusters. The same title and tasks give the same one. */
function idOf(title: string, tasks: readonly string[]): string {
  const words =
    title
      .slice(0, 40)
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? [];
  const name = words.some((word) => /[a-z]/.test(word)) ? words : ['homework', ...words];
  return [...name, fnv1a32([title, ...tasks.toSorted()].join('\n')).toString(36)].join('-');
}

/** The files of the homework, with its tasks in the exams' order. It needs a title and at least one task. */
export function examHomework(exams: readonly Exam[], choice: TaskChoice): Files {
  const { help, limitMinutes } = choice;
  const title = cleanName(choice.title);
  const parts = exams.map((exam) => ({
    exam,
    tasks: tasksOf(exam.lesson).filter((task) => choice.tasks.includes(taskIdOf(exam, task))),
  }));
  const domainsIn = (text: 'text' | 'translation'): object =>
    Object.fromEntries(
      parts.flatMap(({ exam, tasks }) =>
        tasks.map(({ step: { domain } }) => [domain!, exam.lesson[text]!.domains![domain!]!]),
      ),
    );
  const write = (file: keyof Files, fields: object): string => {
    const front = yamlOf({ kubeglass: 1, id: idOf(title, choice.tasks), title, summary: summaries[file], ...fields });
    const copies = parts.flatMap(({ exam, tasks }) => copiesOf(exam, tasks, file));
    return `${[`---\n${NOTICE}\n${front}\n---`, introductions[file], ...copies].join('\n\n')}\n`;
  };
  const graded = {
    ...(help === 'none' ? { exam: true } : { hints: help === 'hints' }),
    ...(limitMinutes !== undefined && { timeLimit: `${limitMinutes}m` }),
    domains: domainsIn('text'),
  };
  return {
    source: write('source', { graded }),
    translation: write('translation', { translation: 'ko', domains: domainsIn('translation') }),
  };
}

/** What was chosen for a lesson that `examHomework` made, or undefined for any other lesson. */
export function choiceOf({
  files,
  lesson,
}: {
  readonly files: Files;
  readonly lesson: Lesson;
}): TaskChoice | undefined {
  if (!lesson.graded || !files.source.includes(NOTICE)) return undefined;
  const { exam, hints = true, timeLimit } = lesson.graded;
  return {
    title: lesson.text.title,
    tasks: tasksOf(lesson).map(({ step }) => step.id),
    help: exam ? 'none' : hints ? 'hints' : 'check',
    limitMinutes: timeLimit === undefined ? undefined : Math.ceil(durationUs(timeLimit) / MINUTE_US),
  };
}
