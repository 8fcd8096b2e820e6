import type { OwnBookmark } from '../../../../protocol/index.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Check } from '../../../../app/ui/Check.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { inlineOf, plainText } from '../../../lesson/logic/index.ts';

/** The indexes of the slides that a deck marks for its handout. */
export const summaryOf = (slides: readonly OwnBookmark[]): number[] =>
  [...slides.keys()].filter((at) => slides[at]!.handout);

interface SlideChoiceProps {
  readonly slides: readonly OwnBookmark[];
  /** Indexes, in order. */
  readonly chosen: readonly number[];
  readonly onChange: (chosen: readonly number[]) => void;
}

export function SlideChoice({ slides, chosen, onChange }: SlideChoiceProps) {
  const { t } = useTexts('handout');
  const [all, summary] = [[...slides.keys()], summaryOf(slides)];
  return (
    <>
      <div className="handout-dialog__sets">
        <b>{t('chosen', { chosen: chosen.length, count: slides.length })}</b>
        {summary.length > 0 && <Button onClick={() => onChange(summary)}>{t('summary')}</Button>}
        <Button onClick={() => onChange(all)}>{t('all')}</Button>
        <Button onClick={() => onChange([])}>{t('none')}</Button>
      </div>
      <div className="card--well handout-dialog__slides">
        {slides.map(({ name }, at) => (
          <Check
            key={at}
            label={`${at + 1}. ${plainText(inlineOf(name))}`}
            checked={chosen.includes(at)}
            onChange={(checked) => onChange(all.filter((one) => (one === at ? checked : chosen.includes(one))))}
          />
        ))}
      </div>
    </>
  );
}
