import { configMapFields } from '../../manifest/config-map-fields.ts';
import { encodeBase64 } from '../../../../apimachinery/base64.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { compareStrings } from '../../../../apimachinery/equality.ts';
import { bool, strings, text, texts } from '../../arguments/flags.ts';
import { builtIn } from '../../arguments/mapping.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Command } from '../../command.ts';
import { fail } from '../../errors.ts';
import type { Session } from '../../session.ts';
import { generator, named } from './generator.ts';

const sourceFlags = [texts('from-literal'), strings('from-file'), strings('from-env-file'), bool('append-hash')];

/** Keys and values of --from-literal, --from-file and --from-env-file, sorted by key. */
function dataOf(session: Session, flags: Flags, what: string, name: string): [string, string][] {
  if (
    flags.list('from-env-file').length > 0 &&
    (flags.list('from-file').length > 0 || flags.list('from-literal').length > 0)
  ) {
    fail('from-env-file cannot be combined with from-file or from-literal');
  }
  const entries = [
    ...flags.list('from-file').flatMap((spec) => fileEntries(session, spec)),
    ...flags.list('from-literal').map(literal),
    ...flags.list('from-env-file').flatMap((path) => envEntries(session, path)),
  ];
  const seen = new Set<string>();
  for (const [key] of entries) {
    if (seen.has(key))
      fail(
        what === 'configmap'
          ? `cannot add key "${key}", another key by that name already exists in Data for ConfigMap "${name}"`
          : `cannot add key ${key}, another key by that name already exists`,
      );
    seen.add(key);
  }
  if (what === 'secret')
    for (const [key] of entries) if (!KEY.test(key)) fail(`"${key}" is not valid key name for a Secret ${KEY_RULE}`);
  if (what === 'configmap')
    for (const [key] of entries)
      if (!KEY.test(key)) fail(`"${key}" is not a valid key name for a ConfigMap: ${KEY_RULE}`);
  return entries.sort(([a], [b]) => compareStrings(a, b));
}

const KEY = /^[-._a-zA-Z0-9]+$/;
const KEY_RULE =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

function literal(pair: string): [string, string] {
  const at = pair.indexOf('=');
  if (at < 1) fail(`invalid literal source ${pair}, expected key=value`);
  const value = pair.slice(at + 1);
  const quoted = /^"(.*)"$|^'(.*)'$/.exec(value);
  return [pair.slice(0, at), quoted ? (quoted[1] ?? quoted[2] ?? '') : value];
}

function fileEntries(session: Session, spec: string): [string, string][] {
  const at = spec.indexOf('=');
  if (at >= 0 && spec.includes('=', at + 1)) fail("key names or file paths cannot contain '='");
  const path = at < 0 ? spec : spec.slice(at + 1);
  if (at === 0) fail(`key name for file path ${path} missing`);
  if (at > 0 && path === '') fail(`file path for key name ${spec.slice(0, at)} missing`);
  const text = session.context.readFile?.(path);
  if (text !== undefined) return [[at < 0 ? path.slice(path.lastIndexOf('/') + 1) : spec.slice(0, at), text]];
  const files = session.context.listFiles?.(path);
  if (files === undefined) fail(`error reading ${path}: no such file or directory`);
  if (at > 0) fail('cannot give a key name for a directory path');
  return files.flatMap((name) => fileEntries(session, `${path}/${name}`));
}

function envEntries(session: Session, path: string): [string, string][] {
  const text = session.context.readFile?.(path) ?? fail(`error reading ${path}: no such file or directory`);
  const lines = text
    .split('\n')
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'));
  // A key without a value would be read from kubectl's environment, where it isn't set.
  return lines.map((line) =>
    line.includes('=') ? [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)] : [line, ''],
  );
}

export const configMap: Command = generator({
  name: 'configmap',
  aliases: ['cm'],
  flags: sourceFlags,
  mapping: builtIn('', 'configmaps'),
  options: { context: 'failed to create configmap: ' },
  make: (session, name, { flags }) => {
    const fields = configMapFields(dataOf(session, flags, 'configmap', name));
    return { apiVersion: 'v1', kind: 'ConfigMap', metadata: named(name), ...fields };
  },
});

const generic = generator({
  name: 'generic',
  flags: [...sourceFlags, text('type')],
  mapping: builtIn('', 'secrets'),
  options: { context: 'failed to create secret ' },
  make: (session, name, { flags }) => {
    const data = dataOf(session, flags, 'secret', name).map(([key, value]) => [key, encodeBase64(value)] as const);
    return {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: named(name),
      ...(data.length > 0 ? { data: Object.fromEntries(data) } : {}),
      ...(flags.text('type') ? { type: flags.text('type') } : {}),
    };
  },
});

const secretOf = (name: string, data: Readonly<Record<string, string>>, type: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: named(name),
  data,
  type,
});

const dockerRegistry = generator({
  name: 'docker-registry',
  mapping: builtIn('', 'secrets'),
  options: { context: 'failed to create secret ' },
  flags: [
    text('docker-server', undefined, 'https://index.docker.io/v1/'),
    text('docker-username'),
    text('docker-password'),
    text('docker-email'),
    strings('from-file'),
    bool('append-hash'),
  ],
  make: (session, name, { flags }) => {
    const [username, password, email] = [
      flags.text('docker-username'),
      flags.text('docker-password'),
      flags.text('docker-email'),
    ];
    const entry = { username, password, ...(email ? { email } : {}), auth: encodeBase64(`${username}:${password}`) };
    if (flags.list('from-file').length > 0)
      return secretOf(
        name,
        Object.fromEntries(
          flags
            .list('from-file')
            .flatMap((spec) => fileEntries(session, spec.includes('=') ? spec : `.dockerconfigjson=${spec}`))
            .map(([key, value]) => [key, encodeBase64(value)]),
        ),
        'kubernetes.io/dockerconfigjson',
      );
    if (username === '' || password === '' || flags.text('docker-server') === '')
      fail(
        'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
      );
    const config = JSON.stringify({ auths: { [flags.text('docker-server')]: entry } });
    return secretOf(name, { '.dockerconfigjson': encodeBase64(config) }, 'kubernetes.io/dockerconfigjson');
  },
});

const tls = generator({
  name: 'tls',
  flags: [text('cert'), text('key'), bool('append-hash')],
  mapping: builtIn('', 'secrets'),
  options: { context: 'failed to create secret ' },
  make: (session, name, { flags }) => {
    if (flags.text('cert') === '' || flags.text('key') === '') fail('key and cert must be specified');
    const read = (path: string): string =>
      session.context.readFile?.(path) ?? fail(`Cannot read file ${path}, open ${path}: no such file or directory`);
    const [cert, key] = [read(flags.text('cert')), read(flags.text('key'))];
    for (const [what, text] of [
      ['certificate', cert],
      ['key', key],
    ])
      if (!text.includes('-----BEGIN ')) fail(`tls: failed to find any PEM data in ${what} input`);
    return {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: named(name),
      data: { 'tls.crt': encodeBase64(cert), 'tls.key': encodeBase64(key) },
      type: 'kubernetes.io/tls',
    };
  },
});

export const secret: Command = { name: 'secret', subcommands: [dockerRegistry, generic, tls] };
