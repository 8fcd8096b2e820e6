// Mistakes in a file's outline, which the reader notices only by what they cause further down.
import type { Section } from '../format/markdown.ts';
import type { LessonProblem } from '../format/problems.ts';
import { findingAt, say, type Finding } from './finding.ts';

const OPEN_FRONT_MATTER = say(
  "the front matter isn't closed; add a line of --- above this heading",
  '프런트 매터가 닫히지 않았습니다. 이 제목 위에 --- 줄을 추가하세요',
);
const OPEN_BLOCK = say(
  "this code block isn't closed before the step block; add a line of three backticks",
  '단계 블록 앞에서 코드 블록이 닫히지 않았습니다. 백틱 3개로 된 줄을 추가하세요',
);
const HEADING = say("a step's heading starts with ## and a space", '단계의 제목은 ##과 공백으로 시작해야 합니다');

/** The first such mistake. The file's other problems may all follow from it. */
export function outlineMistake(
  lines: readonly string[],
  sections: readonly Section[],
  problems: readonly LessonProblem[],
): Finding | undefined {
  const heading = lines.findIndex((line) => line.startsWith('## '));
  const above = lines.slice(0, Math.max(0, heading)).filter((line) => line.trim() !== '');
  const isOpen = above.findLastIndex((line) => line.trim() === '---') === 0;
  if (isOpen && problems.some(({ reason }) => reason === 'noFrontMatter' || reason === 'strayFence'))
    return findingAt(heading + 1, '', OPEN_FRONT_MATTER);
  for (const block of sections.flatMap(({ blocks }) => blocks))
    if (block.kind === 'code' && /^```yaml step$/m.test(block.text) && /^```(?!`)/.test(lines[block.line - 1] ?? ''))
      return findingAt(block.line, '', OPEN_BLOCK);
  const stray = problems.find(({ reason }) => reason === 'strayBlock');
  const last = lines.slice(0, (stray?.line ?? 1) - 1).findLastIndex((line) => /^(#|```yaml step)/.test(line));
  return /^(?!## )#/.test(lines[last] ?? '') ? findingAt(last + 1, '', HEADING) : undefined;
}
