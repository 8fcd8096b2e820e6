import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { expandReferences } from '../../simulation/apimachinery/expansion.ts';
import {
  dataOf,
  MAX_VALUE_LENGTH,
  type Objects,
  type Origin,
  originOf,
  type PodSource,
  variablesOf,
} from './variables.ts';

/** A variable, an argument or a line of a mounted file. `key` and `value` may be secret, but `source` never is. */
export interface Setting {
  readonly key: string;
  readonly value: string;
  /** The variable's name, `args`, or the file's name. */
  readonly source: string;
  readonly isVariable?: boolean;
  readonly origin?: Origin | undefined;
}

const MAX_FILE_LINES = 1_000;
/** Pages and what they load run in a browser, and the rest isn't configuration. */
const CONTENT_FILE = /\.(html?|css|md|sql|pem|crt|key)$/;

export const expand = (text: string, variables: ReadonlyMap<string, string>): string =>
  expandReferences(text, (name) => variables.get(name));

function argumentsOf({ command = [], args = [] }: Container, variables: ReadonlyMap<string, string>): Setting[] {
  const words = [...command, ...args].flatMap((one) => expand(one, variables).split(/\s+/));
  return words.map((word, index) => {
    const [, flag, value = word] = /^([\w.-]+)=(.*)/.exec(word) ?? [];
    return { key: flag ?? /^-[\w.-]+$/.exec(words[index - 1] ?? '')?.[0] ?? '', value, source: 'args' };
  });
}

/** Reads YAML, JSON, INI, properties and the like. A key includes those of the lines that it's indented under. */
function linesOf(source: string, text: string, origin: Origin): Setting[] {
  const parents: { readonly indent: number; readonly key: string }[] = [];
  return text.split('\n', MAX_FILE_LINES).flatMap((line) => {
    if (line.length > MAX_VALUE_LENGTH || /^\s*(#|\/\/|;|$)/.test(line)) return [];
    const section = /^\[([\w.-]+)\]/.exec(line)?.[1];
    const indent = section ? -1 : line.search(/[^\s-]/);
    const content = line.replace(/^[\s-]+|\s#.*/g, '');
    const [, key = section ?? '', value = content] = /^"?([\w.-]+)(?:":|\s*=|:(?=\s|$)|\s)\s*(.*)/.exec(content) ?? [];
    while (parents.length > 0 && parents.at(-1)!.indent >= indent) parents.pop();
    parents.push({ indent, key });
    return {
      key: parents.flatMap((one) => one.key || []).join('.'),
      value: value.replace(/^["']|["',;\s]+$/g, ''),
      source,
      origin,
    };
  });
}

function filesOf(objects: Objects, workload: PodSource, { volumeMounts = [] }: Container): Setting[] {
  return volumeMounts.flatMap(({ name, subPath }) => {
    const { configMap, secret, projected } = workload.spec.volumes?.find((one) => one.name === name) ?? {};
    const sources = projected?.sources ?? [{ configMap, secret: secret && { ...secret, name: secret.secretName } }];
    return sources.flatMap((one) => {
      const [source, kind] = [one.secret ?? one.configMap, one.secret ? 'Secret' : 'ConfigMap'];
      return [...dataOf(objects, workload, kind, source?.name)].flatMap(([key, text]) => {
        const path = source?.items ? source.items.find((item) => item.key === key)?.path : key;
        return path && (subPath || path) === path && !CONTENT_FILE.test(path)
          ? linesOf(path, text, { object: objects.get(kind, workload.object.metadata.namespace, source!.name!)!, key })
          : [];
      });
    });
  });
}

/** Everything that configures a container, variables first. */
export function settingsOf(objects: Objects, workload: PodSource, container: Container): Setting[] {
  const variables = variablesOf(objects, workload, container, expand);
  return [
    ...[...variables].map(([key, value]) => ({
      key,
      value: value.trim(),
      source: key,
      isVariable: true,
      origin: originOf(objects, workload, container, key),
    })),
    ...argumentsOf(container, variables).filter(({ value }) => value.length <= MAX_VALUE_LENGTH),
    ...filesOf(objects, workload, container),
  ];
}
