import { audienceSlide } from '../../../../protocol/teaching/slide-audience.ts';
import type { OwnBookmark } from '../../../../protocol/index.ts';
import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import type { Block } from '../../../../app/guide/document/model.ts';
import { QuestionForm } from '../../../../app/guide/document/QuestionForm.tsx';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { markdownBlocks, slideContent } from '../blocks.ts';
import { formatVirtual, useLanguage, useTexts } from '../../../../app/i18n/index.ts';

export interface HandoutOptions {
  readonly notes: boolean;
  readonly answers: boolean;
}

interface HandoutProps extends HandoutOptions {
  readonly slides: readonly OwnBookmark[];
  /** The URL of each slide's picture. */
  readonly pictures: readonly string[];
}

const ignore = (): void => {};

const render = (block: Block, index: number) =>
  block.kind === 'question' ? (
    <QuestionForm key={index} question={block} selected={undefined} onSelect={ignore} />
  ) : (
    <BlockView key={index} block={block} />
  );

/** The slides as they are printed: the text of each beside its picture. */
export function Handout({ slides, pictures, notes, answers }: HandoutProps) {
  const { t } = useTexts('handout');
  const language = useLanguage();
  return slides.map((slide, at) => {
    const shown = audienceSlide(slides, at, answers)!;
    const { title, blocks } = slideContent(answers ? shown : { ...shown, revealed: undefined }, language);
    const caption = t('picture', { time: formatVirtual(slide.atUs) });
    // A question's stage is covered because it gives the answer away.
    const isSecret = !answers && slide.covered && slide.choices;
    return (
      <section key={at} className="handout__slide">
        <h2>
          <span className="tag">{at + 1}</span> <Text text={title} />
        </h2>
        {!isSecret && (
          <figure>
            <img src={pictures[at]} alt="" />
            <figcaption>{caption}</figcaption>
          </figure>
        )}
        <div className="handout__text">{blocks.map(render)}</div>
        {notes && slide.notes && (
          <aside className="handout__notes">
            <h3>{t('speakerNotes')}</h3>
            {markdownBlocks(slide.notes, language).map(render)}
          </aside>
        )}
      </section>
    );
  });
}
