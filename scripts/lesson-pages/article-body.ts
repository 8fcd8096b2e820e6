// A lesson's steps as an article. Hints are never shown.
import { stripVTControlCharacters } from 'node:util';
import { isGoal } from '../../src/features/lesson/logic/goal.ts';
import type { Lesson, LessonText, Step, TextBlock } from '../../src/features/lesson/logic/lesson.ts';
import { fill, fillAll, type Values } from '../../src/features/lesson/logic/values.ts';
import { appPath } from './addresses.ts';
import type { CourseLesson } from './course.ts';
import { figureHtml } from './figure.ts';
import { blockHtml, codeHtml, fold, inlineHtml, type TextContext } from './html.ts';
import { link } from './tags.ts';
import { stillsName, type Recording } from './recording.ts';
import { texts } from './texts.ts';

type PlayedStep = Recording['steps'][number];

const MAX_OUTPUT_LINES = 14;

/** What stands for each `{{value}}` without a run: `<pod-name>` for the name of a pod, otherwise the value's own name. */
export function placeholdersOf({ steps }: Lesson): Values {
  const queries = steps.flatMap(({ values = {} }) => Object.entries(values));
  return Object.fromEntries(
    queries.map(([name, { get, decision, jsonpath, cel, param, time }]) => {
      const subject = get === undefined ? decision && name : singular(get.split('/')[0]!);
      const isName = subject !== undefined && [jsonpath, cel, param, time].every((field) => field === undefined);
      const words = isName ? `${subject}-name` : name;
      return [name, `<${words.replace(/(?<=[a-z])[A-Z]/g, '-$&').toLowerCase()}>`];
    }),
  );
}

const singular = (resource: string): string => resource.replace(/ies$/, 'y').replace(/(?<=ss)es$|(?<!s)s$/, '');

/** What a block's commands printed in the recorded run. Long output keeps its start and its end. */
function outputHtml(block: TextBlock, step: PlayedStep | undefined): string {
  if (!step || block.kind !== 'code' || block.button !== 'run') return '';
  const typed = fill(block.text, step.values).trim();
  const own = step.commands.filter(({ line }) => `\n${typed}\n`.includes(`\n${line}\n`));
  const lines = stripVTControlCharacters(own.map(({ output }) => output).join(''))
    .trimEnd()
    .split(/\r?\n/);
  const half = MAX_OUTPUT_LINES / 2;
  const shown = lines.length > MAX_OUTPUT_LINES + 1 ? [...lines.slice(0, half), '…', ...lines.slice(-half)] : lines;
  // Only a table keeps its long lines.
  const className = /\S {2,}\S/.test(shown.join('\n')) ? 'output' : 'output wrapped';
  return shown.join('') === '' ? '' : codeHtml(shown.join('\n'), className);
}

/** The commands and manifests of a goal's model solution. Empty if part of it is done on the stage, and can't be typed. */
function solutionHtml({ solution }: Step, { values, language }: TextContext): string {
  const actions = fillAll(solution, values).filter((action) => typeof action === 'string' || !('sleep' in action));
  const typed = actions.flatMap((action) =>
    typeof action === 'string' ? action : 'apply' in action ? action.apply : [],
  );
  if (typed.length === 0 || typed.length < actions.length) return '';
  return `<p>${texts[language].solution}</p>${typed.map((text) => codeHtml(text, 'code wrapped')).join('')}`;
}

/** The choices, and under them the answer and every choice's reason, folded. */
function questionHtml(lesson: Lesson, text: LessonText, index: number, context: TextContext): string {
  const t = texts[context.language];
  const choices = text.steps[index]!.choices.map(({ text: label, why = [] }, at) => ({
    letter: String.fromCharCode(65 + at),
    label: inlineHtml(label, context),
    why: inlineHtml(why, context),
    isCorrect: lesson.steps[index]!.choices![at]!.correct === true,
  }));
  if (choices.length === 0) return '';
  const right = choices.filter(({ isCorrect }) => isCorrect);
  const reasons = [
    ...right.map(({ letter, label, why }) => `<p><strong>${t.answer} ${letter}. ${label}</strong><br>${why}</p>`),
    ...choices
      .filter(({ isCorrect, why }) => !isCorrect && why !== '')
      .map(({ letter, why }) => `<p class="soft">${right.length > 0 ? t.whyNot(letter) : `${letter}.`} ${why}</p>`),
  ];
  const list = `<ol type="A">${choices.map(({ label }) => `<li>${label}</li>`).join('')}</ol>`;
  return `<div class="question">${list}\n${fold(t.showAnswer, reasons.join(''), 'answer')}</div>`;
}

/**
 * The index of the block that a step's own figure goes before. It shows the step's start, so it precedes the step's first
 * command. It also doesn't come between a command or a question's choices and the paragraph that leads to them.
 */
function figurePlace(blocks: readonly TextBlock[], isQuestion: boolean): number {
  const command = blocks.findIndex((block) => block.kind === 'code' && block.button !== undefined);
  if (command < 0 && !isQuestion) return blocks.length;
  const led = command < 0 ? blocks : blocks.slice(0, command);
  return Math.max(
    0,
    led.findLastIndex(({ kind }) => kind === 'paragraph'),
  );
}

/** The steps as HTML. A challenge shows only its ticket, because the later steps explain the cause. */
export function articleBody(entry: CourseLesson, text: LessonText, root: string, recording?: Recording): string {
  const { lesson, article } = entry;
  const { language } = text;
  const t = texts[language];
  const count = lesson.isChallenge ? 1 : text.steps.length;
  // Earlier goals are part of the explanation, and the article words them that way.
  const goal = lesson.steps.findLastIndex((_, index) => isGoal(lesson, index));
  const urlOf = (step: string): string => root + appPath(language, lesson.id, step);
  const contextOf = (played?: PlayedStep): TextContext => ({
    root,
    language,
    values: played?.values ?? placeholdersOf(lesson),
  });
  function figureOf({ id }: Step): string {
    const [caption, stills] = [article?.figures[id]?.[language], recording?.stills[stillsName(id, language)]];
    const context = contextOf(recording?.steps.find((step) => step.id === id));
    return caption === undefined ? '' : figureHtml({ id, url: urlOf(id), caption, stills }, context);
  }
  function from(index: number): string {
    if (index === count) return '';
    const [{ id }, { title, blocks, solved }] = [lesson.steps[index]!, text.steps[index]!];
    const played = recording?.steps[index];
    const context = contextOf(played);
    const heading = title.length > 0 ? `<h2 id="${id}">${inlineHtml(title, context)}</h2>` : '';
    const parts = blocks.map((block) => blockHtml(block, context, text.images) + outputHtml(block, played));
    if (lesson.isChallenge) return [heading, ...parts].join('\n');
    const own = article?.figures[id]?.after === undefined ? figureOf(lesson.steps[index]!) : '';
    const later = lesson.steps.filter((step) => article?.figures[step.id]?.after === id).map(figureOf);
    const rest = from(index + 1);
    if (index === goal) {
      const invitation = `<p>${link(urlOf(id), t.tryGoal, { class: 'button' })}</p>`;
      const explanation =
        solutionHtml(lesson.steps[index]!, context) + (solved ? `<p>${inlineHtml(solved, context)}</p>` : '');
      const box = ['<section class="goal">', heading, ...parts, invitation, '</section>'];
      return [...box, own, ...later, fold(t.readOn, explanation + rest, 'rest')].join('\n');
    }
    const question = questionHtml(lesson, text, index, context);
    parts.splice(figurePlace(blocks, question !== ''), 0, own);
    return [heading, ...parts, question, ...later, rest].join('\n');
  }
  return from(0);
}
