import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { handInText } from '../logic/hand-in.ts';
import { readLesson } from '../../lesson/logic/read.ts';
import { Student } from './student.ts';
import { REPORT } from '../../../../tests/bench/cpu.ts';
import type { Figure } from '../../../../tests/bench/table.ts';

const STUDENTS = 40;
const LESSON = 'lessons/7-challenges/02-wrong-image.md';
const LOOKS = ['kubectl get pods', 'kubectl describe pods', 'kubectl get events', 'kubectl get deploy -o yaml'];
const THINKING_US = 75_000_000;

/** `kubeglass grade` for a class in which each student looks around for five minutes and then repairs the cluster. */
function grading(): Figure[] {
  const lesson = readLesson(readFileSync(LESSON, 'utf8'));
  if (!lesson.ok) throw new Error(`${LESSON} is invalid`);
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-bench-'));
  try {
    for (let index = 0; index < STUDENTS; index++) {
      const student = new Student(lesson.value, `Student ${index}`);
      for (const line of LOOKS) {
        student.cluster.advance(THINKING_US + index);
        student.perform(line);
      }
      writeFileSync(join(folder, `${index}.json`), handInText(student.solve().handIn()));
    }
    const startMs = performance.now();
    const argv = ['--import', REPORT, 'bin/kubeglass.mjs', 'grade', LESSON, folder];
    const { status, stdout, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
    const seconds = (performance.now() - startMs) / 1_000;
    if (status !== 0 || stdout.match(/^Student \d+ +(\d+)\/\1 /gm)?.length !== STUDENTS)
      throw new Error(stdout + stderr);
    const { user, system } = JSON.parse(stdout.trim().split('\n').at(-1)!) as NodeJS.CpuUsage;
    return [
      { name: `grading ${STUDENTS} hand-ins`, value: seconds, unit: 's', target: '≤ 30' },
      { name: 'the same, all threads and bundling', value: (user + system) / 1e6, unit: 'CPU s', target: '' },
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const benchmarks = { grading };
