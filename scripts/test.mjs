// node scripts/test.mjs SUITE [--only STAGE]…: installs the dependencies if needed, then runs scripts/checks/main.ts.
import { spawnSync } from 'node:child_process';
import { ensureReady, root } from './setup.mjs';

ensureReady();
const args = ['scripts/checks/main.ts', ...process.argv.slice(2)];
process.exitCode = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' }).status ?? 1;
