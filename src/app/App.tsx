import { useEffect } from 'react';
import { useStore } from 'zustand';
import { changeLanguage } from './i18n/index.ts';
import { Shell } from './shell/Shell.tsx';
import { setPage, store } from './state/index.ts';
import { applyTheme } from './theme.ts';
import { ErrorBoundary } from './ui/index.ts';

export function App() {
  const { theme, language, motion } = useStore(store().settings);
  useEffect(() => applyTheme(theme, motion), [theme, motion]);
  useEffect(() => void changeLanguage(language), [language]);
  return (
    <ErrorBoundary part="page" onRetry={() => setPage({ dialog: null })}>
      <Shell />
    </ErrorBoundary>
  );
}
