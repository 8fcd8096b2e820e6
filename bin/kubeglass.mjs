#!/usr/bin/env node
// kubeglass [serve] [OPTIONS]: a cluster behind HTTP for kubectl, and the page on the same port.
// kubeglass NAME …: a feature's command, from src/features/*/command/NAME.command.ts.
// The package holds the built page and server. In a checkout, which has scripts/, they are built from the sources when needed.
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { commandUsages } from './commands.mjs';
import { requireNode } from './node-version.mjs';

const beside = (path) => new URL(path, import.meta.url);
const read = (path) => readFileSync(beside(path), 'utf8').trimEnd();

const checkout = beside('../scripts/fresh-server.mjs');
const argv = process.argv.slice(2);
const usages = commandUsages();
const command = usages.has(argv[0]) ? argv[0] : undefined;

async function run() {
  requireNode();
  const page = !command && !argv.includes('--headless');
  const server = existsSync(checkout)
    ? await (await import(checkout.href)).freshServer({ page })
    : await import(beside('../server/cli.mjs').href);
  if (command) process.exitCode = await server.runCommand(command, argv.slice(1));
  else await server.serve(argv, fileURLToPath(beside('../dist')));
}

/** A feature's command prints only its own help text. */
const usage = () => usages.get(command) ?? [read('usage.txt'), ...usages.values()].join('\n\n');

if (argv.includes('--help') || argv.includes('-h')) console.log(usage());
else if (argv.includes('--version')) console.log(JSON.parse(read('../package.json')).version);
else
  await run().catch((error) => {
    console.error(`kubeglass: ${error.message}`);
    process.exitCode = 1;
  });
