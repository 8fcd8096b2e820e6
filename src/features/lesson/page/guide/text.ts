import { plainText, type Inline, type StepText, type TextBlock } from '../../logic/lesson.ts';
import type { Failure } from '../../logic/playthrough.ts';
import { fill, fillInline, type Values } from '../../logic/values.ts';
import type { Images } from '../../logic/format/images.ts';
import { imageBlock } from './image-block.ts';
import { textIn, type LoadedLesson } from '../course/load.ts';
import type { Language } from '../../../../app/i18n/index.ts';
import type { Block } from '../../../../app/guide/document/model.ts';

/** A step's text in one language, with the values of a run filled in. */
export class FilledText {
  readonly step: StepText;
  private readonly values: Values;
  private readonly images: Images;
  private readonly language: Language;

  constructor(lesson: LoadedLesson, index: number, language: Language, values: Values = {}) {
    const text = textIn(lesson, language);
    this.step = text.steps[index]!;
    this.values = values;
    this.images = text.images;
    this.language = text.language;
  }

  inline(spans: Inline): Inline {
    return fillInline(spans, this.values, this.language);
  }

  plain(spans: Inline): string {
    return plainText(this.inline(spans));
  }

  get title(): Inline {
    return this.inline(this.step.title);
  }

  /** The `otherwise` text of one of this step's conditions. */
  otherwise({ field, index }: Failure): Inline | undefined {
    const text =
      field === 'tests' || field === 'values' || field === 'message' ? undefined : this.step[field][index as number];
    return text && this.inline(text);
  }

  /** A block of the step's body. Code has no buttons. */
  block(block: TextBlock): Block {
    switch (block.kind) {
      case 'code':
        return { kind: 'yaml', text: fill(block.text, this.values) };
      case 'image':
        return imageBlock({ ...block, alt: fill(block.alt, this.values) }, this.images);
      case 'list':
        return { ...block, items: block.items.map((item) => this.inline(item)) };
      case 'table':
        return { ...block, rows: block.rows.map((row) => row.map((cell) => this.inline(cell))) };
      default:
        return { kind: block.kind, text: this.inline(block.text) };
    }
  }
}
