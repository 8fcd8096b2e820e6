import { memo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, useLocked } from '../../state/index.ts';
import { Icon, IconButton } from '../../ui/index.ts';
import { useExamining } from './useExamining.ts';
import type { Zoom } from './useZoom.ts';

interface TimeToolsProps extends Pick<Zoom, 'closer' | 'wider' | 'isWhole'> {
  readonly onMoments: () => void;
}

/** The timeline's tools: undo, redo, bookmark, and the list of bookmarks and branches. */
export const TimeTools = memo(function TimeTools({ onMoments, ...zoom }: TimeToolsProps) {
  const { t } = useTexts('timeline');
  const { playback, branches } = store();
  const { instruments, change } = useStore(store().settings);
  const isLocked = useLocked();
  const undoable = useStore(playback, (state) => state.done > 0 && state.progress === null);
  const redoable = useStore(playback, (state) => state.undone.length > 0 && state.progress === null);
  const hasUndone = useStore(playback, (state) => state.undone.length > 0);
  const hasChanged = useStore(playback, (state) => state.done > 0) || hasUndone;
  const isExamining = useExamining();
  return (
    <div className="timeline__tools">
      {!isLocked && (hasChanged || instruments) && (
        <IconButton
          label={t('undo')}
          title={`${t('undo')} (Ctrl Z)`}
          disabled={!undoable}
          onClick={() => void branches.undo()}
        >
          <Icon name="undo" />
        </IconButton>
      )}
      {!isLocked && (hasUndone || instruments) && (
        <IconButton
          label={t('redo')}
          title={`${t('redo')} (Ctrl Shift Z)`}
          disabled={!redoable}
          onClick={() => void branches.redo()}
        >
          <Icon name="redo" />
        </IconButton>
      )}
      {instruments && (
        <IconButton label={t('closer')} title={`${t('closer')} (+)`} onClick={zoom.closer}>
          <Icon name="plus" size={14} />
        </IconButton>
      )}
      {isExamining && (
        <IconButton
          label={t(instruments ? 'hideInstruments' : 'showInstruments')}
          aria-pressed={instruments}
          onClick={() => change({ instruments: !instruments })}
        >
          <Icon name={instruments ? 'chevronDown' : 'chevronUp'} />
        </IconButton>
      )}
      {isExamining && !isLocked && (
        <IconButton label={t('moments')} title={`${t('moments')} (B)`} onClick={onMoments}>
          <Icon name="flag" />
        </IconButton>
      )}
      {instruments && (
        <IconButton label={t('wider')} title={`${t('wider')} (-)`} disabled={zoom.isWhole} onClick={zoom.wider}>
          <Icon name="minus" size={14} />
        </IconButton>
      )}
    </div>
  );
});
