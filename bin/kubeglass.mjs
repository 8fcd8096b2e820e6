#!/usr/bin/env node
// kubeglass [serve] [OPTIONS]: a cluster behind HTTP for kubectl, and the page on the same port.
// kubeglass lesson check FILE…: plays lesson files without a browser.
// kubeglass grade LESSON.md HAND-IN…: grades homework by replaying it.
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
  const isLesson = argv[0] === 'lesson';
  const isGrade = argv[0] === 'grade';
  const page = !isLesson && !isGrade && !argv.includes('--headless');
  const { main, lesson, grade } = existsSync(checkout)
    ? await (await import(checkout.href)).freshServer({ page, threads: isGrade })
    : await import(beside('../server/main.mjs').href);
  if (isLesson) process.exitCode = await lesson(argv.slice(1));
  else if (isGrade) process.exitCode = await grade(argv.slice(1));
  else await main(argv, fileURLToPath(beside('../dist')));
}

if (argv.includes('--help') || argv.includes('-h')) console.log(read('usage.txt'));
else if (argv.includes('--version')) console.log(JSON.parse(read('../package.json')).version);
else
  await run().catch((error) => {
    console.error(`kubeglass: ${error.message}`);
    process.exitCode = 1;
  });
