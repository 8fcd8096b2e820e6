import { useTexts } from '../../i18n/index.ts';
import { Icon, IconButton, useKeyBindings } from '../../ui/index.ts';

interface RailCloseProps {
  /** The ID and the label of the tab. */
  readonly tab: string;
  readonly name: string;
  readonly onClose: () => void;
  /** Whether Escape is left to whatever has the focus. */
  readonly passesEscape: (target: Element) => boolean;
}

/** Closes what a tab of the top bar has opened, as Escape and the tab itself do, and gives the tab the focus. */
export function RailClose({ tab, name, onClose, passesEscape }: RailCloseProps) {
  const { t } = useTexts('shell');
  const close = (): void => {
    onClose();
    (document.getElementById('phone-menu') ?? document.getElementById(`rail-${tab}`))?.focus();
  };
  useKeyBindings('page', { Escape: () => !passesEscape(document.activeElement ?? document.body) && close() });
  return (
    <IconButton
      label={t('rail.close', { tab: name })}
      className="rail__close"
      aria-keyshortcuts="Escape"
      onClick={close}
    >
      <Icon name="close" />
    </IconButton>
  );
}
