import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ESTree } from 'vite';
import { readDeclarations } from '../declaration-file.ts';
import { type Api, type ApiField, type ApiStruct, unpack } from './pulumi-types.ts';

const words = (text: string): string => text.replace(/[^a-z0-9]/gi, '');

/** The official client's descriptions have no line breaks, so a neighbor's text is better if it has the same words. */
const best = (text: string, ...neighbors: readonly (string | undefined)[]): string =>
  neighbors.find((other) => other !== undefined && words(other) === words(text)) ?? text.replace(/\\(["'])/g, '$1');

/**
 * Returns the API of a version that @pulumi/kubernetes skipped. The types come from its neighbors, and a release of
 * the official client says which fields it has and how they're described.
 */
export function between(older: Api, newer: Api, client: string): Api {
  const models = unpack(`@kubernetes/client-node@${client}`, 'dist/gen/models');
  const api = new Map<string, ApiStruct>();
  for (const [full, struct] of newer) {
    const [group, version, name] = full.split('.');
    const capital = (word = ''): string => word.charAt(0).toUpperCase() + word.slice(1);
    const file = [`${capital(group)}${capital(version)}${name}`, `${capital(version)}${name}`]
      .map((model) => join(models, `${model}.d.ts`))
      .find((path) => existsSync(path));
    if (file === undefined) continue;
    const { statements, textOf, docOf } = readDeclarations(file);
    const model = statements.find((node): node is ESTree.Class => node.type === 'ClassDeclaration');
    if (!model) continue;
    const members = new Map(
      model.body.body.map((member) => ['key' in member ? words(textOf(member.key)) : '', member]),
    );
    const fields = [...struct.fields].flatMap(([field, known]): [string, ApiField][] => {
      const [member, before] = [members.get(words(field)), older.get(full)?.fields.get(field)];
      if (!member) return before ? [[field, before]] : [];
      const description = best(docOf(member), before?.description, known.description) || known.description;
      return [[field, { ...(before ?? known), description }]];
    });
    const description = best(docOf(model), older.get(full)?.description, struct.description);
    api.set(full, { ...struct, description, fields: new Map(fields) });
  }
  return api;
}
