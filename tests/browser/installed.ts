import { execFile, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';

const run = promisify(execFile);
const repository = join(import.meta.dirname, '../..');

/**
 * The environment as somebody's shell has it: without what npm and the test runner say of this checkout, and with all settings of npm's
 * own (`npm_config_…`), which may name the only registry that can be reached.
 */
function cleanEnvironment(): NodeJS.ProcessEnv {
  const ours = /^(npm_(lifecycle|package|command|execpath)|INIT_CWD$|NODE_ENV$|VITE)/;
  const mine = Object.entries(process.env).filter(([name]) => !ours.test(name));
  // What this checkout was installed with need not be fetched again.
  const settings = { npm_config_prefer_offline: 'true', npm_config_audit: 'false', npm_config_fund: 'false' };
  return { ...Object.fromEntries(mine), ...settings };
}

/** Runs a program in a folder; rejects with what it printed when it fails. */
export async function sh(cwd: string, program: string, ...args: string[]): Promise<string> {
  return (await run(program, args, { cwd, env: cleanEnvironment(), encoding: 'utf8', maxBuffer: 1e8 })).stdout;
}

export function emptyFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'kubeglass-installed-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Packs this checkout, as for a release, and answers the file. */
export async function pack(): Promise<string> {
  const folder = emptyFolder();
  await sh(repository, 'npm', 'pack', '--pack-destination', folder);
  return join(folder, readdirSync(folder)[0]!);
}

/** A folder of somebody's own where the package has been installed from there: a file or a git URL. */
export async function installed(from: string): Promise<string> {
  const folder = emptyFolder();
  writeFileSync(join(folder, 'package.json'), '{"name":"class","private":true}');
  // npm 12 refuses a git URL without this setting. See "Install from git" in docs/INSTALL.md.
  if (from.startsWith('git+')) writeFileSync(join(folder, '.npmrc'), 'allow-git=root\n');
  await sh(folder, 'npm', 'install', from);
  return folder;
}

/** `npx kubeglass …` in a folder below that one; resolves with the address that it prints. Ends with the test. */
export function served(folder: string, ...options: string[]): Promise<string> {
  const cwd = join(folder, 'somewhere', 'below');
  mkdirSync(cwd, { recursive: true });
  const command = join(folder, 'node_modules', '.bin', 'kubeglass');
  const server = spawn(command, ['--port', '0', ...options], { cwd, env: cleanEnvironment() });
  onTestFinished(async () => {
    const ended = server.exitCode === null ? new Promise((resolve) => server.once('exit', resolve)) : undefined;
    server.kill();
    await ended;
  });
  return new Promise((resolve, reject) => {
    let said = '';
    for (const stream of [server.stdout, server.stderr])
      stream.on('data', (data) => {
        said += data;
        const address = /https?:\/\/127\.0\.0\.1:\d+/.exec(said)?.[0];
        if (address !== undefined) resolve(address);
      });
    server.once('error', reject).once('exit', () => reject(new Error(`kubeglass ended: ${said}`)));
  });
}
