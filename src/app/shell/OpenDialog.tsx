import { useStore } from 'zustand';
import { exportFile } from '../export/exports.ts';
import { terminalDialogTexts } from '../i18n/index.ts';
import { contributedCode, findDialog } from '../feature-api/index.ts';
import { slotCode } from '../feature-api/Slot.tsx';
import { navigate, pageState } from '../state/index.ts';
import { lazy } from '../ui/lazy.tsx';
import type { PageActions } from './palette/choice.ts';

const KeyMap = lazy(() => import('./KeyMap.tsx').then((module) => module.KeyMap));
const Palette = lazy(() => import('./palette/Palette.tsx').then((module) => module.Palette), {
  needs: [contributedCode('palette')],
});
const TopologyDialog = lazy(() =>
  import('./cluster-editor/TopologyDialog.tsx').then((module) => module.TopologyDialog),
);
const SessionsDialog = lazy(() => import('./sessions/SessionsDialog.tsx').then((module) => module.SessionsDialog), {
  needs: [contributedCode('describeSession')],
});
const FilesDialog = lazy(() => import('./files/FilesDialog.tsx').then((module) => module.FilesDialog), {
  needs: [terminalDialogTexts, slotCode('copiedFiles')],
});

const ReleaseDialog = lazy(() => import('./ReleaseDialog.tsx').then((module) => module.ReleaseDialog));

const close = (): void => navigate({ dialog: null });

export function OpenDialog({ actions, isNarrow }: { readonly actions: PageActions; readonly isNarrow: boolean }) {
  const name = useStore(pageState, (state) => state.dialog);
  switch (name) {
    case 'keys':
      return <KeyMap onClose={close} />;
    case 'topology':
      return <TopologyDialog narrow={isNarrow} onClose={close} onSave={(file, text) => void exportFile(file, text)} />;
    case 'sessions':
      return <SessionsDialog onClose={close} />;
    case 'palette':
      return <Palette actions={actions} onClose={close} />;
    case 'files':
      return <FilesDialog />;
    case 'release':
      return <ReleaseDialog onClose={close} />;
    default: {
      const dialog = findDialog(name);
      return dialog ? <dialog.View narrow={isNarrow} onClose={close} /> : null;
    }
  }
}
