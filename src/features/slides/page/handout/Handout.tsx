import { audienceSlide } from '../../../../protocol/teaching/slide-audience.ts';
import type { OwnBookmark } from '../../../../protocol/index.ts';
import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import type { Block } from '../../../../app/guide/document/model.ts';
import { QuestionForm } from '../../../../app/guide/document/QuestionForm.tsx';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { inlineOf, plainText } from '../../../lesson/logic/index.ts';
import { markdownBlocks, slideContent } from '../blocks.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import type { Picture } from './pictures.ts';

export interface HandoutOptions {
  readonly notes: boolean;
  readonly answers: boolean;
}

interface HandoutProps extends HandoutOptions {
  readonly slides: readonly OwnBookmark[];
  /** The indexes of the slides to print, and their pictures by index. */
  readonly chosen: readonly number[];
  readonly pictures: Readonly<Record<number, Picture>>;
}

const ignore = (): void => {};

const render = (block: Block, index: number) =>
  block.kind === 'question' ? (
    <QuestionForm key={index} question={block} selected={undefined} onSelect={ignore} />
  ) : (
    <BlockView key={index} block={block} />
  );

/** The chosen slides as they are printed: the text of each beside its figure. */
export function Handout({ slides, chosen, pictures, notes, answers }: HandoutProps) {
  const { t } = useTexts('handout');
  const language = useLanguage();
  const sections = chosen.map((at) => {
    const [slide, { url, steps }] = [slides[at]!, pictures[at]!];
    // A slide that answers a prediction builds on that answer, and its figure shows it anyway.
    const { title, blocks } = slideContent(audienceSlide(slides, at, answers)!, language);
    // A question's stage is covered because it gives the answer away.
    const isSecret = !answers && slide.covered && slide.choices;
    return (
      <section key={at} className="handout__slide">
        {!isSecret && <img className="handout__figure" src={url} alt="" />}
        <h2>
          <Text text={title} />
        </h2>
        <div className="handout__text">
          {blocks.map(render)}
          {!isSecret && steps.map((step) => <p key={step}>{step}</p>)}
        </div>
        {notes && slide.notes && (
          <aside className="handout__notes">
            <h3>{t('speakerNotes')}</h3>
            {markdownBlocks(slide.notes, language).map(render)}
          </aside>
        )}
      </section>
    );
  });
  // A deck has no title of its own, so its opening slide names the handout. A poll may come before that.
  const opening = slides.find(({ choices, right }) => !choices || right !== undefined);
  const hasTitle = opening && !opening.choices && opening !== slides[chosen[0]!];
  return (
    <div className="handout">
      {hasTitle && <h1>{plainText(inlineOf(opening.name))}</h1>}
      {sections}
    </div>
  );
}
