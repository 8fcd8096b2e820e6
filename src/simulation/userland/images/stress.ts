import type { ProgramMain } from '../../contracts/programs.ts';
import type { Appetite, Image, ProgramCall } from './image.ts';
import { mebibytes, serve } from './serve.ts';

const units: Readonly<Record<string, number>> = { '': 1, K: 1024, M: 1_048_576, G: 1_073_741_824 };

/** Uses the CPU and memory that its arguments specify, until it's stopped. */
export function stress(): Image {
  const run = (call: ProgramCall): ProgramMain => {
    const [, ...rest] = call.words;
    if (rest.length > 0) call.out(`stress: info: [1] dispatching hogs: ${hogs(rest)}\n`);
    return serve(call, { startUpUs: 0, listener: { ports: [] }, end: { exitCode: 143, afterUs: 0 } });
  };
  return { entrypoint: ['stress'], programs: { stress: run, 'stress-ng': run }, needs: appetiteOf };
}

const hogs = (words: readonly string[]): string =>
  ['cpu', 'io', 'vm', 'hdd']
    .map((kind) => `${words[words.indexOf(`--${kind}`) + 1 || words.length] ?? 0} ${kind}`)
    .join(', ');

/** `stress --vm 1 --vm-bytes 250M` and `stress -mem-total 100Mi -cpus 2`. */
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
