import { stageNames } from '../../../../protocol/teaching/stage-names.ts';
import { stepsOf } from '../../../../yaml/index.ts';
import type { LessonProblem } from '../format/problems.ts';
import { stepBlock } from '../schema.ts';
import { findingAt, say, withGuess, type Finding, type Wording } from './finding.ts';
import { nearest } from '../../../../protocol/validation/nearest.ts';

const FENCE_OPTIONS = ['run', 'run fails', 'apply', 'edit', 'step'];
/** Fields that are often left at the start of a line, although they belong to an item of a list. */
const ITEM_FIELDS = ['otherwise', 'get', 'jsonpath', 'cel', 'equals', 'matches', 'count', 'correct', 'why', 'text'];

function unknownField({ field, detail = '' }: LessonProblem): Wording | undefined {
  const path = stepsOf(field);
  const [name = '', names] = [path.at(-1), detail.split(', ')];
  if (path.length === 1 && names.includes('check') && ITEM_FIELDS.includes(name))
    return say('belongs to the list item above; indent it', '위 목록 항목에 속한 필드입니다. 들여 쓰세요');
  if (path.length > 1 && path[0] !== 'scenario' && name in stepBlock.shape && !names.includes('check'))
    return say('is a field of the step; remove its indentation', '단계의 필드입니다. 들여쓰기를 없애세요');
  const guess = nearest(name, names);
  return guess === undefined ? undefined : withGuess(say('unknown field', '알 수 없는 필드입니다'), guess);
}

/** The wrong word of a problem, and the words that would be right in its place. */
function choicesOf({ reason, detail = '', field, line }: LessonProblem, lines: readonly string[]): [string, string[]] {
  const named = (pattern: RegExp): string[] => [...lines.join('\n').matchAll(pattern)].map(([, name]) => name!);
  if (reason === 'unknownFence') return [detail, FENCE_OPTIONS];
  if (reason === 'unknownSubject') return [detail.split('/')[0]!, stageNames()];
  if (reason === 'unknownStep') return [detail, named(/^id: *([\w-]+)/gm)];
  if (reason === 'unknownValue') return [detail, named(/\b(\w+): *(?:\{|$)/gm)];
  if (reason === 'required') {
    const [name = ''] = stepsOf(field).slice(-1);
    const written =
      lines
        .slice(line - 1, line + 2)
        .join(' ')
        .match(/\w+(?=:)/g) ?? [];
    return [nearest(name, written) ?? '', [name]];
  }
  if (typeof reason !== 'object' || reason.code !== 'choice') return ['', []];
  const value = /^: *['"]?([\w-]+)/.exec(lines[line - 1]?.split(stepsOf(field).at(-1) ?? '')[1] ?? '')?.[1];
  return value === undefined
    ? ['', []]
    : [value, reason.limit?.split(', ').filter((name) => /^\D\S+$/.test(name)) ?? []];
}

/** A better message for a problem that comes from a misspelled or misplaced name. */
export function misspelling(problem: LessonProblem, lines: readonly string[]): Finding | undefined {
  const { line, field, reason } = problem;
  if (reason === 'unknownField') {
    const wording = unknownField(problem);
    return wording && findingAt(line, field, wording);
  }
  const [word, names] = choicesOf(problem, lines);
  const guess = word === '' ? undefined : nearest(word, names);
  if (guess === undefined) return undefined;
  return findingAt(
    line,
    reason === 'required' ? '' : field,
    withGuess(say(`"${word}" is unknown`, `알 수 없는 이름입니다("${word}")`), guess),
  );
}
