import { createElement } from 'react';
import { blocksOf } from '../logic/markdown.ts';
import { type CodeBlock, type Images, inlineOf } from '../../lesson/logic/index.ts';
import { imageBlock } from '../../lesson/page/index.ts';
import type { PollView } from '../../../protocol/host/class.ts';
import { type AudienceSlide, explanationOf, type SlideQuestion } from '../../../protocol/teaching/slide-audience.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import { compact, letterOf, type Block, type GuideStep } from '../../../app/guide/document/model.ts';
import { VoteBars, VoteLegend } from './VoteBars.tsx';
import { roundsOf } from './votes.ts';

export interface ContentOptions {
  /** Handles the Run, Apply or Edit button of a code block. Without it, the blocks have no buttons. */
  readonly run?: (block: CodeBlock) => void;
  /** The results to show of the slide's question, and of the prediction that it answers. */
  readonly votes?: PollView | undefined;
  readonly revealedVotes?: PollView | undefined;
}

function codeBlock(block: CodeBlock, language: Language, press: ContentOptions['run']): Block {
  const { button, text } = block;
  const run = press && (() => press(block));
  if (button === 'run') return { kind: 'command', line: text, run };
  return { kind: 'yaml', text, action: button && run && { label: translate('lesson', language)(button), run } };
}

/** The guide's blocks for the Markdown of a slide or of its notes. */
export const markdownBlocks = (
  text: string,
  language: Language,
  run?: ContentOptions['run'],
  images: Images = {},
): Block[] =>
  blocksOf(text).map((block) =>
    block.kind === 'code'
      ? codeBlock(block, language, run)
      : block.kind === 'image'
        ? imageBlock(block, images)
        : block,
  );

const paragraph = (text: string | undefined): Block[] => (text ? [{ kind: 'paragraph', text: inlineOf(text) }] : []);
const lettered = ({ choices }: SlideQuestion, index: number): string => `${letterOf(index)}. ${choices[index]}`;

function choiceBlocks({ choices, right }: SlideQuestion, label: string, poll: PollView | undefined): Block[] {
  const rounds = roundsOf(poll);
  const barsOf = (choice: number) => rounds.length > 0 && createElement(VoteBars, { rounds, choice });
  return compact<Block>(
    {
      kind: 'question',
      label,
      choices: choices.map((text, index) => ({ id: String(index), text, votes: barsOf(index) })),
      correct: right?.toString(),
    },
    rounds.length > 1 && { kind: 'figure', content: createElement(VoteLegend) },
  );
}

/** Explains a student's latest choice and the correct one. Undefined if they didn't vote, or before the reveal. */
function ownResult(question: SlideQuestion, language: Language, poll: PollView | undefined): Block[] | undefined {
  const { right } = question;
  const own = poll?.choice ?? poll?.firstChoice;
  if (own === undefined || right === undefined) return undefined;
  const t = translate('slides', language);
  const explain = (index: number, as: 'correct' | 'incorrect' | 'solution'): Block[] => [
    { kind: 'verdict', correct: index === right, text: t(`vote.${as}`, { choice: lettered(question, index) }) },
    ...paragraph(explanationOf(question, index)),
  ];
  return own === right ? explain(own, 'correct') : [...explain(own, 'incorrect'), ...explain(right, 'solution')];
}

/** The result of an earlier prediction. Without votes to show, only its correct choice is repeated. */
function revealedBlocks(
  question: SlideQuestion,
  language: Language,
  poll: PollView | undefined,
  hasRoom: boolean,
): Block[] {
  const { name, right, why } = question;
  const label = translate('guide', language)('prediction');
  const bars = hasRoom && roundsOf(poll).length > 0 ? choiceBlocks(question, label, poll) : [];
  const own = ownResult(question, language, poll);
  if (own) return [...paragraph(name), ...own, ...bars];
  if (bars.length > 0) return [...paragraph(name), ...bars, ...paragraph(why)];
  if (right === undefined) return [];
  return [...paragraph(name), { kind: 'verdict', correct: true, text: lettered(question, right) }, ...paragraph(why)];
}

/** What the guide shows for a slide. It reads the page's lazy text. */
export function slideContent(
  { name, text = '', images, question, revealed }: AudienceSlide,
  language: Language,
  { run, votes, revealedVotes }: ContentOptions = {},
): Omit<GuideStep, 'id'> {
  const own = question && ownResult(question, language, votes);
  const blocks = [
    // A phone shows only the first few lines.
    ...(own ?? []),
    // A step has room for one list of choices.
    ...(revealed ? revealedBlocks(revealed, language, revealedVotes, !question) : []),
    ...markdownBlocks(text, language, run, images),
    ...(question ? choiceBlocks(question, translate('guide', language)('question'), votes) : []),
    ...(own ? [] : paragraph(question?.why)),
  ];
  return { title: inlineOf(name), blocks };
}
