import { compareStrings } from '../../apimachinery/equality.ts';
import { kubeglassNote, splitNames } from '../../contracts/support.ts';
import { bool, type Flag, int, text } from '../kubectl/arguments/flags.ts';
import { type Flags, parseArguments, type ParsedLine } from '../kubectl/arguments/parse.ts';
import { KubectlError } from '../kubectl/errors.ts';
import { type Command, type HelmContext, isLenient } from './command.ts';
import { fail } from './error.ts';
import { helmFlags } from './support.ts';

export const boolFlags = (names: string): Flag[] => splitNames(names).map((name) => bool(name));
export const textFlags = (names: string): Flag[] => splitNames(names).map((name) => text(name));

export const commonFlags: readonly Flag[] = [
  text('namespace', 'n'),
  ...textFlags(`kube-context kube-as-user kube-as-group kube-token kubeconfig kube-apiserver kube-ca-file
    kube-tls-server-name color colour content-cache qps registry-config repository-cache repository-config`),
  ...boolFlags('debug kube-insecure-skip-tls-verify'),
  int('burst-limit'),
  bool('help', 'h'),
];

type Choice = readonly [allowed: RegExp, error: (value: string) => string];

const color: Choice = [
  /^(never|auto|always)$/,
  (value) => `invalid color mode "${value}": must be one of: never, auto, always`,
];
const choices: Readonly<Record<string, Choice>> = {
  color,
  colour: color,
  output: [
    /^(table|json|yaml)$/,
    (value) => `invalid argument "${value}" for "-o, --output" flag: invalid format type`,
  ],
  'dry-run': [
    /^(none|client|server|[Tt]rue|[Ff]alse|TRUE|FALSE|[01tTfF])$/,
    (value) => `invalid dry-run value ("${value}"). Must be "none", "server", or "client"`,
  ],
  wait: [
    /^(watcher|hookOnly|legacy|true|false)$/,
    (value) =>
      `invalid argument "${value}" for "--wait" flag: invalid wait input "${value}". Valid inputs are watcher, hookOnly, and legacy`,
  ],
  cascade: [
    /^(background|foreground|orphan)$/,
    (value) => `invalid cascade value (${value}). Must be "background", "foreground", or "orphan"`,
  ],
  'server-side': [/^(auto|true|false)$/, (value) => `invalid/unknown release server-side apply method: ${value}`],
};
const exclusiveGroups = ['force force-conflicts', 'force-replace force-conflicts', 'validate dry-run'];

function checkCombinations(flags: Flags): void {
  const group = exclusiveGroups.find((names) => splitNames(names).every((name) => flags.changed(name)));
  if (group)
    fail(
      `if any flags in the group [${group}] are set none of the others can be; [${splitNames(group).sort(compareStrings).join(' ')}] were all set`,
    );
  const pair = flags.list('labels').find((one) => !one.includes('='));
  if (pair !== undefined)
    fail(`invalid argument "${pair}" for "-l, --labels" flag: ${pair} must be formatted as key=value`);
}

function parse(command: Command, words: readonly string[], known: readonly Flag[]): ParsedLine {
  try {
    return parseArguments(words, known, 'helm');
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    const message = error.message.replace(/\nSee .*$/, '');
    const isListAll = command.name.startsWith('list') && /unknown.* flag: (--all$|'a')/.test(message);
    return fail(
      isListAll
        ? `${message}\n${kubeglassNote('Helm 4 lists every status by default, so leave the flag out.')}`
        : message,
    );
  }
}

/** Parses what follows a command's name, and notes flags that have no effect. Throws HelmError in Helm's words. */
export function parseLine(context: HelmContext, command: Command, words: readonly string[]): ParsedLine {
  const all = [...(command.flags ?? []), ...commonFlags, ...((isLenient({ context }) && command.lenientFlags) || [])];
  const known = [...new Map(all.map((flag) => [flag.name, flag])).values()];
  const line = parse(command, words, known);
  const { flags } = line;
  for (const { name, kind } of known) {
    if (!flags.changed(name) || (kind === 'bool' && !flags.bool(name))) continue;
    const verdict = helmFlags.check(`--${name}`);
    if (verdict.status === 'unsupported') fail(verdict.note);
    if (verdict.status === 'noted') context.onNote?.(verdict.note);
    if (kind === 'bool' || !(name in choices)) continue;
    const [allowed, error] = choices[name];
    if (!allowed.test(flags.text(name))) fail(error(flags.text(name)));
  }
  if (!isLenient({ context })) checkCombinations(flags);
  return line;
}
