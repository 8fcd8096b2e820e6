import { Fragment, type RefObject } from 'react';
import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { copyText, Icon, IconButton } from '../../../../app/ui/index.ts';
import { textAt } from '../guide/document.ts';
import type { Player } from '../player/player.ts';
import { BesideEditor } from './BesideEditor.tsx';

interface ExamplesProps {
  readonly player: Player;
  /** The goal's editor. Without one, only the previous step's code is offered, and it opens in the guide. */
  readonly beside?: RefObject<HTMLElement | null>;
}

/** The code of the lesson's earlier steps, the latest first. The previous step also has its paragraphs with code. */
export function Examples({ player, beside }: ExamplesProps) {
  const { t } = useTexts('goal');
  const language = useLanguage();
  const previous = player.visits.length - 2;
  const steps = player.visits.slice(0, -1).flatMap((_, at) => {
    const text = textAt(player, at, language);
    const blocks = text.step.blocks.flatMap((block, key) => {
      if (block.kind === 'code') return <Code key={key} code={text.plain([{ text: block.text, code: true }])} />;
      if (at < previous || block.kind !== 'paragraph' || !block.text.some(({ code }) => code)) return [];
      return <BlockView key={key} block={{ ...block, text: text.inline(block.text) }} />;
    });
    if (blocks.length === 0 || (!beside && at < previous)) return [];
    return (
      <Fragment key={at}>
        <p className="goal-examples__head">
          {t('manifest.example', { step: at + 1, title: text.plain(text.step.title) })}
        </p>
        {blocks}
      </Fragment>
    );
  });
  if (steps.length === 0) return null;
  return beside ? (
    <BesideEditor label={t('manifest.examples')} editor={beside}>
      {steps.toReversed()}
    </BesideEditor>
  ) : (
    <details
      className="goal-earlier"
      onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
    >
      <summary className="link">{t('manifest.examples')}</summary>
      {steps}
    </details>
  );
}

function Code({ code }: { readonly code: string }) {
  const { t } = useTexts('goal');
  return (
    <div className="card--well goal-examples__code">
      <pre>{code}</pre>
      <IconButton label={t('manifest.copy')} onClick={() => void copyText(code)}>
        <Icon name="copy" size={14} />
      </IconButton>
    </div>
  );
}
