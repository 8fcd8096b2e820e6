import { useReactFlow } from '@xyflow/react';
import type { MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { useTexts } from '../i18n/index.ts';
import { Icon, IconButton } from '../ui/index.ts';

interface ViewButtonsProps {
  readonly onReset: () => void;
  /** Scrolls to the content under the bottom edge. Undefined if there is none. */
  readonly onMore: (() => void) | undefined;
}

export function ViewButtons({ onReset, onMore }: ViewButtonsProps) {
  const { t } = useTexts('stage');
  const { zoomIn, zoomOut } = useReactFlow();
  const reset = ({ currentTarget }: MouseEvent): void => {
    const stage = currentTarget.closest<HTMLElement>('.stage');
    flushSync(onReset);
    // The buttons are removed once everything is in sight.
    if (!currentTarget.isConnected) stage?.focus({ preventScroll: true });
  };
  return (
    <div className="view-buttons">
      {onMore && (
        <IconButton label={t('showMore')} className="view-buttons__more" onClick={onMore}>
          <Icon name="chevronDown" size={14} />
        </IconButton>
      )}
      <IconButton label={t('zoomIn')} className="view-buttons__zoom" onClick={() => void zoomIn()}>
        <Icon name="plus" size={14} />
      </IconButton>
      <IconButton label={t('zoomOut')} className="view-buttons__zoom" onClick={() => void zoomOut()}>
        <Icon name="minus" size={14} />
      </IconButton>
      <IconButton label={t('fit')} onClick={reset}>
        <Icon name="fit" size={14} />
      </IconButton>
    </div>
  );
}
