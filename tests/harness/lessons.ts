import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LoadedLesson } from '../../src/features/lesson/page/course/load.ts';
import { problemMessage, type Parsed } from '../../src/features/lesson/logic/format/problems.ts';
import { readLesson } from '../../src/features/lesson/logic/read.ts';
import { readTranslation } from '../../src/features/lesson/logic/translate.ts';

const folder = join(import.meta.dirname, '../../lessons');

/** The English files of the built-in lessons, in the order of the course. */
export const lessonPaths: readonly string[] = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((name) => /[\\/].*(?<!\.ko)\.md$/.test(name))
  .sort()
  .map((name) => join(folder, name));

export const lecturePath = join(folder, 'lecture.md');
export const recapPath = join(folder, 'recap.md');
export const examplePath = join(import.meta.dirname, '../../src/features/lesson/tests/example.md');

function valueOf<T>(parsed: Parsed<T>): T {
  if (parsed.ok) return parsed.value;
  throw new Error(parsed.problems.map((problem) => `${problem.line}: ${problemMessage(problem)}`).join('\n'));
}

/** Reads a lesson's text as the page would. Throws if it has mistakes. */
export function lessonFrom(source: string, translation?: string): LoadedLesson {
  const lesson = valueOf(readLesson(source));
  const translated = translation === undefined ? undefined : valueOf(readTranslation(translation, lesson));
  return { ...lesson, key: lesson.id, translation: translated };
}

export const lessonAt = (path: string): LoadedLesson =>
  lessonFrom(readFileSync(path, 'utf8'), readFileSync(path.replace(/\.md$/, '.ko.md'), 'utf8'));

export const builtInLesson = (id: string): LoadedLesson =>
  lessonAt(lessonPaths.find((path) => path.replace(/^.*[\\/]\d+-|\.md$/g, '') === id)!);

/** A lesson file whose cluster has the Deployment `web` with two Ready pods. Each step is `[heading, step block]`. */
export function webLesson(...steps: readonly (readonly [string, string?])[]): string {
  const running = '[{name: web, namespace: default, replicas: 2, image: nginx:1.27, cpu: 100m, memory: 64Mi}]';
  const front = `---\nkubeglass: 1\nid: web\ntitle: Web\nscenario: {nodes: 2, running: ${running}}\nstartAtMs: 12000\n---\n`;
  return (
    front + steps.map(([text, block]) => `## ${text}\n${block ? `\`\`\`yaml step\n${block}\n\`\`\`\n` : ''}`).join('')
  );
}
