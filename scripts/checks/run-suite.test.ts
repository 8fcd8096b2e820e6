import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { lessonsStage } from './lessons-stage.ts';
import { Progress } from './progress.ts';
import { runSuite } from './run-suite.ts';
import { scriptStage, type Stage } from './stage.ts';
import { summaryOf } from './summary.ts';
import { rerunCommand, vitestStage } from './vitest-stage.ts';

async function run(stages: readonly Stage[], { ci = false, cores = 2 } = {}) {
  let printed = '';
  const output = { write: (text: string) => (printed += text) };
  const report = await runSuite(stages, { ci, cores, output, rerunStage: (name) => `again ${name}` });
  const summary = summaryOf(report, 5);
  return { printed, summary, lastLine: summary.trimEnd().split('\n').at(-1) };
}

/** A stage that reports one file of `of`, and then exits with `exitCode`. */
const reporting = ({ skipped = [] as string[], exitCode = 0, of = 1 }): Stage => ({
  ...scriptStage('fixed', '--eval', `console.log('done'); process.exitCode = ${exitCode}`),
  read: () => ({ file: 'a', of, cpuMs: 1_500, passed: ['one'], failed: [], skipped }),
});

test('a test that would pass on a second run is a failure, and a skipped test is named', async () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'kubeglass-suite-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const source = `import { existsSync, writeFileSync } from 'node:fs';
    test('steady', () => {});
    test.skip('needs a tool', () => {});
    describe('a suite', () => test('flaky', () => {
      const marker = ${JSON.stringify(join(folder, 'marker'))};
      const ranBefore = existsSync(marker);
      writeFileSync(marker, '');
      expect(ranBefore).toBe(true);
    }));`;
  writeFileSync(join(folder, 'a.test.mjs'), source);
  writeFileSync(join(folder, 'b.test.mjs'), "throw new Error('broken import');");
  const { printed, summary, lastLine } = await run([vitestStage('unit', '--root', folder, '--globals')], { cores: 1 });
  expect(printed).toMatch(/expected false to be true/);
  expect(summary).toMatch(/^failed: .*a\.test\.mjs > a suite flaky\n.*: npx vitest run \S+ -t "\^a suite flaky\$"$/m);
  expect(summary).toMatch(/^failed: .*b\.test\.mjs\n.*: npx vitest run \S+b\.test\.mjs$/m);
  expect(summary).toMatch(/^skipped: .*a\.test\.mjs > needs a tool$/m);
  expect(lastLine).toBe('1 passed, 2 failed, 1 skipped');
});

test('a skipped check fails the suite only in CI', async () => {
  const stages = [reporting({ skipped: ['helm'] })];
  expect((await run(stages)).lastLine).toBe('1 passed, 0 failed, 1 skipped');
  expect((await run(stages, { ci: true })).lastLine).toBe('1 passed, 1 failed');
});

test('a process that crashes is a failure, with or without a report', async () => {
  expect((await run([reporting({ exitCode: 1 })])).lastLine).toBe('1 passed, 1 failed');
  expect((await run([reporting({ of: 2 })])).lastLine).toBe('1 passed, 1 failed');
  expect((await run([{ ...reporting({}), args: ['--eval', ''] }])).lastLine).toBe('0 passed, 1 failed');
});

test('stages after a failure still run, and each one is listed with its time', async () => {
  const last = { ...reporting({}), name: 'last', exclusive: true };
  const { summary } = await run([last, scriptStage('first', '--eval', 'process.exit(1)')]);
  expect(summary).toMatch(/^FAILED first +\d+\.\d s .*\nok +last +\d+\.\d s /m);
  expect(summary).toContain('failed: first\n  To run it again: again first\n');
  expect(summary).toContain('1.5 s of CPU   a\n');
});

test('a stage gets one core, or all of them if it is the only one', async () => {
  const stage = { ...scriptStage('cores', '--print', 'process.env.CORES'), env: (n: number) => ({ CORES: `[${n}]` }) };
  expect((await run([stage, stage, stage])).printed.match(/\[\d]/g)).toEqual(['[1]', '[1]', '[1]']);
  expect((await run([stage])).printed.match(/\[\d]/g)).toEqual(['[2]']);
});

test.each(['costs $5 (or "more") `now`!', 'a\\b | c; 100% [x] *?', '파드 🙂', 'two\nlines'])(
  'the command for the test %j matches it, and means nothing to a shell',
  (name) => {
    const command = rerunCommand('tests/browser/long.config.ts', 'a.test.ts', name);
    const [, pattern] = /^npx vitest run --config \S+ a\.test\.ts -t "([^"`$\\!%]*\$?)"$/.exec(command)!;
    expect(name).toMatch(new RegExp(pattern!));
    expect(`another ${name}`).not.toMatch(new RegExp(pattern!));
  },
);

test('a lesson that fails comes with the command that plays only it', () => {
  const stage = lessonsStage(['lessons/a.md', 'lessons/b.md'], '--solutions-only');
  expect(stage.read!('ok     lessons/a.md')).toMatchObject({ passed: ['lessons/a.md'], of: 2 });
  expect(stage.read!('lessons/b.md:7: timed out')).toBeUndefined();
  expect(stage.read!('FAILED lessons/b.md')!.failed).toEqual([
    { name: 'lessons/b.md', rerun: 'npm run lesson:check -- --solutions-only lessons/b.md' },
  ]);
});

test('progress is a new line in a log, and one line that fits in a terminal', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const after15Seconds = (columns?: number): string[] => {
    const writes: string[] = [];
    const progress = new Progress({ columns, write: (text) => writes.push(text) }, 3);
    for (const name of ['lint', 'build']) progress.update(name);
    progress.end('lint');
    progress.update('unit', [7, 20]);
    vi.advanceTimersByTime(15_000);
    progress.stop();
    return writes;
  };
  expect(after15Seconds()).toEqual(['[0:15] 1 of 3 stages done. Running: build, unit (7 of 20 files)\n']);
  expect(after15Seconds(26).at(-1)).toBe('\r\x1b[K[0:15] 1 of 3 stages done');
});
