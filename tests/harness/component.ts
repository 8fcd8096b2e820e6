import { act } from '@testing-library/react';
import { onTestFinished } from 'vitest';
import { changeLanguage, type Language } from '../../src/app/i18n/index.ts';
import { createAppStore } from '../../src/app/state/index.ts';
import { openTab, type Tab, type TabOptions } from './tab.ts';

/**
 * Opens the store that components read, connected to a real simulation in this process. Call it before `render`.
 * The simulation advances only during `until`, and is closed when the test ends.
 */
export async function openStore({
  language = 'en',
  ...options
}: TabOptions & { readonly language?: Language } = {}): Promise<Tab> {
  await changeLanguage(language);
  const tab = await openTab({ languages: [language], ...options }, createAppStore);
  onTestFinished(() => tab.close());
  return { ...tab, until: (holds, timeoutMs) => act(() => tab.until(holds, timeoutMs)) };
}
