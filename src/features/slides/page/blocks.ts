import { blocksOf } from '../logic/markdown.ts';
import { type CodeBlock, type Images, inlineOf } from '../../lesson/logic/index.ts';
import { imageBlock } from '../../lesson/page/index.ts';
import type { AudienceSlide, SlideQuestion } from '../../../protocol/slide-audience.ts';
import { translate, type Language } from '../../../app/i18n/index.ts';
import { compact, letterOf, type Block, type GuideStep } from '../../../app/guide/document/model.ts';

export interface ContentOptions {
  /** Handles the Run, Apply or Edit button of a code block. Without it, the blocks have no buttons. */
  readonly run?: (block: CodeBlock) => void;
  /** The votes for each choice of the slide's question, and of the prediction that it answers. */
  readonly votes?: readonly number[] | undefined;
  readonly revealedVotes?: readonly number[] | undefined;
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

function questionBlocks({ choices, right, why }: SlideQuestion, label: string, votes?: readonly number[]): Block[] {
  return compact<Block>(
    {
      kind: 'question',
      label,
      choices: choices.map((text, index) => ({ id: String(index), text, votes: votes?.[index] })),
      correct: right?.toString(),
    },
    why !== undefined && { kind: 'paragraph', text: inlineOf(why) },
  );
}

/** The result of an earlier prediction. Without votes, only its correct choice is repeated. */
function revealedBlocks(question: SlideQuestion, language: Language, votes?: readonly number[]): Block[] {
  const { name, choices, right, why } = question;
  const asked: Block = { kind: 'paragraph', text: inlineOf(name) };
  if (votes) return [asked, ...questionBlocks(question, translate('guide', language)('prediction'), votes)];
  if (right === undefined) return [];
  return compact<Block>(
    asked,
    { kind: 'verdict', correct: true, text: `${letterOf(right)}. ${choices[right]}` },
    why !== undefined && { kind: 'paragraph', text: inlineOf(why) },
  );
}

/** What the guide shows for a slide. It reads the page's lazy text. */
export function slideContent(
  { name, text = '', images, question, revealed }: AudienceSlide,
  language: Language,
  { run, votes, revealedVotes }: ContentOptions = {},
): Omit<GuideStep, 'id'> {
  const blocks = [
    // A step has room for one list of choices.
    ...(revealed ? revealedBlocks(revealed, language, question ? undefined : revealedVotes) : []),
    ...markdownBlocks(text, language, run, images),
    ...(question ? questionBlocks(question, translate('guide', language)('question'), votes) : []),
  ];
  return { title: inlineOf(name), blocks };
}
