import { describe, expect, test } from 'vitest';
import { findCopies } from '../logic/copies.ts';
import { handInLink, handInText, readHandIns, replayOf, type HandIn } from '../logic/hand-in.ts';
import { isAllowed } from '../logic/means.ts';
import { csvOf } from '../logic/report.ts';
import type { Row } from '../logic/result.ts';
import { lessonFor } from '../../lesson/logic/student.ts';
import type { Lesson } from '../../lesson/logic/lesson.ts';
import { CURRENT_REVISION } from '../../../protocol/index.ts';
import type { Action } from '../../lesson/logic/schema.ts';
import { packText } from '../../../protocol/text/packed-text.ts';
import { lessonFrom, webLesson } from '../../../../tests/harness/lessons.ts';
import { graded, Student } from './student.ts';

const source = webLesson(
  ['Question', 'id: question\nchoices: [{text: A}, {text: B, correct: true}]'],
  [
    'Delete',
    `id: delete
values: {old: {get: pods}}
check: [{get: 'pod/{{old}}', exists: false}]
hints: [One., Two.]
solution: kubectl delete pod {{old}}`,
  ],
  [
    'Scale',
    `setup: kubectl scale deploy web --replicas=1
wait: [{get: pods, count: 1}]
check: [{get: pods, ready: true, count: 3, for: 5s}]
keep: [{get: cm/bad, exists: false, permanent: true}]
solution: kubectl scale deploy web --replicas=3`,
  ],
  ['End'],
);
const lesson = lessonFrom(source);
const withRules = (rules: string) => lessonFrom(source.replace('title: Web', `title: Web\n${rules}`));
const honest = new Student(lesson, 'Ada').solve().handIn({ answers: { question: 1 }, hints: { delete: 3 } });
const outcome = (handIn: HandIn, original = lesson) => {
  const { grade, problem } = graded(original, handIn);
  return problem?.reason ?? [grade!.steps.passed, ...grade!.notes.map(({ reason, detail }) => detail ?? reason)];
};

test.each([
  ['', 0],
  ['scored: true', 1],
])('a prediction with "%s" counts for %i answers', (field, count) => {
  const asked = lessonFrom(
    source.replace('id: question', `id: question\npredict: true\n${field}`).replace('wait:', 'reveal: question\nwait:'),
  );
  const handIn = new Student(asked, 'Ada').solve().handIn({ answers: { question: 1 } });
  expect(graded(asked, handIn).grade!.answers).toEqual({ passed: count, total: count });
});

describe('honest work', () => {
  test('gets every step, with its answers, hints and solutions', () => {
    expect(graded(lesson, honest).grade).toMatchObject({
      steps: { passed: 3, total: 3 },
      tasks: { passed: 2, total: 2 },
      answers: { passed: 1, total: 1 },
      hints: 2,
      solutions: 1,
      notes: [],
      commands: { length: 2 },
    });
  });

  test.each([16_000, 7_000_000])('is graded the same with frames of %i µs', (frameUs) => {
    expect(outcome(new Student(lesson, '김민준', frameUs).solve().handIn())).toEqual([3]);
  });

  test('gets only the steps that were passed when it was handed in', () => {
    const student = new Student(lesson, 'Bo').solve(2);
    student.perform('kubectl scale deploy web --replicas=3');
    expect(outcome(student.handIn())).toEqual([2]);
  });

  test('has generated names of its own, and replays from the original', () => {
    expect(new Student(lesson, 'Bo').solve(2).handIn().commands[0]!.command).not.toEqual(honest.commands[0]!.command);
    expect(replayOf(lesson, honest)).toMatchObject({ seed: honest.seed, playheadUs: honest.endUs });
    expect(lessonFor(lesson, ' 김민준'.normalize('NFD')).session.seed).toBe(lessonFor(lesson, '김민준').session.seed);
  });
});

describe('tampering', () => {
  test("another student's work is noticed, also with a matching seed", () => {
    const renamed = { ...honest, name: 'Eve' };
    expect(outcome(renamed)).toBe('otherName');
    const { seed } = lessonFor(lesson, 'Eve').session;
    expect(outcome({ ...renamed, seed })).toEqual([1, 'notReproduced', 'otherCluster']);
  });

  test('an edited lesson is noticed, also with a forged revision', () => {
    const easier = lessonFrom(source.replace('count: 3', 'count: 2').replace('replicas=3', 'replicas=2'));
    const handIn = new Student(easier, 'Eve').solve().handIn();
    expect(outcome(handIn)).toBe('otherRevision');
    expect(outcome({ ...handIn, revision: lesson.revision })).toEqual([2, 'notReproduced']);
    expect(outcome({ ...honest, lesson: 'other' })).toBe('otherLesson');
    expect(withRules('allow: [ssh]').revision).not.toBe(lesson.revision);
  });

  test('missing and forged setup commands are noticed', () => {
    const [first, setup, last] = honest.commands;
    expect(outcome({ ...honest, commands: [first!, last!] })).toEqual([2, 'setupChanged']);
    const forged = { ...last!, command: { ...last!.command, terminal: 'lesson' } };
    expect(outcome({ ...honest, commands: [first!, setup!, forged] })).toEqual([2, 'setupChanged']);
  });

  test("a `for` condition can't be cut short", () => {
    const last = honest.commands.at(-1)!;
    const input = 'kubectl scale deploy web --replicas=3; sleep 4; kubectl scale deploy web --replicas=1\n';
    const commands = honest.commands.with(-1, { ...last, command: { type: 'terminal', terminal: 'page', input } });
    const steps = honest.steps.with(2, { ...honest.steps[2]!, passedUs: last.atUs + 3_900_000 });
    expect(outcome({ ...honest, commands, steps })).toEqual([2, 'notReproduced']);
  });

  test('a permanent condition that was broken between evaluations gets a note', () => {
    const student = new Student(lesson, 'Eve').solve(2);
    student.cluster.start('kubectl create cm bad; sleep 3; kubectl delete cm bad');
    student.cluster.advance(5_000_000);
    expect(outcome(student.solve().handIn())).toEqual([3, 'unseenFailure']);
  });

  test("a command before the lesson's start fails the tasks", () => {
    const early = { atUs: 5_000_000, command: { type: 'kubectl', line: 'get pods' } } as const;
    expect(outcome({ ...honest, commands: [early, ...honest.commands] })).toEqual([1, 'past']);
  });
});

describe('after an update', () => {
  /** The same lesson in a simulation whose network is slower or faster, so that everything takes another time. */
  const withLatency = (ms: number): typeof lesson => {
    const timings = { sameZoneLatencyMs: ms, crossZoneLatencyMs: ms };
    return { ...lesson, session: { ...lesson.session, topology: { ...lesson.session.topology, timings } } };
  };
  const prompt = (original: Lesson) => new Student(original, 'Ada', 16_000).solve().handIn();

  test('work passes if the simulation has become slower or faster', () => {
    expect(graded(withLatency(50), prompt(lesson)).grade!.steps.passed).toBe(3);
    expect(graded(lesson, prompt(withLatency(50))).grade!.steps.passed).toBe(3);
  });

  test("waiting doesn't excuse means that aren't allowed", () => {
    const student = new Student(lesson, 'Eve', 16_000).solve(2);
    student.perform('etcdctl version');
    expect(outcome(student.solve().handIn(), withLatency(50)).slice(0, 2)).toEqual([2, 'etcdctl']);
  });

  test("work from another revision that can't be confirmed gets no score", () => {
    const other = { ...honest, commands: honest.commands.slice(0, -1), simulationRevision: CURRENT_REVISION + 1 };
    expect(outcome(other)).toEqual([2, 'unconfirmed']);
    expect(csvOf(lesson, [graded(lesson, other)], 'en')).toContain('"Ada",,3,,2,,1,2,1,5,"Not graded: this hand-in is');
    expect(outcome({ ...other, simulationRevision: CURRENT_REVISION })).toEqual([2, 'notReproduced']);
  });

  test('the note names the first command that ended differently', () => {
    const other = JSON.parse(JSON.stringify(honest).replace('--replicas=3', '--removed-flag')) as HandIn;
    expect(csvOf(lesson, [graded(lesson, { ...other, engine: '0.4.9' })], 'en')).toMatch(
      /Not graded: .*“kubectl scale deploy web --removed-flag”\. Its exit code was 0 and is now 1\./,
    );
  });

  test("work replays under its own rules, but a student can't ask for those from before homework", () => {
    const later = { ...lesson, session: { ...lesson.session, revision: 9 } };
    const revisions = [1, 5, 12].map(
      (simulationRevision) => replayOf(later, { ...honest, simulationRevision }).revision,
    );
    expect(revisions).toEqual([3, 5, 9]);
  });
});

describe('means', () => {
  const using = (action: Action, original = lesson) => {
    const student = new Student(original, 'Eve').solve(2);
    student.perform(action);
    return outcome(student.solve().handIn(), original);
  };

  test.each<[Action, string]>([
    [{ fault: 'restart', target: 'node-0/kube-proxy' }, 'restart'],
    [{ traffic: 'default/web', requestsPerSecond: 0 }, 'traffic'],
    ['tool=s"s"h; $tool node-0 true', 'ssh'],
    ['etcdctl version', 'etcdctl'],
  ])('%j fails the task', (action, means) => expect(using(action)).toEqual([2, means]));

  test('a raw API command fails the task', () => {
    const raw = { atUs: honest.commands.at(-1)!.atUs, command: { type: 'hang-up', call: 1 } } as const;
    expect(outcome({ ...honest, commands: [...honest.commands, raw] })).toEqual([2, 'api']);
  });

  test('`allow` and `forbid` change the defaults, but not for setup commands', () => {
    expect(using('ssh node-0 true', withRules('allow: [ssh]'))).toEqual([3]);
    expect(using('k -n default label deploy web a=b', withRules('forbid: [kubectl label]'))).toEqual([
      2,
      'kubectl label',
    ]);
    const strict = withRules('forbid: [kubectl scale]');
    expect(outcome(new Student(strict, 'Ada').solve(2).handIn(), strict)).toEqual([2]);
  });

  test("a fault that one task allows can't undo the next task's setup", () => {
    const on = '{fault: power-on, target: node-1}';
    const twice = lessonFrom(
      webLesson(
        [
          'Off',
          `setup: {fault: power-off, target: node-1}\ncheck: [{machine: node-1, powered: true}]\nsolution: ${on}`,
        ],
        ['Again', 'setup: {fault: power-off, target: node-1}\ncheck: [{get: cm/a}]\nsolution: kubectl create cm a'],
      ),
    );
    const handIn = new Student(twice, 'Eve').solve().handIn();
    const [, repair, setup] = handIn.commands;
    const commands = handIn.commands.toSpliced(3, 0, { atUs: setup!.atUs + 1, command: repair!.command });
    expect([outcome(handIn, twice), outcome({ ...handIn, commands }, twice)]).toEqual([[2], [1, 'power-on']]);
  });

  test('a stand-in voids the tasks after it, even if faults and API requests are allowed', () => {
    const generous = withRules('allow: [faults, api]');
    const handIn = new Student(generous, 'Eve').solve().handIn();
    const standIn = { atUs: handIn.commands[0]!.atUs, command: { type: 'stand-in', images: ['my-app'] } } as const;
    expect(outcome({ ...handIn, commands: [standIn, ...handIn.commands] }, generous)).toEqual([1, 'stand-in']);
    const behavior = { ...standIn, command: { type: 'behavior', behaviors: [{ image: 'my-app' }] } } as const;
    expect(outcome({ ...handIn, commands: [behavior, ...handIn.commands] }, generous)).toEqual([1, 'behavior']);
  });

  test("a solution's fault is allowed up to its own task, and anything after the last", () => {
    const task = (solution: string) => ['Task', `check: [{get: cm/x}]\nsolution: ${solution}`] as const;
    const faults = lessonFrom(webLesson(['Read'], task('{fault: power-off, target: node-0}'), task('ls'), ['End']));
    expect([0, 1, 2, 3].map((step) => isAllowed(faults, step, 'shutdown'))).toEqual([true, true, false, true]);
    expect(isAllowed(faults, 1, 'power-on')).toBe(false);
  });
});

describe('reading', () => {
  const reasons = (text: string) => readHandIns(text).map((read) => (read.ok ? read.value.name : read.problem.reason));
  const link = handInLink(honest);

  test.each([
    [`\uFEFF${handInText(honest)}\r\n`, ['Ada']],
    [`Ada,"https://example.test/${link}"\r\n<${handInLink({ ...honest, name: 'Bo' })}>.`, ['Ada', 'Bo']],
    [`${link.slice(0, -40)}\n${link}`, ['damaged', 'Ada']],
    [handInText(honest).slice(0, -40), ['damaged']],
    [handInText({ ...honest, name: '\u001b\u202e ' }), ['invalid']],
    [handInText({ ...honest, endUs: -1 }), ['invalid']],
    [JSON.stringify({ ...honest, version: 2 }), ['newer']],
    [`#handin=${packText('null')}`, ['notHandIn']],
    ['', ['notHandIn']],
    [' '.repeat(8_000_001), ['tooLarge']],
  ])('text %#', (text, expected) => expect(reasons(text)).toEqual(expected));
});

describe('the report', () => {
  const { grade } = graded(lesson, honest);
  const row = (name: string, lines: readonly string[], gapUs: number, fromUs = 20_000_000): Row => ({
    name,
    source: '',
    grade: {
      ...grade!,
      commands: lines.map((input, at) => ({
        atUs: fromUs + gapUs * (at + 1),
        command: { type: 'terminal', terminal: 'page', input },
      })),
    },
  });

  test('short solutions match only with their times', () => {
    const lines = ['kubectl get pods', 'kubectl scale deploy web --replicas=3', 'ls'];
    const rows = [
      row('A', lines, 7),
      row('B', lines, 8),
      row('C', lines, 7, 30_000_000),
      row('D', ['ls'], 9),
      row('E', ['ls'], 9),
    ];
    expect(findCopies(lesson, [...rows, row('F', [], 1), row('G', [], 1)])).toEqual([[2], [], [0], [4], [3], [], []]);
  });

  test('longer logs match when only generated names and times differ', () => {
    const lines = (pod: string) => ['kubectl get po', `kubectl logs ${pod}`, 'kubectl get svc', 'kubectl gte deploy'];
    const rows = [
      row('A', lines('web-5d4f7c9b8-x2x7k'), 7),
      row('B', lines('web-5d4f7c9b8-qq9zt'), 8),
      row('C', lines('db'), 7),
    ];
    expect(findCopies(lesson, rows)).toEqual([[1], [0], []]);
  });

  test('the CSV has a byte-order mark and no formulas', () => {
    const rows = ['=1+1', 'a";@b', '김민준'].map((name) => row(name, [], 0));
    const csv = csvOf(lesson, [...rows, { name: '', source: '-x.json', problem: { reason: 'timeout' } }], 'ko');
    expect(csv).toMatch(/^\uFEFF"이름",/);
    expect(csv.split('\r\n').slice(1)).toEqual([
      `"'=1+1",3,3,2,2,1,1,2,1,5,"",""`,
      `"a"";'@b",3,3,2,2,1,1,2,1,5,"",""`,
      '"김민준",3,3,2,2,1,1,2,1,5,"",""',
      `"",,,,,,,,,,"제한 시간 안에 재실행이 끝나지 않았습니다.","'-x.json"`,
      '',
    ]);
  });
});
