import type { ChangedExit } from '../../../protocol/sessions/differences.ts';
import { textProblemMessages } from '../../../protocol/text/text-problem.ts';
import type { LessonLanguage } from '../../lesson/logic/index.ts';
import type { HandInProblem, Note } from './result.ts';

// These aren't in src/app/i18n, because `kubeglass grade` writes them too.

interface ReportTexts {
  readonly columns: readonly string[];
  /** The columns that a graded lesson adds, before those of its tasks. */
  readonly pointColumns: readonly string[];
  readonly feedback: {
    readonly column: string;
    readonly failed: (task: number, tests: string) => string;
    readonly required: string;
    readonly wrongAnswer: (task: number) => string;
    readonly skipped: (tasks: readonly number[]) => string;
  };
  readonly problems: Readonly<Record<HandInProblem['reason'], (detail: string) => string>>;
  readonly notes: Readonly<Record<Note['reason'], (step: number, detail: string) => string>>;
  readonly changedExit: (exit: ChangedExit) => string;
  readonly identical: (names: string) => string;
  readonly sameName: string;
  readonly sameId: string;
  /** `others` are the sources of the student's hand-ins that don't count. */
  readonly best: (others: readonly string[]) => string;
  readonly sharedId: (id: string, students: string) => string;
  readonly twoIds: (name: string, ids: string) => string;
  readonly leftOut: (students: string) => string;
  readonly set: {
    readonly columns: readonly string[];
    readonly lessonColumns: (lesson: string, tasks: number, questions: number) => readonly string[];
    readonly about: (lessons: readonly number[], sentence: string) => string;
    readonly missing: string;
    readonly other: (source: string) => string;
    readonly browsers: string;
    readonly several: (count: number) => string;
  };
}

const en: ReportTexts = {
  columns: [
    'Name',
    'Steps passed',
    'Steps',
    'Tasks passed',
    'Tasks',
    'Correct answers',
    'Questions',
    'Hints opened',
    'Solutions opened',
    'Minutes',
    'Notes',
    'Source',
  ],
  pointColumns: ['Student ID', 'Points', 'Points possible', 'Percent'],
  feedback: {
    column: 'Failed tests',
    failed: (task, tests) => `Task ${task} failed: ${tests}.`,
    required: ' (required for any points)',
    wrongAnswer: (task) => `Task ${task}: wrong answer.`,
    skipped: (tasks) => `Skipped ${tasks.length === 1 ? 'task' : 'tasks'} ${tasks.join(', ')}.`,
  },
  problems: {
    ...textProblemMessages.en,
    notHandIn: () => "This isn't a hand-in. Ask for the file or link that Hand in gives.",
    damaged: () => 'The hand-in is damaged or cut off. Ask for it again, as a file.',
    encodedMail: () =>
      'This is a saved email, and its encoding (quoted-printable or base64) hides the hand-in. Open it in your mail program, and copy the link or save the attachment.',
    tooLarge: () => 'The file is too large. The limit is 8 MB or 1,000 links.',
    newer: () => 'The hand-in needs a newer version of Kubeglass.',
    invalid: (field) => `The hand-in's field "${field}" is invalid. Ask for it again.`,
    otherLesson: (id) => `The hand-in is for another lesson, "${id}".`,
    otherRevision: () =>
      "The student's lesson had a different cluster or different steps. Grade it with the file that you handed out.",
    otherName: () => 'The work was done under a different name.',
    studentsCopy: () => "The lesson is the students' copy, which has no answers. Grade with your original.",
    timeout: () => "The replay didn't finish within the time limit.",
    crashed: (error) => `The replay failed: ${error}`,
  },
  notes: {
    notAllowed: (step, means) =>
      means === 'past'
        ? "The student changed the cluster before the lesson's start, so no task counts."
        : `In step ${step}, the student used "${means}", which the lesson doesn't allow.`,
    taskNotAllowed: (task, means) =>
      means === 'setup'
        ? `Task ${task} earns no points, because the hand-in was edited to run commands outside the student's terminal.`
        : `Task ${task} earns no points, because the student used "${means}", which the lesson doesn't allow.`,
    taskUnconfirmed: (task) =>
      `Not graded: this hand-in is from another version of the simulation, and task ${task} replays differently and loses points. The work may be correct. Review the commands, or grade it with the student's version of Kubeglass.`,
    taskDiffers: (task) => `Task ${task} replays differently. The hand-in may have been edited.`,
    late: () => 'The work took longer than the time limit. No points were deducted.',
    notReproduced: (step) => `The replay doesn't confirm step ${step}.`,
    setupChanged: (step) => `The setup commands at step ${step} aren't those of the original lesson.`,
    unconfirmed: (step) =>
      `Not graded: this hand-in is from another version of the simulation, and the replay can't confirm it from step ${step} on. The work may be correct. Review the commands, or grade it with the student's version of Kubeglass.`,
    otherCluster: () => 'This work began in a different cluster. The name or the scenario may have been edited.',
    otherVersion: (_, version) => `Made with Kubeglass ${version}, so the replay may differ.`,
    unseenFailure: (step) => `A condition of step ${step} failed between two of the page's checks.`,
  },
  changedExit: ({ line, saved, replayed }) =>
    `The first command that ended differently is “${line}”. Its exit code was ${saved}${replayed === undefined ? ", but now it doesn't end" : ` and is now ${replayed}`}.`,
  identical: (names) => `Same commands as ${names}.`,
  sameName: 'Another row has the same name, but other work. Check who sent each hand-in.',
  sameId: 'Another row has the same student ID, so gradebook files leave out both.',
  best: (others) => `The best of ${others.length + 1} hand-ins counts. Not counted: ${others.join(', ')}.`,
  sharedId: (id, students) =>
    `Gradebook files leave out ${students}, who share the student ID ${id}. If they are one student, merge their rows in the Grade tab, or grade only one of the files. Otherwise, ask for the right IDs and enter their points by hand.`,
  twoIds: (name, ids) =>
    `${name} handed in from one browser with the IDs ${ids}. If one is a typo, delete its line before you import the file.`,
  leftOut: (students) =>
    `The gradebook file leaves out the hand-ins of ${students}, because they weren't graded or have no student ID. If a student has no other one, ask for it again, or enter the points by hand.`,
  set: {
    columns: [
      'Name',
      'Tasks solved',
      'Tasks',
      'Questions right',
      'Questions',
      'Lessons finished',
      'Lessons',
      'Hints opened',
      'Solutions opened',
      'Minutes',
      'Reported date',
      'Notes',
      'Source',
    ],
    lessonColumns: (lesson, tasks, questions) => [
      `${lesson}: tasks solved (${tasks})`,
      `${lesson}: questions right (${questions})`,
    ],
    about: (lessons, sentence) => `${lessons.length === 1 ? 'Lesson' : 'Lessons'} ${lessons.join(', ')}: ${sentence}`,
    missing: 'No work.',
    other: (source) => `${source} is for other homework, so it doesn't count.`,
    several: (count) => `${count} hand-ins have this name. The best one for each lesson counts.`,
    browsers: 'They come from different browsers. If two students have this name, split the row.',
  },
};

const ko: ReportTexts = {
  columns: [
    '이름',
    '통과한 단계',
    '전체 단계',
    '통과한 실습',
    '전체 실습',
    '정답 수',
    '전체 질문',
    '열어 본 힌트',
    '열어 본 풀이',
    '시간(분)',
    '비고',
    '출처',
  ],
  pointColumns: ['학번', '점수', '만점', '백분율'],
  feedback: {
    column: '실패한 테스트',
    failed: (task, tests) => `${task}번 문제 실패: ${tests}.`,
    required: '(필수 조건)',
    wrongAnswer: (task) => `${task}번 문제: 오답.`,
    skipped: (tasks) => `건너뛴 문제: ${tasks.join(', ')}번.`,
  },
  problems: {
    ...textProblemMessages.ko,
    notHandIn: () => '제출물이 아닙니다. 제출할 때 받은 파일이나 링크를 요청하세요.',
    damaged: () => '제출물이 손상되었거나 잘렸습니다. 파일로 다시 요청하세요.',
    encodedMail: () =>
      '저장된 이메일이며, 인코딩(quoted-printable 또는 base64) 때문에 제출물을 읽을 수 없습니다. 메일 프로그램에서 열어 링크를 복사하거나 첨부 파일을 저장하세요.',
    tooLarge: () => '파일이 너무 큽니다. 최대 8MB, 링크 1,000개까지 읽습니다.',
    newer: () => '더 새로운 버전의 Kubeglass가 필요한 제출물입니다.',
    invalid: (field) => `제출물의 "${field}" 필드가 올바르지 않습니다. 다시 요청하세요.`,
    otherLesson: (id) => `다른 레슨("${id}")의 제출물입니다.`,
    otherRevision: () => '학생이 푼 레슨은 클러스터나 단계가 다릅니다. 배포했던 파일로 채점하세요.',
    otherName: () => '다른 이름으로 작업한 제출물입니다.',
    studentsCopy: () => '정답이 빠진 학생용 레슨입니다. 원본으로 채점하세요.',
    timeout: () => '제한 시간 안에 재실행이 끝나지 않았습니다.',
    crashed: (error) => `재실행에 실패했습니다: ${error}`,
  },
  notes: {
    notAllowed: (step, means) =>
      means === 'past'
        ? '레슨이 시작되기 전 시점의 클러스터를 변경했으므로 실습이 인정되지 않습니다.'
        : `${step}단계에서 레슨이 허용하지 않는 방법("${means}")을 사용했습니다.`,
    taskNotAllowed: (task, means) =>
      means === 'setup'
        ? `학생의 터미널 밖에서 명령을 실행하도록 제출물이 수정되어 ${task}번 문제는 0점입니다.`
        : `레슨이 허용하지 않는 방법("${means}")을 사용하여 ${task}번 문제는 0점입니다.`,
    taskUnconfirmed: (task) =>
      `채점하지 않았습니다. 다른 버전의 시뮬레이션에서 만든 제출물이며, ${task}번 문제는 재실행 결과가 기록과 다르고 감점이 있습니다. 올바른 풀이일 수 있으니 명령을 직접 검토하거나 학생이 사용한 버전의 Kubeglass로 채점하세요.`,
    taskDiffers: (task) => `${task}번 문제의 재실행 결과가 기록과 다릅니다. 제출물이 수정되었을 수 있습니다.`,
    late: () => '제한 시간을 넘긴 작업입니다. 감점하지는 않았습니다.',
    notReproduced: (step) => `재실행에서 ${step}단계가 확인되지 않습니다.`,
    setupChanged: (step) => `${step}단계의 준비 명령이 원본 레슨과 다릅니다.`,
    unconfirmed: (step) =>
      `채점하지 않았습니다. 다른 버전의 시뮬레이션에서 만든 제출물이며, ${step}단계부터는 재실행으로 확인할 수 없습니다. 올바른 풀이일 수 있으니 명령을 직접 검토하거나 학생이 사용한 버전의 Kubeglass로 채점하세요.`,
    otherCluster: () => '다른 클러스터에서 시작한 작업입니다. 이름이나 시나리오가 수정되었을 수 있습니다.',
    otherVersion: (_, version) => `Kubeglass ${version} 버전에서 만든 제출물이므로 재실행 결과가 다를 수 있습니다.`,
    unseenFailure: (step) => `페이지가 확인하지 않은 사이에 ${step}단계의 조건이 깨진 적이 있습니다.`,
  },
  changedExit: ({ line, saved, replayed }) =>
    `결과가 달라진 첫 명령은 “${line}”입니다. 종료 코드: ${saved} → ${replayed ?? '끝나지 않음'}.`,
  identical: (names) => `명령 기록이 같은 학생: ${names}.`,
  sameName: '이름은 같지만 작업 내용이 다른 행이 있습니다. 각 제출물을 누가 보냈는지 확인하세요.',
  sameId: '학번이 같은 행이 더 있어 성적부 파일에서는 모두 제외됩니다.',
  best: (others) => `제출물 ${others.length + 1}개 중 결과가 가장 좋은 것을 반영합니다. 제외: ${others.join(', ')}.`,
  sharedId: (id, students) =>
    `학번(${id})이 같아 성적부 파일에서 제외되는 학생: ${students}. 같은 학생이면 채점 탭에서 행을 합치거나 파일 하나만 채점하세요. 다른 학생이면 올바른 학번을 확인하고 점수를 직접 입력하세요.`,
  twoIds: (name, ids) =>
    `${name} 님이 한 브라우저에서 서로 다른 학번(${ids})으로 제출했습니다. 오타가 있으면 파일을 가져오기 전에 그 줄을 삭제하세요.`,
  leftOut: (students) =>
    `채점되지 않았거나 학번이 없어 성적부 파일에서 제외되는 제출물: ${students}. 그 학생의 다른 제출물이 없다면 다시 요청하거나 점수를 직접 입력하세요.`,
  set: {
    columns: [
      '이름',
      '해결한 실습',
      '전체 실습',
      '맞힌 질문',
      '전체 질문',
      '끝낸 레슨',
      '전체 레슨',
      '열어 본 힌트',
      '열어 본 풀이',
      '시간(분)',
      '기록된 제출 시각',
      '비고',
      '출처',
    ],
    lessonColumns: (lesson, tasks, questions) => [
      `${lesson}: 해결한 실습(${tasks})`,
      `${lesson}: 맞힌 질문(${questions})`,
    ],
    about: (lessons, sentence) => `레슨 ${lessons.join(', ')}: ${sentence}`,
    missing: '작업 내용이 없습니다.',
    other: (source) => `${source}은(는) 다른 숙제의 제출물이므로 반영하지 않습니다.`,
    several: (count) => `이 이름의 제출물이 ${count}개입니다. 레슨마다 결과가 가장 좋은 것을 반영합니다.`,
    browsers: '서로 다른 브라우저에서 제출했습니다. 이름이 같은 두 학생이라면 행을 나누세요.',
  },
};

export const reportTexts: Readonly<Record<LessonLanguage, ReportTexts>> = { en, ko };
