// node scripts/typecheck.mjs [OPTION…] [PROJECT…]: type-checks the projects in tsconfig/ and those they depend on. Default: all.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

// TypeScript 7 checks several times as fast; some scripts and tests need the programming interface of 6, so both are installed.
const tsc = join('node_modules', 'typescript-native', 'bin', 'tsc');
const projects = process.argv.slice(2).map((word) => (word.startsWith('-') ? word : join('tsconfig', `${word}.json`)));

process.exitCode = spawnSync(process.execPath, [tsc, '--build', ...projects], { stdio: 'inherit' }).status ?? 1;
