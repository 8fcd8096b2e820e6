import { Popover } from 'radix-ui';
import { useTexts } from '../../../../app/i18n/index.ts';

export interface RefusalProps {
  /** The mistake that the editor shows on its line. */
  readonly sentence: string;
  /** What kubectl printed, unless the text has changed since. */
  readonly stderr: string | undefined;
  readonly onFix: (() => void) | undefined;
}

/** Takes the place of the field help after Apply has failed. */
export function Refusal({ sentence, stderr, onFix }: RefusalProps) {
  const { t } = useTexts('goal');
  return (
    <div className="goal-manifest__error">
      <p role="alert">
        {t(stderr ? 'manifest.failed' : 'manifest.stillWrong')}
        <span className="visually-hidden"> {sentence.replaceAll('`', '')}</span>
      </p>
      {onFix && (
        <button type="button" className="link" onClick={onFix}>
          {t('manifest.fix')}
        </button>
      )}
      {stderr && (
        <Popover.Root>
          <Popover.Trigger className="link">{t('manifest.fullError')}</Popover.Trigger>
          <Popover.Portal container={document.querySelector('main')}>
            <Popover.Content
              className="card card--floating goal-examples"
              side="top"
              collisionPadding={8}
              aria-label={t('manifest.fullError')}
            >
              <pre className="card--well" tabIndex={0}>
                {stderr.trim()}
              </pre>
            </Popover.Content>
          </Popover.Portal>
        </Popover.Root>
      )}
    </div>
  );
}
