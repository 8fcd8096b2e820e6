import { compareStrings } from '../../apimachinery/equality.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { kindByName, kinds } from '../../kinds/registry.ts';
import { type Flag, globalFlags } from './arguments/flags.ts';
import type { Command } from './command.ts';
import { commands as commonCommands } from './commands.ts';
import { rareCommands } from './rare-commands.ts';

const commands = [...commonCommands, ...rareCommands].sort((a, b) => compareStrings(a.name, b.name));

/** A view of the cluster's objects, used only for completion. */
export interface ClusterNames {
  /** The namespace to use without `-n`, if it isn't `default`. */
  readonly namespace?: string | undefined;
  readonly contexts?: readonly string[];
  /** The objects of a resource such as `pods`. */
  objects(resource: string): readonly KubeObject[];
}

interface Suggestion {
  readonly text: string;
  /** True if nothing should be appended after the suggestion. */
  readonly open?: boolean;
}

/** Undefined means that a file name is expected, which the shell completes. */
export type Suggestions = readonly Suggestion[] | undefined;

/** The implied resource of commands whose arguments are bare object names. */
const ownKind: Readonly<Record<string, string>> = {
  logs: 'pods',
  exec: 'pods',
  attach: 'pods',
  'port-forward': 'pods',
  cordon: 'nodes',
  uncordon: 'nodes',
  drain: 'nodes',
  debug: 'pods',
};
const kindless = new Set([
  'apply',
  'create',
  'run',
  'version',
  'config',
  'api-resources',
  'api-versions',
  'cluster-info',
  'diff',
  'kustomize',
  'events',
]);
const outputs = ['yaml', 'json', 'wide', 'name', 'jsonpath=', 'custom-columns=', 'go-template='];

/**
 * Returns the completions for `word`, given kubectl's preceding arguments `words`. Source: kubectl pkg/util/completion,
 * in outline.
 */
export function completeKubectl(words: readonly string[], word: string, names: ClusterNames): Suggestions {
  const { command, args, before } = walk(words);
  if (before !== undefined && !word.startsWith('-')) return valuesOf(before, word, '', names);
  const equals = /^(--[\w-]+)=(.*)$/.exec(word);
  if (equals) return valuesOf(flagNamed(command, equals[1])!, equals[2], `${equals[1]}=`, names);
  if (word.startsWith('-')) return flagsOf(command, word);
  const subcommands = command ? (command.subcommands ?? []) : commands;
  if (subcommands.length > 0 && args.length === 0)
    return plain(
      subcommands.flatMap(({ name, aliases = [] }) => [name, ...(word === '' ? [] : aliases)]),
      word,
    );
  return command === undefined ? [] : argumentsOf(command.name, args, word, namespaceOf(words, names), names);
}

interface Walked {
  readonly command: Command | undefined;
  readonly args: readonly string[];
  /** The flag whose value comes next. */
  readonly before: Flag | undefined;
}

/** Finds the command and its arguments so far. */
function walk(words: readonly string[]): Walked {
  let command: Command | undefined;
  const args: string[] = [];
  let before: Flag | undefined;
  for (const word of words) {
    if (before) before = undefined;
    else if (word.startsWith('-')) before = word.includes('=') ? undefined : takesValue(flagNamed(command, word));
    else {
      const next =
        args.length > 0
          ? undefined
          : (command ? (command.subcommands ?? []) : commands).find(
              ({ name, aliases }) => name === word || aliases?.includes(word),
            );
      if (next) command = next;
      else args.push(word);
    }
  }
  return { command, args, before };
}

const takesValue = (flag: Flag | undefined): Flag | undefined =>
  flag && flag.kind !== 'bool' && flag.kind !== 'optional' ? flag : undefined;
const allFlags = (command: Command | undefined): readonly Flag[] => [...(command?.flags ?? []), ...globalFlags];
const flagNamed = (command: Command | undefined, word: string): Flag | undefined =>
  allFlags(command).find(({ name, short }) => word === `--${name}` || (short !== undefined && word === `-${short}`));

function flagsOf(command: Command | undefined, word: string): Suggestion[] {
  const found = allFlags(command).filter(({ name }) => `--${name}`.startsWith(word));
  const named = [...new Map(found.map((flag) => [flag.name, flag])).values()].sort((a, b) =>
    compareStrings(a.name, b.name),
  );
  return named.map((flag) => (takesValue(flag) ? { text: `--${flag.name}=`, open: true } : { text: `--${flag.name}` }));
}

function valuesOf(flag: Flag | undefined, start: string, prefix: string, names: ClusterNames): Suggestions {
  switch (flag?.name) {
    case 'namespace':
      return plain(namesOf('namespaces', '', names), start, prefix);
    case 'output':
      return outputs
        .filter((one) => one.startsWith(start))
        .map((one) => ({ text: prefix + one, open: one.endsWith('=') }));
    case 'filename':
    case 'kustomize':
    case 'patch-file':
    case 'from-file':
      return undefined;
    case 'dry-run':
      return plain(['client', 'server', 'none'], start, prefix);
    case 'context':
      return plain(names.contexts ?? [], start, prefix);
    default:
      return [];
  }
}

function namespaceOf(words: readonly string[], { namespace = 'default' }: ClusterNames): string | undefined {
  for (const [i, word] of words.entries()) {
    if (word === '-n' || word === '--namespace') return words[i + 1];
    const attached = /^(?:--namespace=|-n=?)(.+)$/.exec(word);
    if (attached) return attached[1];
  }
  return namespace;
}

function argumentsOf(
  verb: string,
  args: readonly string[],
  word: string,
  namespace: string | undefined,
  names: ClusterNames,
): Suggestions {
  if (/-contexts?$/.test(verb)) return args.length === 0 ? plain(names.contexts ?? [], word) : [];
  if (kindless.has(verb)) return verb === 'kustomize' ? undefined : [];
  const own = ownKind[verb];
  if (own !== undefined)
    return args.length > 0 && verb !== 'cordon' && verb !== 'uncordon'
      ? []
      : plain(namesOf(own, namespace, names), word);
  const slash = word.indexOf('/');
  if (slash > 0)
    return plain(
      namesOf(resourceOf(word.slice(0, slash), names), namespace, names),
      word.slice(slash + 1),
      word.slice(0, slash + 1),
    );
  if (args.length === 0) return kindNames(word, names);
  if (args[0].includes('/')) return [];
  const given = new Set(args.slice(1));
  return plain(
    args[0]
      .split(',')
      .flatMap((kind) => namesOf(resourceOf(kind, names), namespace, names))
      .filter((name) => !given.has(name)),
    word,
  );
}

/** Suggests plural resource names, or singular and short names if no plural matches. */
function kindNames(word: string, names: ClusterNames): Suggestion[] {
  const comma = word.lastIndexOf(',') + 1;
  const start = word.slice(comma);
  const plural = kinds
    .map(({ resource }) => resource)
    .concat(customNames(names))
    .filter((name) => name.startsWith(start));
  const other = plural.length > 0 ? [] : kinds.flatMap(({ singular, shortNames }) => [singular, ...shortNames]);
  return plain([...plural, ...other], start, word.slice(0, comma));
}

const customNames = (names: ClusterNames): string[] =>
  names
    .objects('customresourcedefinitions')
    .map(({ spec }) => String(spec?.names?.plural ?? ''))
    .filter((name) => name !== '');

function resourceOf(name: string, names: ClusterNames): string {
  const known = kindByName(name.toLowerCase());
  if (known) return known.resource;
  const custom = names
    .objects('customresourcedefinitions')
    .find(({ spec }) =>
      [spec?.names?.plural, spec?.names?.singular, ...(spec?.names?.shortNames ?? [])].includes(name),
    );
  return String(custom?.spec?.names?.plural ?? '');
}

function namesOf(resource: string, namespace: string | undefined, names: ClusterNames): string[] {
  if (resource === '') return [];
  return names
    .objects(resource)
    .filter(({ metadata }) => metadata.namespace === undefined || metadata.namespace === namespace)
    .map(({ metadata }) => metadata.name!);
}

function plain(words: readonly string[], start: string, prefix = ''): Suggestion[] {
  return [...new Set(words)]
    .filter((word) => word.startsWith(start))
    .sort(compareStrings)
    .map((word) => ({ text: prefix + word }));
}
