import { hour as englishHour } from '../../src/features/lesson/text/en/hour.ts';
import { lesson as english } from '../../src/features/lesson/text/en/lesson.ts';
import { hour as koreanHour } from '../../src/features/lesson/text/ko/hour.ts';
import { lesson as korean } from '../../src/features/lesson/text/ko/lesson.ts';

const en = {
  languageName: 'English',
  locale: 'en_US',
  courseTitle: 'How Kubernetes works',
  courseSummary: 'Short articles, illustrated by a simulated cluster. Their figures can also run in your browser.',
  allArticles: 'All articles',
  allAnswers: 'All answers',
  answersTitle: 'Common questions about Kubernetes',
  answersSummary: 'Each has a short answer, and most can be seen in a simulated cluster.',
  showMe: 'Show me',
  readArticle: (title: string): string => `Article: ${title}`,
  readDocs: 'Read more on kubernetes.io',
  moreQuestions: 'More questions',
  simulator: 'Simulator',
  startLesson: 'Do it yourself in the lesson',
  startChallenge: 'Start the challenge',
  minutes: (count: number): string => (count === 1 ? '1 minute' : `${count} minutes`),
  placeholders: 'Words in angle brackets stand for names and numbers from your own run.',
  next: 'Next',
  showAnswer: 'Show the answer',
  answer: 'Answer:',
  whyNot: (letter: string): string => `Not ${letter}:`,
  tryGoal: 'Try this goal in the lesson',
  readOn: 'Show a solution and the summary',
  solution: 'This is one way to reach the goal:',
  terms: 'Terms in this article',
  running: 'The figure is live, and may differ from this caption. Select a pod to inspect it, or let the clock run on.',
  play: 'Play this',
  showFigure: 'Show this figure',
  starting: 'Starting…',
  stop: 'Stop',
  liveFigure: 'Live figure',
  inWords: 'What the figure shows',
  about: {
    hour: 'Start here, and read these in order. They assume only that you know Docker.',
    challenges: 'Something is broken, and you find out what. These pages show only the problem.',
  } as Readonly<Partial<Record<string, string>>>,
  chapters: {
    tour: 'A first look',
    hour: englishHour.title,
    ...english.course.chapters,
    challenges: english.contents.challenges,
  } as Readonly<Record<string, string>>,
};

const ko: typeof en = {
  languageName: '한국어',
  locale: 'ko_KR',
  courseTitle: '쿠버네티스의 동작 원리',
  courseSummary:
    '시뮬레이션 클러스터의 그림으로 설명하는 짧은 글입니다. 글 속의 그림을 선택하면 브라우저에서 바로 실행됩니다.',
  allArticles: '모든 글',
  allAnswers: '모든 답변',
  answersTitle: '쿠버네티스에 관해 자주 묻는 질문',
  answersSummary: '질문마다 짧은 답이 있고, 대부분은 시뮬레이션 클러스터에서 직접 볼 수 있습니다.',
  showMe: '직접 보기',
  readArticle: (title) => `관련 글: ${title}`,
  readDocs: 'kubernetes.io에서 더 읽기',
  moreQuestions: '다른 질문',
  simulator: '시뮬레이터',
  startLesson: '레슨에서 직접 해 보기',
  startChallenge: '도전 과제 시작',
  minutes: (count) => `${count}분`,
  placeholders: '꺾쇠괄호 안의 단어는 실습할 때 실제 이름과 숫자로 바뀝니다.',
  next: '다음',
  showAnswer: '정답 보기',
  answer: '정답:',
  whyNot: (letter) => `${letter}가 아닌 이유:`,
  tryGoal: '레슨에서 이 목표에 도전하기',
  readOn: '풀이와 요약 보기',
  solution: '목표를 달성하는 방법 중 하나입니다.',
  terms: '이 글에 나오는 용어',
  running:
    '지금은 직접 조작할 수 있는 그림이어서 설명과 달라질 수 있습니다. 파드를 선택해 살펴보거나 시간을 더 진행해 보세요.',
  play: '실행해 보기',
  showFigure: '그림 보기',
  starting: '시작하는 중…',
  stop: '중지',
  liveFigure: '실행 중인 그림',
  inWords: '그림의 내용',
  about: {
    hour: '여기서 시작해 순서대로 읽으세요. Docker만 알면 됩니다.',
    challenges: '무엇이 고장 났는지 직접 찾는 과제입니다. 여기에서는 증상만 보여 줍니다.',
  },
  chapters: {
    tour: '먼저 둘러보기',
    hour: koreanHour.title,
    ...korean.course.chapters,
    challenges: korean.contents.challenges,
  },
};

/** The text around the lessons in the articles. */
export const texts = { en, ko };
