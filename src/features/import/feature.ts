import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/registry/feature/feature.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { openImport } from './page/open.ts';
import { warningBlocks } from './page/status-blocks.tsx';
import { importTexts, texts } from './text/index.ts';

declare module '../../app/state/page-state.ts' {
  interface DialogNames {
    import: true;
  }
}

const importAction = (label: 'scenario' | 'yaml') => ({
  id: 'import',
  label: translate('importMenu')(label),
  run: () => openImport(),
});

export const importFeature: Feature = {
  texts,
  dialogs: {
    import: {
      View: lazy(() => import('./page/ImportDialog.tsx').then((module) => module.ImportDialog), {
        needs: [importTexts],
      }),
      takesFiles: true,
    },
  },
  slots: { copiedFiles: { View: lazy(() => import('./page/ImportCopied.tsx').then((module) => module.ImportCopied)) } },
  menus: {
    scenario: () => [{ ...importAction('scenario'), before: 'sessions' }],
    status: () => [importAction('yaml')],
    next: () => [{ ...importAction('yaml'), before: 'live-ha' }],
  },
  statusBlocks: warningBlocks,
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.importChoices)),
  files: {
    openText: lazyAction(() => import('./page/apply.ts').then((module) => module.openLargeManifest)),
    openManifest: lazyAction(() => import('./page/apply.ts').then((module) => module.openManifest)),
    openSources: openImport,
  },
};
