// Runs before every component test file: adds the DOM matchers, the English text and the browser APIs that jsdom lacks.
import '@testing-library/jest-dom/vitest';
import { cleanup, configure } from '@testing-library/react';
import React from 'react';
import { afterEach, beforeEach, onTestFinished, vi } from 'vitest';
import { changeLanguage, loadTexts } from '../../src/app/i18n/index.ts';
import { Menu, Select } from '../../src/app/ui/lazy-menus.tsx';
import { resetModuleStores } from './app/module-stores.ts';
import './features.ts';

vi.mock('zustand/vanilla', async (original) =>
  (await import('./app/module-stores.ts')).trackModuleStores(await original()),
);

/** jsdom has no layout, so nothing ever changes size. Test layout in a browser. */
class IdleResizeObserver implements ResizeObserver {
  observe(): void {}
  unobserve(): void {}
  disconnect(): void {}
}

const matchMedia = (media: string) => Object.assign(new EventTarget(), { media, matches: false });

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true, ResizeObserver: IdleResizeObserver, matchMedia });
Element.prototype.scrollIntoView = () => {};

// React's development build records a stack for each of the first 10,000 elements in a second, which takes a tenth of
// a page test's time. Only `captureOwnerStack` and the developer tools read them, so report the limit as reached.
const internals = Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE') as object;
Object.defineProperty(internals, 'recentlyCreatedOwnerStacks', { get: () => Infinity, set() {}, configurable: true });

// This limit catches a wait that never ends. It doesn't measure speed.
configure({ asyncUtilTimeout: 30_000 });

// As after a user's first menu. lazy-menus.test.tsx covers the first one.
await Promise.all([loadTexts('en'), Menu.load(), Select.load()]);
// Test files share their modules, so an earlier test may have switched the language.
beforeEach(() => changeLanguage('en'));
// This runs after the test's own clean-up, so nothing is mounted any more.
beforeEach(() => onTestFinished(resetModuleStores));

afterEach(() => {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
});

// jsdom schedules its frames with the global `setTimeout`. Once a test has discarded that as a fake timer, no frame comes.
const [setRealTimeout, clearRealTimeout] = [setTimeout, clearTimeout];
const { document: ownDocument } = globalThis;
globalThis.requestAnimationFrame = (callback) =>
  // As in a browser, a frame doesn't outlive its document.
  Number(setRealTimeout(() => globalThis.document === ownDocument && callback(performance.now()), 16));
globalThis.cancelAnimationFrame = (id) => clearRealTimeout(id);
