import type { ProgramFiles } from '../../contracts/programs.ts';

/** What `stress`, `stress-ng` or the `vish/stress` image is asked to use. */
export interface Stress {
  readonly workers: Readonly<Record<'cpu' | 'io' | 'vm' | 'hdd', number>>;
  readonly millicores: number;
  readonly bytes: number;
  /** It allocates `stepBytes` at a time, and sleeps for `stepUs` after each. */
  readonly stepBytes: number;
  readonly stepUs: number;
  readonly timeoutUs: number | undefined;
  /** The options that were given and have no effect. */
  readonly ignored: readonly string[];
}

const ALIASES: Readonly<Record<string, string>> = { c: 'cpu', m: 'vm', i: 'io', d: 'hdd', t: 'timeout', l: 'cpu-load' };
const COUNTS = /^(cpus?|vm|io|hdd|cpu-load|vm-hang|timeout|vm-bytes|mem-(total|alloc-size|alloc-sleep))$/;
const HARMLESS = /^(v|q|verbose|quiet|vm-keep|vm-stride|vm-populate|backoff|logtostderr|(cpu|vm)-method)$/;
const BYTES: Readonly<Record<string, number>> = { k: 1_024, m: 1_048_576, g: 1_073_741_824 };
const US: Readonly<Record<string, number>> = { ms: 1e3, m: 6e7, h: 3.6e9, d: 8.64e10 };
const MOST_STEPS = 1_000;

function optionsOf(words: readonly string[]): Map<string, string> {
  const options = new Map<string, string>();
  words.forEach((word, at) => {
    const [, name, value = words[at + 1] ?? ''] = /^--?([a-z][a-z-]*)(?:=?(.+))?$/.exec(word) ?? [];
    if (name !== undefined) options.set(name.length === 1 ? (ALIASES[name] ?? name) : name, value);
  });
  return options;
}

const durationUs = (text: string): number =>
  Math.floor(parseFloat(text) * (US[/(ms|[mhd])$/.exec(text)?.[0] ?? ''] ?? 1e6));

function bytesOf(text: string, files: ProgramFiles): number {
  const machineBytes = (): number =>
    1_024 * Number(/MemAvailable:\s*(\d+)/.exec(files.read('/proc/meminfo') ?? '')?.[1] ?? 0);
  const unit = text.endsWith('%') ? machineBytes() / 100 : (BYTES[/[kmg]/.exec(text.toLowerCase())?.[0] ?? ''] ?? 1);
  return Math.floor(parseFloat(text) * unit);
}

/** Returns the name of an option whose value isn't a number, if there is one. Source: stress(1) and stress-ng(1). */
export function stressOf([program, ...words]: readonly string[], files: ProgramFiles): Stress | string {
  const options = optionsOf(words);
  const wrong = [...options].find(
    ([name, value]) => COUNTS.test(name) && !/^\d{1,15}(\.\d+)?[a-z%]{0,3}$/i.test(value),
  );
  if (wrong) return wrong[0];
  const isNg = program.endsWith('-ng');
  const cores = (): number => files.read('/proc/cpuinfo')?.match(/^processor/gm)?.length ?? 1;
  const count = (name: string): number =>
    isNg && options.get(name) === '0' ? cores() : parseInt(options.get(name) ?? '0');
  const workers = { cpu: count('cpu') + count('cpus'), io: count('io'), vm: count('vm'), hdd: count('hdd') };
  const size = (name: string, usual: string): number => bytesOf(options.get(name) ?? usual, files);
  // stress-ng divides the amount among its workers.
  const bytes = size('vm-bytes', '256M') * (isNg ? Math.min(1, workers.vm) : workers.vm) + size('mem-total', '0');
  const wantedStep = Math.max(1, options.has('mem-total') ? size('mem-alloc-size', '4Ki') : bytes);
  const stepBytes = Math.max(wantedStep, Math.ceil(bytes / MOST_STEPS));
  const load = Math.min(100, parseInt(options.get('cpu-load') ?? '100'));
  return {
    workers,
    millicores: workers.cpu * load * 10 + (options.has('vm-hang') ? 0 : workers.vm * 1_000),
    bytes,
    stepBytes,
    stepUs: Math.floor((durationUs(options.get('mem-alloc-sleep') ?? '1ms') * stepBytes) / wantedStep),
    timeoutUs: durationUs(options.get('timeout') ?? '0') || undefined,
    ignored: [...options.keys()].filter(
      (name) => /^(io|hdd)$/.test(name) || !(COUNTS.test(name) || HARMLESS.test(name)),
    ),
  };
}
