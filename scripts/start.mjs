// npm start: from a fresh clone to the page in a browser. Installs, builds and serves; each only when needed.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureReady, root } from './setup.mjs';
import { dist, ensureBuilt } from './fresh-build.mjs';

const usage = 'usage: npm start [-- --port N]   (or PORT=N npm start)';
const portsTried = 50;

function wantedPort() {
  const text = parseArgs({ options: { port: { type: 'string' } } }).values.port ?? process.env.PORT ?? '5173';
  const port = Number(text);
  if (!/^\d+$/.test(text) || port > 65535) throw new Error(`--port ${text}: not a port`);
  return port;
}

/** Few people download this file, so the page doesn't wait for it. Resolves when the build has ended. */
async function buildSingleFile() {
  if (existsSync(join(dist, 'kubeglass.html'))) return;
  const env = { ...process.env, NODE_ENV: 'production' };
  const child = spawn(process.execPath, ['scripts/single-file/main.ts'], { cwd: root, env, stdio: 'inherit' });
  setPriority(child.pid, constants.priority.PRIORITY_LOW);
  child.unref();
  process.once('exit', () => child.kill());
  await once(child, 'exit');
}

async function listen(first, singleFileBuilt) {
  // This needs the dependencies, which a fresh clone doesn't have when this file is loaded.
  const { serveFolder } = await import('../src/hosts/node/static-server.ts');
  for (let port = first; port < first + portsTried && port <= 65535; port += 1) {
    try {
      return await serveFolder(dist, { port, singleFileBuilt });
    } catch (error) {
      if (error.cause?.code !== 'EADDRINUSE') throw error;
      console.log(`start: port ${port} is busy, trying ${port + 1}`);
    }
  }
  throw new Error(`no free port from ${first} on`);
}

try {
  const port = wantedPort();
  ensureReady();
  ensureBuilt({ onlyPage: true });
  const server = await listen(port, buildSingleFile());
  console.log(`Kubeglass is at http://127.0.0.1:${server.port}/`);
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void server.close());
} catch (error) {
  console.error(`start: ${error.message}\n${usage}`);
  process.exitCode = 1;
}
