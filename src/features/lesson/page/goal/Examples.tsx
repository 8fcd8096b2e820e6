import { Popover } from 'radix-ui';
import { Fragment, type RefObject } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { copyText, Icon, IconButton } from '../../../../app/ui/index.ts';
import { textAt } from '../document.ts';
import type { Player } from '../player.ts';

interface ExamplesProps {
  readonly player: Player;
  /** They open beside this element, and stay open while the learner types in it. */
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
    <Popover.Root>
      <Popover.Anchor virtualRef={beside as RefObject<HTMLElement>} />
      <Popover.Trigger className="link">{t('manifest.examples')}</Popover.Trigger>
      <Popover.Portal container={document.querySelector('main')}>
        <Popover.Content
          className="goal-examples"
          side={document.querySelector('.shell--stacked') ? 'top' : 'right'}
          sideOffset={24}
          collisionPadding={8}
          aria-label={t('manifest.examples')}
          onInteractOutside={(event) => beside.current?.contains(event.target as Node) && event.preventDefault()}
        >
          {examples.map(({ title, code }, at) => (
            <Fragment key={at}>
              <p>
                {title}
                <IconButton label={t('manifest.copy')} onClick={() => void copyText(code)}>
                  <Icon name="copy" size={14} />
                </IconButton>
              </p>
              <pre>{code}</pre>
            </Fragment>
          ))}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
