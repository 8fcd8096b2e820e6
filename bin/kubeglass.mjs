#!/usr/bin/env node
// kubeglass [serve] [OPTIONS]: a cluster behind HTTP for kubectl, and the page on the same port.
// kubeglass lesson check FILE…: plays lesson files without a browser.
// kubeglass grade LESSON.md HAND-IN…: grades homework by replaying it.
// kubeglass drill FILE…: tries node and zone failures on manifests or a dump.
// The package holds the built page and server. In a checkout, which has scripts/, they are built from the sources when needed.
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { requireNode } from './node-version.mjs';

const beside = (path) => new URL(path, import.meta.url);
const read = (path) => readFileSync(beside(path), 'utf8').trimEnd();

const checkout = beside('../scripts/fresh-server.mjs');
const argv = process.argv.slice(2);

async function run() {
  requireNode();
  const command = ['lesson', 'grade', 'drill'].find((name) => name === argv[0]);
  const page = !command && !argv.includes('--headless');
  const server = existsSync(checkout)
    ? await (await import(checkout.href)).freshServer({ page })
    : await import(beside('../server/main.mjs').href);
  if (command) process.exitCode = await server[command](argv.slice(1));
  else await server.main(argv, fileURLToPath(beside('../dist')));
}

/** `drill --help` prints only its own section, which is the last. */
function usage() {
  const all = read('usage.txt');
  return argv[0] === 'drill' ? all.slice(all.indexOf('usage: kubeglass drill ')) : all;
}

if (argv.includes('--help') || argv.includes('-h')) console.log(usage());
else if (argv.includes('--version')) console.log(JSON.parse(read('../package.json')).version);
else
  await run().catch((error) => {
    console.error(`kubeglass: ${error.message}`);
    process.exitCode = 1;
  });
