import type { ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import { Future } from '../../engine/index.ts';
import { withOwnResources } from '../program-resources.ts';
import { baseName } from '../shell/world.ts';
import type { Appetite, Image, ProgramCall } from './image.ts';
import { mebibytes, serve } from './serve.ts';
import { type Stress, stressOf } from './stress-options.ts';

const units: Readonly<Record<string, number>> = { '': 1, K: 1024, M: 1_048_576, G: 1_073_741_824 };

/** Uses the CPU and memory that its arguments specify, until it's stopped. */
export function stress(_tag: string, repository: string): Image {
  const run = (call: ProgramCall): ProgramMain => {
    const { hollow, leniency } = call.io.spec;
    if (!hollow && !leniency?.ignoresCgroups) return withOwnResources(call.io, (io) => runWorkers({ ...call, io }));
    const [, ...rest] = call.words;
    if (rest.length > 0) call.out(`stress: info: [1] dispatching hogs: ${hogs(rest)}\n`);
    return serve(call, { startUpUs: 0, listener: { ports: [] }, end: { exitCode: 143, afterUs: 0 } });
  };
  return {
    entrypoint: ['stress'],
    takesCommand: repository.endsWith('polinux/stress'),
    programs: { stress: run, 'stress-ng': run },
    needs: appetiteOf,
  };
}

/** The CPU time that it takes to touch the memory for the first time. */
const TOUCH_US = 400_000;

function* runWorkers({ io, words, out, err }: ProgramCall): ProgramMain {
  const [name, asked] = [baseName(words[0]), stressOf(words, io.files)];
  if (typeof asked === 'string')
    return (err(`${name}: FAIL: [1] missing or invalid argument to option '--${asked}'\n`), 1);
  const { workers, millicores, bytes, timeoutUs, ignored } = asked;
  const counts = Object.entries(workers).map(([kind, count]) => `${count} ${kind}`);
  if (words.length > 1) out(`${name}: info: [1] dispatching hogs: ${counts.join(', ')}\n`);
  for (const option of ignored) err(`${notSimulatedNote(`${name} --${option}`)}\n`);
  io.onTerminate({ exitCode: 143, afterUs: 0 });
  if (millicores > 0) io.processes.start('', spin(io, millicores), () => {});
  if (bytes > 0) io.processes.start('', allocate(io, asked), () => {});
  yield timeoutUs ?? new Future();
  out(`${name}: info: [1] successful run completed in ${Math.round(timeoutUs! / 1_000_000)}s\n`);
  return 0;
}

function* spin(io: ProgramIo, millicores: number): ProgramMain {
  yield io.compute(Infinity, millicores);
  return 0;
}

function* allocate(io: ProgramIo, { bytes, stepBytes, stepUs }: Stress): ProgramMain {
  yield io.compute(TOUCH_US);
  for (let held = 0; held < bytes; yield stepUs) io.useMemory((held = Math.min(bytes, held + stepBytes)));
  return 0;
}

const hogs = (words: readonly string[]): string =>
  ['cpu', 'io', 'vm', 'hdd']
    .map((kind) => `${words[words.indexOf(`--${kind}`) + 1 || words.length] ?? 0} ${kind}`)
    .join(', ');

/** Its constant usage on a hollow node and before revision 6: `stress --vm 1 --vm-bytes 250M` and `stress -mem-total 100Mi -cpus 2`. */
function appetiteOf(words: readonly string[]): Appetite {
  const after = (...options: string[]): string | undefined =>
    words[words.findIndex((word) => options.includes(word)) + 1 || words.length];
  const memory = after('--vm-bytes', '-mem-total');
  const workers = Number(after('--vm') ?? '1');
  const cpus = Number(after('--cpu', '-c', '-cpus') ?? '0');
  return {
    cpuMillicores: (cpus > 0 ? cpus : workers) * 1000,
    memoryBytes: (memory === undefined ? mebibytes(2) : bytesOf(memory)) * workers,
  };
}

function bytesOf(text: string): number {
  const [, number, unit] = /^(\d+)\s*([KMG]?)i?B?$/i.exec(text) ?? [];
  return number === undefined ? 0 : Number(number) * units[unit.toUpperCase()];
}
