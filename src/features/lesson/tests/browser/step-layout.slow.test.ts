import react from '@vitejs/plugin-react';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, type Plugin } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { lessonCatalog } from '../../../../../scripts/lesson-catalog-plugin.ts';
import { Kubeglass } from '../../../../../tests/browser/page.ts';
import { command, isReady } from '../../../../../tests/browser/steps.ts';
import { switchView } from '../../../../../tests/browser/switch-view.ts';
import type { UnplayedSteps } from './unplayed-steps.ts';

declare const unplayedSteps: UnplayedSteps;

const addSteps: Plugin = {
  name: 'unplayed-steps',
  transform: (code, id) =>
    id.endsWith('/src/main.tsx') ? `${code}\nimport '../src/features/lesson/tests/browser/unplayed-steps.ts';` : null,
};

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-steps-'));
let kubeglass: Kubeglass;
beforeAll(async () => {
  await build({
    configFile: false,
    logLevel: 'error',
    base: './',
    plugins: [react(), lessonCatalog, addSteps],
    oxc: { jsx: { development: false } },
    define: { 'process.env.NODE_ENV': '"production"', 'import.meta.env.DEV': 'false' },
    worker: { format: 'es' },
    build: { outDir: folder, emptyOutDir: true, minify: false, reportCompressedSize: false },
  });
  kubeglass = await Kubeglass.launch({ folder });
});
afterAll(async () => {
  await kubeglass.close();
  rmSync(folder, { recursive: true });
});

const screens = [
  { size: { width: 1280, height: 720 }, visible: '.guide__step > *' },
  {
    size: { width: 390, height: 664 },
    visible: '.guide__text, .guide__step > p, .guide__choices, .guide__code > .button, .guide__slider',
  },
];

test('every built-in step fits the column of a laptop, and shows its text, choices and buttons on a phone', async () => {
  const { page } = await kubeglass.open({ first: true, reducedMotion: true });
  await isReady(page);
  await command(page, { type: 'pause' });
  for (const language of ['en', 'ko'] as const)
    for (const { size, visible } of screens) {
      await switchView(page, { size, language });
      const { steps, overflowing } = await page.evaluate((args) => unplayedSteps.measure(...args), [
        visible,
        language,
      ] as const);
      expect(steps).toBeGreaterThan(300);
      expect.soft(overflowing, `${language}, ${size.width} px`).toEqual([]);
    }
}, 180_000);
