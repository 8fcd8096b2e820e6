import { parseArgs } from 'node:util';
import { MAX_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';
import { IMPORT_FLAGS, importOptionsOf } from '../../import/command/options.ts';
import { DRILL_LIMITS, type DrillVerdict } from '../logic/types.ts';
import { readBaseline } from './gate.ts';

const text = { type: 'string' } as const;
const OPTIONS = {
  json: { type: 'boolean' },
  markdown: { type: 'boolean' },
  'no-advice': { type: 'boolean' },
  'fail-on': text,
  baseline: text,
  only: { ...text, multiple: true },
  ignore: { ...text, multiple: true },
  ...IMPORT_FLAGS,
} as const;

function patternsOf(flag: string, values: readonly string[] = []): string[] {
  const patterns = values.flatMap((value) => value.split(',')).map((pattern) => pattern.trim());
  if (patterns.every((pattern) => /^[^/]+(\/[^/]+){0,2}$/.test(pattern))) return patterns;
  throw new Error(`--${flag} needs workloads, such as web, shop/web or shop/Deployment/web`);
}

function verdictOf(value: string | undefined): DrillVerdict | undefined {
  if (value === undefined || value === 'outage' || value === 'degraded') return value;
  throw new Error('--fail-on must be outage or degraded');
}

/** Returns the command that replaces the baseline. It keeps the files, and the options that change the results. */
function renewalOf(argv: readonly string[], path: string): string {
  const quoted = (word: string): string => (/^[\w./:=,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
  const isDropped = (word: string, index: number): boolean =>
    /^--(json|markdown|baseline|fail-on)(=|$)/.test(word) || /^--(baseline|fail-on)$/.test(argv[index - 1] ?? '');
  return `kubeglass drill --json ${argv
    .filter((word, index) => !isDropped(word, index))
    .map(quoted)
    .join(' ')} > ${quoted(path)}`;
}

export type Job = ReturnType<typeof parse>;

/** Throws an error for the user if the command line or the baseline is invalid. */
export function parse(argv: readonly string[]) {
  const { values, positionals } = parseArgs({ args: [...argv], options: OPTIONS, allowPositionals: true });
  if (positionals.length === 0) throw new Error('no files given');
  if (values.json && values.markdown) throw new Error("--json and --markdown can't be combined");
  return {
    paths: positionals,
    // A pod has to start before the drill stops waiting for it.
    options: importOptionsOf(values, positionals, Math.min(MAX_STARTUP_SECONDS, DRILL_LIMITS.capSeconds / 2)),
    format: values.json ? 'json' : values.markdown ? 'markdown' : 'text',
    triesAdvice: !values['no-advice'],
    scope: { only: patternsOf('only', values.only), ignore: patternsOf('ignore', values.ignore) },
    failOn: verdictOf(values['fail-on'] ?? (values.baseline === undefined ? undefined : 'outage')),
    baseline: values.baseline === undefined ? undefined : readBaseline(values.baseline),
    renewal: renewalOf(argv, values.baseline ?? ''),
  } as const;
}
