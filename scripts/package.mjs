// Builds what the package holds: dist/, the page, and server/, which needs no packages. npm runs this before it packs (`prepack`), and when somebody
// installs from a git URL (`prepare`). It also runs `prepare` after each `npm install` in a checkout, where `npm start` builds when that is needed.
import { isAbsolute, relative } from 'node:path';
import { ensureBuilt } from './fresh-build.mjs';
import { root } from './setup.mjs';

/** Whether npm was called in this checkout, and not from where the package is wanted. */
function isCalledHere() {
  const { INIT_CWD } = process.env;
  if (INIT_CWD === undefined) return false;
  const path = relative(root, INIT_CWD);
  return !path.startsWith('..') && !isAbsolute(path);
}

if (process.env.npm_lifecycle_event !== 'prepare' || !isCalledHere()) ensureBuilt();
