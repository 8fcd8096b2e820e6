import { compileRegExp } from '../../../../apimachinery/regexp/safe-regexp.ts';
import { quote } from '../../../../apimachinery/go-format.ts';
import { isEnvVarName } from '../../../../apimachinery/validation.ts';
import type { Process } from '../../../../engine/index.ts';
import { bool, strings, text, texts } from '../../arguments/flags.ts';
import type { Flags } from '../../arguments/parse.ts';
import { type Info, readInfos, targetsOf } from '../../arguments/targets.ts';
import type { Command } from '../../command.ts';
import { fail, failWithAll, usage } from '../../errors.ts';
import type { Session } from '../../session.ts';
import { listEnvironment } from './list-environment.ts';
import { sourceVariables, type Variable } from './source-variables.ts';
import { changeTemplates, type Container, containersOf, mapContainers, templateFlags } from './template.ts';

interface Wanted {
  readonly set: readonly Variable[];
  readonly remove: readonly string[];
}

/** Source: kubectl cmd/set/set_env.go. */
export const setEnv: Command = {
  name: 'env',
  flags: [
    ...templateFlags,
    text('containers', 'c', '*'),
    texts('env', 'e'),
    bool('overwrite', undefined, true),
    text('from'),
    text('prefix'),
    strings('keys'),
    bool('list'),
    bool('resolve'),
  ],
  *run(session, { args, flags, path }) {
    const isPair = (arg: string): boolean => /^[^-].*=/.test(arg) || (arg.endsWith('-') && arg !== '-');
    const first = args.findIndex(isPair);
    const resources = first < 0 ? args : args.slice(0, first);
    const pairs = [...(first < 0 ? [] : args.slice(first)), ...flags.list('env')];
    if (pairs.some((pair) => !isPair(pair)))
      usage('all resources must be specified before environment changes: ' + pairs.find((pair) => !isPair(pair)), path);
    if (resources.length === 0 && flags.list('filename').length === 0)
      fail('one or more resources must be specified as <resource> <name> or <resource>/<name>');
    const wanted = wantedOf(pairs);
    if (flags.bool('list')) return yield* listAll(session, flags, resources);
    const found = yield* targetsOf(session, resources, flags, { allowAll: false });
    if (wanted.set.length + wanted.remove.length === 0 && flags.text('from') === '')
      return failWithAll((yield* readInfos(session, found)).failures);
    const sourced = flags.text('from') === '' ? [] : yield* sourceVariables(session, flags);
    const all = { ...wanted, set: [...wanted.set, ...sourced] };
    yield* changeTemplates(
      session,
      flags,
      resources,
      'env updated',
      'kubectl-set',
      (info) => changed(session, flags, info, all),
      found,
    );
  },
};

function wantedOf(pairs: readonly string[]): Wanted {
  const set = pairs
    .filter((pair) => pair.includes('='))
    .map((pair) => ({ name: pair.slice(0, pair.indexOf('=')), value: pair.slice(pair.indexOf('=') + 1) }));
  const remove = pairs.filter((pair) => !pair.includes('=')).map((pair) => pair.slice(0, -1));
  for (const { name } of set) {
    const [problem] = isEnvVarName(name);
    if (problem !== undefined) fail(`${quote(name)} is not a valid key name: ${problem}`);
  }
  if (set.some(({ name }) => remove.includes(name)))
    fail('can not both modify and remove the same environment variable in the same command');
  return { set, remove };
}

function* listAll(session: Session, flags: Flags, resources: readonly string[]): Process<void> {
  const { infos, failures } = yield* readInfos(
    session,
    yield* targetsOf(session, resources, flags, { allowAll: false }),
  );
  for (const info of infos) yield* listEnvironment(session, flags, info);
  failWithAll(failures);
}

const matching = (flags: Flags, info: Info): readonly Container[] =>
  containersOf(info.object, info.mapping).filter(({ name }) => selects(flags.text('containers'), name));

/** Matches a name against a pattern in which `*` matches any characters. */
const selects = (pattern: string, name: string): boolean =>
  compileRegExp(
    `^${pattern
      .split('*')
      .map((part) => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
      .join('.*')}$`,
  )?.test(name) === true;

function changed(session: Session, flags: Flags, info: Info, wanted: Wanted): Info['object'] {
  const chosen = matching(flags, info);
  if (chosen.length === 0) {
    session.warn(
      `${info.mapping.kind}/${info.name} does not have any containers matching "${flags.text('containers')}"`,
    );
    return info.object;
  }
  if (!flags.bool('overwrite')) refuseOverwrite(info, chosen, wanted);
  return mapContainers(
    info.object,
    (container) =>
      chosen.some(({ name }) => name === container.name) ? withEnvironment(container, wanted) : container,
    info.mapping,
  );
}

function refuseOverwrite(info: Info, containers: readonly Container[], wanted: Wanted): void {
  for (const { name, value } of wanted.set) {
    const present = containers.flatMap(({ env }) => env ?? []).find((one) => one.name === name);
    if (present && present.value !== value)
      fail(
        `${info.mapping.resource}/${info.name} '${name}' already has a value (${present.value ?? ''}), and --overwrite is false`,
      );
  }
}

function withEnvironment(container: Container, { set, remove }: Wanted): Container {
  const env = [...(container.env ?? [])].filter(({ name }) => !remove.includes(name));
  for (const one of set) {
    const at = env.findIndex(({ name }) => name === one.name);
    if (at < 0) env.push(one);
    else env[at] = one;
  }
  return { ...container, env };
}
