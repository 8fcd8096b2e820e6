import { Fragment, type RefObject } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { copyText, Icon, IconButton } from '../../../../app/ui/index.ts';
import { textAt } from '../guide/document.ts';
import type { Player } from '../player/player.ts';
import { BesideEditor } from './BesideEditor.tsx';

interface ExamplesProps {
  readonly player: Player;
  readonly beside: RefObject<HTMLElement | null>;
}

const isYaml = (code: string): boolean => /^\s*(- )?\w+:(\s|$)/m.test(code);

/** The code of the lesson's earlier steps: YAML before commands, and the latest first. */
export function Examples({ player, beside }: ExamplesProps) {
  const { t } = useTexts('goal');
  const language = useLanguage();
  const examples = player.visits
    .slice(0, -1)
    .flatMap((_, at) => {
      const text = textAt(player, at, language);
      const title = t('manifest.example', { step: at + 1, title: text.plain(text.step.title) });
      return text.step.blocks.flatMap((block) =>
        block.kind === 'code' ? { title, code: text.plain([{ text: block.text, code: true }]) } : [],
      );
    })
    .reverse()
    .sort((one, other) => Number(isYaml(other.code)) - Number(isYaml(one.code)));
  if (examples.length === 0) return null;
  return (
    <BesideEditor label={t('manifest.examples')} editor={beside}>
      {examples.map(({ title, code }, at) => (
        <Fragment key={at}>
          <p>
            {title}
            <IconButton label={t('manifest.copy')} onClick={() => void copyText(code)}>
              <Icon name="copy" size={14} />
            </IconButton>
          </p>
          <pre className="card--well">{code}</pre>
        </Fragment>
      ))}
    </BesideEditor>
  );
}
