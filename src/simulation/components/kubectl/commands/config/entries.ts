import { encodeBase64 } from '../../../../apimachinery/base64.ts';
import { compareStrings } from '../../../../apimachinery/equality.ts';
import { refuses } from '../../../../contracts/leniency.ts';
import { bool, text } from '../../arguments/flags.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Command } from '../../command.ts';
import { fail, usage } from '../../errors.ts';
import type { Session } from '../../session.ts';
import { FILE_FIELD, type Kubeconfig, pathOf, readKubeconfig, writeKubeconfig } from './kubeconfig.ts';

type Kind = 'cluster' | 'user';
interface Entry {
  readonly name: string;
}

const listed = (config: Kubeconfig, kind: Kind): readonly Entry[] =>
  kind === 'cluster' ? config.clusters : config.users;
const withList = (config: Kubeconfig, kind: Kind, list: readonly Entry[]): Kubeconfig => ({
  ...config,
  [`${kind}s`]: [...list].sort((a, b) => compareStrings(a.name, b.name)),
});

const deleter = (kind: Kind): Command => ({
  name: `delete-${kind}`,
  *run(session, { args, path }) {
    if (args.length !== 1) usage(`Unexpected args: [${args.join(' ')}]`, path);
    const config = readKubeconfig(session.context);
    const list = listed(config, kind);
    if (!list.some(({ name }) => name === args[0]))
      fail(`cannot delete ${kind} ${args[0]}, not in ${pathOf(session.context)}`);
    writeKubeconfig(
      session,
      withList(
        config,
        kind,
        list.filter(({ name }) => name !== args[0]),
      ),
    );
    session.line(`deleted ${kind} ${args[0]} from ${pathOf(session.context)}`);
  },
});

const setter = (name: string, kind: Kind, fields: readonly string[], switches: readonly string[]): Command => ({
  name,
  flags: [...fields.map((field) => text(field)), ...switches.map((field) => bool(field))],
  *run(session, { args, flags, path }) {
    if (args.length !== 1) usage(`Unexpected args: [${args.join(' ')}]`, path);
    if (flags.text('token') !== '' && (flags.text('username') !== '' || flags.text('password') !== ''))
      fail('you cannot specify more than one authentication method at the same time: --token, --username/--password');
    const config = readKubeconfig(session.context);
    const old = listed(config, kind).find((one) => one.name === args[0]) as Readonly<Record<Kind, object>> | undefined;
    const body: Record<string, unknown> = {
      ...old?.[kind],
      ...given(flags, fields),
      ...Object.fromEntries(switches.filter((field) => flags.bool(field)).map((field) => [field, true])),
    };
    const files = fields.filter((field) => FILE_FIELD.test(field) && flags.text(field) !== '');
    const embeds = flags.bool('embed-certs') && refuses(session.leniency, 6);
    if (embeds && files.length === 0)
      fail(`you must specify a --${fields.filter((field) => FILE_FIELD.test(field)).join(' or --')} to embed`);
    delete body['embed-certs'];
    for (const field of files) {
      delete body[embeds ? field : `${field}-data`];
      if (embeds) body[`${field}-data`] = encodeBase64(readEmbedded(session, flags, field));
    }
    writeKubeconfig(
      session,
      withList(config, kind, [
        ...listed(config, kind).filter((one) => one.name !== args[0]),
        { name: args[0], [kind]: body },
      ]),
    );
    session.line(`${kind === 'cluster' ? 'Cluster' : 'User'} "${args[0]}" set.`);
  },
});

function readEmbedded({ context }: Session, flags: Flags, field: string): string {
  const path = flags.text(field);
  return (
    context.readFile?.(path) ?? fail(`could not stat ${field} file ${path}: stat ${path}: no such file or directory`)
  );
}

const given = (flags: Flags, fields: readonly string[]): object =>
  Object.fromEntries(fields.filter((field) => flags.changed(field)).map((field) => [field, flags.text(field)]));

export const deleteCluster: Command = deleter('cluster');
export const deleteUser: Command = deleter('user');
export const setCluster: Command = setter(
  'set-cluster',
  'cluster',
  ['server', 'certificate-authority', 'tls-server-name', 'proxy-url'],
  ['insecure-skip-tls-verify', 'embed-certs'],
);
export const setCredentials: Command = setter(
  'set-credentials',
  'user',
  ['client-certificate', 'client-key', 'token', 'username', 'password'],
  ['embed-certs'],
);

/** Sets or unsets a property such as `contexts.NAME.namespace`. NAME may contain dots. */
function change(config: Kubeconfig, property: string, value: string | undefined): Kubeconfig {
  if (property === 'current-context') return { ...config, 'current-context': value ?? '' };
  const [, lists, name, field] = /^(clusters|users|contexts)\.(.+?)(?:\.([a-z-]+))?$/.exec(property) ?? [];
  if (lists === undefined) return fail(`unable to parse ${property} after [] at api.Config`);
  const kind = lists.slice(0, -1);
  const entries = config[lists as 'clusters'] as readonly Entry[];
  if (field === undefined || (value === undefined && !entries.some((one) => one.name === name)))
    return { ...config, [lists]: entries.filter((one) => one.name !== name) };
  const old = entries.find((one) => one.name === name) as Readonly<Record<string, object>> | undefined;
  const { [field]: _, ...rest } = (old?.[kind] ?? {}) as Record<string, string>;
  const changed = { name, [kind]: value === undefined ? rest : { ...rest, [field]: value } };
  return {
    ...config,
    [lists]: [...entries.filter((one) => one.name !== name), changed].sort((a, b) => compareStrings(a.name, b.name)),
  };
}

export const setProperty: Command = {
  name: 'set',
  flags: [bool('set-raw-bytes')],
  *run(session, { args, path }) {
    if (args.length !== 2) usage(`Unexpected args: [${args.join(' ')}]`, path);
    writeKubeconfig(session, change(readKubeconfig(session.context), args[0], args[1]));
    session.line(`Property "${args[0]}" set.`);
  },
};

export const unsetProperty: Command = {
  name: 'unset',
  *run(session, { args, path }) {
    if (args.length !== 1) usage(`Unexpected args: [${args.join(' ')}]`, path);
    writeKubeconfig(session, change(readKubeconfig(session.context), args[0], undefined));
    session.line(`Property "${args[0]}" unset.`);
  },
};
