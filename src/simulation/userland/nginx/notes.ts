import { ignoredSettingsNote, notSimulatedNote } from '../../contracts/support.ts';
import { DATA_BLOCKS } from './directives.ts';
import { nginxDirectives } from './support.ts';
import type { Directive } from './syntax.ts';
import { isBuiltInVariable } from './visit.ts';
import { LOG_VARIABLES } from './logs.ts';

type Placed = Directive & { readonly within: string };

const IN_CONDITION = /^(break|return|rewrite|set)$/;

/** All directives, except those inside a block that has data or is ignored as a whole. */
const flatten = (directives: readonly Directive[], within = ''): Placed[] =>
  directives.flatMap((one) => [
    { ...one, within },
    ...(DATA_BLOCKS.has(one.name) || nginxDirectives.check(one.name).note ? [] : flatten(one.block ?? [], one.name)),
  ]);

/** What has no effect in a directive that is otherwise simulated. */
function ignoredParts({ name, args, within }: Placed): string[] {
  if (within === 'if' && !IN_CONDITION.test(name)) return [`${name} inside if`];
  if (name === 'proxy_pass' && args[0].startsWith('https:')) return ['https in proxy_pass'];
  if (name !== 'server' && name !== 'listen') return [];
  const options = args
    .slice(1)
    .flatMap((word) => /^(weight|backup|down|max_conns|proxy_protocol)\b/.exec(word)?.[0] ?? []);
  return options.map((option) => `${option} in ${name}`);
}

/** The variables that a response or a call would use, and that nothing defines. */
function emptyVariables(directives: readonly Placed[]): string[] {
  const defined = directives.flatMap(({ name, args }) => [
    name === 'set' ? args[0] : name === 'map' ? args[1] : '',
    ...[...args.join(' ').matchAll(/\(\?P?<(\w+)>/g)].map(([, capture]) => `$${capture}`),
  ]);
  const used = directives.flatMap(({ name, args }) =>
    name === 'log_format' || (name === 'map' && LOG_VARIABLES.has(args[0]?.slice(1)))
      ? []
      : [...args.join(' ').matchAll(/\$\{?([a-z_]\w*)/gi)].map(([, one]) => `$${one}`),
  );
  return [...new Set(used)].filter((name) => !defined.includes(name) && !isBuiltInVariable(name.slice(1)));
}

/** Notes on the parts of a configuration that the simulation ignores. */
export function configurationNotes(configuration: readonly Directive[]): string[] {
  const all = flatten(configuration).filter(
    ({ name, args }) => !(args[0] === 'off' && /^(gzip|proxy_\w+)$/.test(name)),
  );
  const noted = all.map(({ name }) => name).filter((name) => nginxDirectives.check(name).note);
  const explained = noted.filter((name) => nginxDirectives.names.includes(name));
  const simulated = all.filter(({ name }) => !noted.includes(name));
  const ignored = [...noted.filter((name) => !explained.includes(name)), ...simulated.flatMap(ignoredParts)];
  return [
    ...nginxDirectives.notes(explained),
    ignoredSettingsNote(nginxDirectives.declaration.title, ignored) ?? [],
    ...emptyVariables(simulated).map((name) => notSimulatedNote(`nginx's variable ${name}`, "it's empty")),
  ].flat();
}
