import { useStore } from 'zustand';
import { diagnosisTexts } from '../../app/guide/status/diagnosis/text/index.ts';
import { isImported } from '../../app/guide/status/imported.ts';
import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { pageState, store } from '../../app/state/index.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { openEditor, yamlPanel } from './page/open.ts';
import { openImport } from './page/open-import.ts';
import { untestedBlocks } from './page/status-blocks.tsx';
import { importTexts, texts } from './text/index.ts';

declare module '../../app/state/navigation/page-state.ts' {
  interface DialogNames {
    import: true;
  }
}

const importAction = (label: 'scenario' | 'yaml' | 'next') => ({
  id: 'import',
  label: translate('importMenu')(label),
  run: openEditor,
});

const withText = { needs: [importTexts, diagnosisTexts] };
const waysBack = () => import('./page/editor/ways-back.tsx');
const useIsShown = (): boolean => useStore(store().playback, isImported);
const showEditor = (value: string | undefined): void => yamlPanel.setState(value as 'open' | undefined);

function useIsOpen(): boolean {
  const isPresenting = useStore(pageState, ({ presenting }) => presenting);
  return useStore(yamlPanel) === 'open' && !isPresenting;
}

export const importFeature: Feature = {
  texts,
  dialogs: {
    import: {
      View: lazy(() => import('./page/ImportDialog.tsx').then((module) => module.ImportDialog), withText),
      takesFiles: true,
    },
  },
  guide: {
    View: lazy(() => import('./page/editor/OwnYaml.tsx').then((module) => module.OwnYaml), withText),
    useIsOpen,
    role: 'activity',
    isOnTop: true,
  },
  placeParts: [
    {
      name: 'ownYaml',
      isOverlay: true,
      addsEntry: (before) => !before,
      sources: () => [yamlPanel],
      read: yamlPanel.getState,
      show: showEditor,
      resume: showEditor,
    },
  ],
  slots: {
    aboveGuide: { View: lazy(async () => (await waysBack()).EditorLink, withText), useIsShown },
    inspector: { View: lazy(async () => (await waysBack()).LinesLink, withText), useIsShown },
    copiedFiles: { View: lazy(() => import('./page/ImportCopied.tsx').then((module) => module.ImportCopied)) },
  },
  menus: {
    scenario: () => [{ ...importAction('scenario'), before: 'sessions' }],
    status: () => [{ ...importAction('yaml'), place: 'link' }],
    next: () => [{ ...importAction('next'), before: 'live-ha' }],
  },
  statusNotice: untestedBlocks,
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.importChoices)),
  files: {
    openText: lazyAction(() => import('./page/apply.ts').then((module) => module.openLargeManifest)),
    openManifest: lazyAction(() => import('./page/apply.ts').then((module) => module.openManifest)),
    openSources: (sources) => void openImport(sources),
  },
};
