// Runs before every browser test file, and outside its time limit: builds the page if it's out of date, and installs a
// browser.
import { ensureBuilt } from '../../scripts/fresh-build.mjs';
import { testBrowserOptions } from './shared-browser.ts';

// Once is enough, and a file that is saved meanwhile must not replace the page under the tests.
if (!('isPageBuilt' in globalThis)) {
  ensureBuilt();
  await testBrowserOptions();
  Object.assign(globalThis, { isPageBuilt: true });
}
