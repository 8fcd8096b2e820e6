import { encodeBase64 } from '../../../../apimachinery/base64.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { bool, outputFlags } from '../../arguments/flags.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Command } from '../../command.ts';
import { fail, usage } from '../../errors.ts';
import { jsonInOrder } from '../../printers/json.ts';
import { printerFor } from '../../printers/printer.ts';
import { toYaml } from '../../../../../yaml/index.ts';
import type { KubectlContext } from '../../session.ts';
import { contextNamed, FILE_FIELD, type Kubeconfig, pathOf, readKubeconfig } from './kubeconfig.ts';

/** Source: kubectl cmd/config/view.go. */
export const view: Command = {
  name: 'view',
  flags: [...outputFlags, bool('minify'), bool('flatten'), bool('raw'), bool('merge')],
  *run(session, { args, flags, path }) {
    if (args.length > 0) usage(`unexpected arguments: [${args.join(' ')}]`, path);
    const config = shown(session.context, flags);
    if (flags.text('output') === 'json') return session.out(jsonInOrder(config));
    const printer = printerFor(session, flags);
    session.out(printer ? printer(config as unknown as KubeObject) : toYaml(config));
  },
};

function shown(context: KubectlContext, flags: Flags): Kubeconfig {
  const config = readKubeconfig(context);
  const chosen = flags.bool('minify') ? minified(config, flags.text('context') || config['current-context']) : config;
  if (flags.bool('raw') && !flags.bool('flatten')) return chosen;
  const convert: typeof hidden = flags.bool('flatten') ? (fields) => embedded(context, fields) : hidden;
  return {
    ...chosen,
    clusters: chosen.clusters.map((one) => ({ ...one, cluster: convert(one.cluster) })),
    users: chosen.users.map((one) => ({ ...one, user: convert(one.user) })),
  };
}

function minified(config: Kubeconfig, name: string): Kubeconfig {
  const one =
    contextNamed(config, name) ??
    fail(name === '' ? 'current-context must exist in order to minify' : `cannot locate context ${name}`);
  return {
    ...config,
    contexts: [one],
    clusters: config.clusters.filter((cluster) => cluster.name === one.context.cluster),
    users: config.users.filter((user) => user.name === one.context.user),
    'current-context': name,
  };
}

/** Replaces the paths of certificates and keys with the files' contents. A path is relative to the kubeconfig. */
function embedded<T>(
  context: KubectlContext,
  fields: Readonly<Record<string, T | string>>,
): Record<string, T | string> {
  const entries = Object.entries(fields).map(([key, value]) => {
    if (!FILE_FIELD.test(key)) return [key, value];
    const path = String(value);
    const text = context.readFile?.(pathOf(context).replace(/[^/]*$/, '') + path) ?? context.readFile?.(path);
    return [`${key}-data`, encodeBase64(text ?? fail(`open ${path}: no such file or directory`))];
  });
  return Object.fromEntries(entries) as Record<string, T | string>;
}

function hidden<T extends string | boolean>(fields: Readonly<Record<string, T | string>>): Record<string, T | string> {
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      key,
      key.endsWith('-data') ? 'DATA+OMITTED' : key === 'password' || key === 'token' ? 'REDACTED' : value,
    ]),
  );
}
