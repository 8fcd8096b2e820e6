// Type-checks every room with its own tsconfig: a room sees only the globals that exist where it runs.
import { spawn } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';

const rooms = [
  'tests',
  'src/app',
  'src/hosts/node',
  'src/hosts/worker',
  'src/hosts/pace',
  'src/hosts/lesson',
  'src/hosts/drill',
  'src/simulation',
  'src/offline',
  'src/embed',
  'src/lessons',
  'src/protocol',
  'src/yaml',
];
const wanted = process.argv.slice(2);
// TypeScript 7 checks several times as fast; the linter needs the programming interface of 6, so both are installed.
const tsc = join('node_modules', 'typescript-native', 'bin', 'tsc');

function hasSources(room) {
  return (
    existsSync(join(room, 'tsconfig.json')) &&
    readdirSync(room, { recursive: true }).some((file) => /\.tsx?$/.test(String(file)))
  );
}

/** Answers whether the room is sound, and prints what the compiler says in one piece. */
function check(room) {
  const startedAt = performance.now();
  return new Promise((resolve) => {
    const run = spawn(process.execPath, [tsc, '-p', room, '--pretty'], { stdio: ['ignore', 'pipe', 'inherit'] });
    let said = '';
    run.stdout.on('data', (piece) => (said += piece));
    run.on('close', (status) => {
      console.log(
        `${said}${status === 0 ? 'ok    ' : 'FAILED'} ${room}  ${((performance.now() - startedAt) / 1000).toFixed(1)} s`,
      );
      resolve(status === 0);
    });
  });
}

/** The largest first, as many at a time as there are cores, four at most: each takes half a gigabyte. */
async function checkAll(queue) {
  const results = [];
  const worker = async () => {
    for (let room = queue.shift(); room !== undefined; room = queue.shift()) results.push(await check(room));
  };
  await Promise.all(Array.from({ length: Math.min(4, availableParallelism()) }, worker));
  return results;
}

const results = await checkAll(wanted.length > 0 ? wanted : rooms.filter(hasSources));
const failed = results.filter((good) => !good).length;
console.log(`typecheck: ${results.length - failed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;
