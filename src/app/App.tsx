import { useEffect } from 'react';
import { useStore } from 'zustand';
import { changeLanguage } from './i18n/index.ts';
import { Shell } from './shell/Shell.tsx';
import { watchNamespaceFilter } from './state/world/choose-namespace.ts';
import { navigate, store } from './state/index.ts';
import { applyTheme } from './theme.ts';
import { AboveDialogsContext } from './ui/above-dialogs.ts';
import { ErrorBoundary } from './ui/index.ts';
import { lazy } from './ui/lazy.tsx';
import { useTakeover } from './useTakeover.ts';

const StorageWarnings = lazy(() => import('./shell/Notices.tsx').then((module) => module.StorageWarnings), {
  skipsText: true,
});

export function App() {
  const { theme, language, motion } = useStore(store().settings);
  useEffect(() => applyTheme(theme, motion), [theme, motion]);
  useEffect(() => void changeLanguage(language), [language]);
  useEffect(() => watchNamespaceFilter(store()), []);
  useTakeover();
  const hasWarnings = useStore(store().notices, ({ notices }) => notices.some(({ unsaved }) => unsaved));
  return (
    <ErrorBoundary part="page" onRetry={() => navigate({ dialog: null })}>
      <AboveDialogsContext value={hasWarnings && <StorageWarnings />}>
        <Shell />
      </AboveDialogsContext>
    </ErrorBoundary>
  );
}
