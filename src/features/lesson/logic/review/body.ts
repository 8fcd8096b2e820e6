// Mistakes that leave a lesson valid, but not as its author meant it.
import { isBeside, type ImageRefusal } from '../format/image-files.ts';
import { imageUrlOf, MAX_IMAGE_BYTES, type Images } from '../format/images.ts';
import type { Section } from '../format/markdown.ts';
import type { CodeBlock, ImageBlock } from '../lesson.ts';
import { stepBlock } from '../schema.ts';
import { findingAt, say, warning, type Finding, type Wording } from './finding.ts';

/** Fields that hardly any other YAML has at its top level. */
const TELLING_FIELDS = ['check', 'choices', 'solution', 'hints', 'keep', 'setup', 'show', 'verify', 'wait', 'tests'];
const LIMIT_KB = MAX_IMAGE_BYTES / 1_024;

function isStepBlock({ text, button }: CodeBlock): boolean {
  const fields = [...text.matchAll(/^(\w+):/gm)].map(([, name]) => name!);
  const known = fields.filter((name) => name in stepBlock.shape);
  return !button && known.length * 2 > fields.length && known.some((name) => TELLING_FIELDS.includes(name));
}

/** The code blocks that were meant as step blocks. Learners would see them, with their solutions. */
export function untaggedSteps(sections: readonly Section[]): Finding[] {
  const wording = say(
    'this block has the fields of a step, but is shown as code; start it with ```yaml step',
    '단계의 필드가 들어 있는 블록이 코드로 표시됩니다. 첫 줄을 ```yaml step으로 바꾸세요',
  );
  return sections
    .flatMap(({ step, blocks }) => (step ? [] : blocks))
    .flatMap((block) => (block.kind === 'code' && isStepBlock(block) ? findingAt(block.line, '', wording) : []));
}

function missingButton({ button, line }: CodeBlock, lines: readonly string[]): Wording | undefined {
  const option = /^\s*`{3,}\s*(?:\w+[-_:,])?(run|apply|edit)\s*$/i.exec(lines[line - 1] ?? '')?.[1]?.toLowerCase();
  if (button || option === undefined) return undefined;
  const fence = `\`\`\`${option === 'run' ? 'sh' : 'yaml'} ${option}`;
  return say(
    `this block has no button; start it with ${fence}`,
    `버튼이 없는 블록입니다. 첫 줄을 이렇게 바꾸세요: ${fence}`,
  );
}

export interface ImageSources {
  /** The images of the file, and of its original if it's a translation. */
  readonly images: Images;
  readonly refused?: ReadonlyMap<string, ImageRefusal> | undefined;
}

function imageMistake({ name, alt }: ImageBlock, { images, refused }: ImageSources): Wording | undefined {
  if (imageUrlOf(name, images) !== undefined)
    return alt.trim() === ''
      ? say(
          "describe the image between ![ and ], for learners who can't see it",
          '이미지를 볼 수 없는 학습자를 위해 ![와 ] 사이에 설명을 쓰세요',
        )
      : undefined;
  if (/^(https?:)?\/\//i.test(name))
    return say(
      `the image ${name} isn't shown, because a lesson loads nothing from other sites; save a copy and add that`,
      `레슨은 다른 사이트에서 아무것도 불러오지 않으므로 ${name} 이미지가 표시되지 않습니다. 파일로 저장한 뒤 추가하세요`,
    );
  if (refused?.get(name) === 'imageTooLarge')
    return say(
      `the image ${name} isn't shown, because a lesson's images can have ${LIMIT_KB} KB together; make it smaller`,
      `레슨의 이미지는 모두 합해 ${LIMIT_KB}KB까지이므로 ${name} 이미지가 표시되지 않습니다. 크기를 줄이세요`,
    );
  if (refused?.has(name) || !isBeside(name))
    return say(
      `the image ${name} isn't shown; use a PNG, JPEG, GIF, WebP or SVG file, with a path relative to the lesson`,
      `${name} 이미지가 표시되지 않습니다. PNG, JPEG, GIF, WebP, SVG 파일을 레슨 기준의 상대 경로로 지정하세요`,
    );
  return say(
    `the image ${name} is missing; put the file beside the lesson, or drop it on the editor`,
    `${name} 이미지가 없습니다. 파일을 레슨과 같은 폴더에 두거나 편집기에 끌어다 놓으세요`,
  );
}

/** Mistakes in the texts of a step block, such as a hint. */
function textMistake(line: string): Wording | undefined {
  if (/^\s*(- +)?(otherwise|why|text|label): +[^'"|>#][^#]* #\S/.test(line))
    return say(
      'YAML reads the rest of the line from # as a comment; put the text in quotes',
      'YAML은 #부터 줄 끝까지를 주석으로 읽습니다. 텍스트를 따옴표로 감싸세요',
    );
  if (/!\[[^\]]*\]\([^)]+\.(png|jpe?g|gif|webp|svg)\)/i.test(line))
    return say(
      "an image in a step block is shown as its description; move it to the step's text",
      'step 블록 안의 이미지는 설명만 표시됩니다. 단계의 본문으로 옮기세요',
    );
  return undefined;
}

export function bodyWarnings(sections: readonly Section[], lines: readonly string[], sources: ImageSources): Finding[] {
  const at = (line: number, wording: Wording | undefined): Finding[] =>
    wording ? [warning(findingAt(line, '', wording))] : [];
  return sections.flatMap(({ blocks, step }) => [
    ...blocks.flatMap((block) => {
      if (block.kind === 'code') return at(block.line, missingButton(block, lines));
      return block.kind === 'image' ? at(block.line, imageMistake(block, sources)) : [];
    }),
    ...(step?.text.split('\n').flatMap((row, index) => at(step.line + index, textMistake(row.slice(0, 2_000)))) ?? []),
  ]);
}
