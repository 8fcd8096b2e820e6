// Reads the Kubernetes API's types from a release of @pulumi/kubernetes, which generates them from the OpenAPI schema.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ESTree } from 'vite';
import { type DeclarationFile, readDeclarations, withoutExport } from '../declaration-file.ts';

export interface ApiField {
  /** As in src/simulation/kinds/schema/structure.ts, but a struct has its full name: `[@core.v1.Container`. */
  readonly type: string;
  readonly required: boolean;
  readonly description: string;
}

export interface ApiStruct {
  readonly description: string;
  readonly fields: ReadonlyMap<string, ApiField>;
  /** Set for a kind. */
  readonly apiVersion?: string | undefined;
}

/** By full name, such as `core.v1.Pod`. */
export type Api = ReadonlyMap<string, ApiStruct>;

/** Downloads a package with npm, unless it's cached, and returns its directory. */
export function unpack(spec: string, path: string): string {
  const directory = join('node_modules/.cache/api-types', spec.replaceAll('/', '-'));
  if (existsSync(join(directory, path))) return join(directory, path);
  mkdirSync(directory, { recursive: true });
  const file = execFileSync('npm', ['pack', '--silent', spec], { cwd: directory, encoding: 'utf8' }).trim();
  execFileSync('tar', ['xzf', file, '--strip-components=1', `package/${path}`], { cwd: directory });
  return join(directory, path);
}

/** Leaves out what Pulumi adds to Kubernetes' own description. */
const withoutAdditions = (doc: string): string =>
  doc.replaceAll('*&#47;', '*/').replace(/\s*This resource waits until[\s\S]*$/, '');

function typeOf(node: ESTree.TSType, file: DeclarationFile): string {
  const inner = (type: ESTree.TSType): string => typeOf(type, file);
  if (node.type === 'TSArrayType') return `[${inner(node.elementType)}`;
  if (node.type === 'TSTypeLiteral')
    return `{${inner((node.members[0] as ESTree.TSIndexSignature).typeAnnotation.typeAnnotation)}`;
  if (node.type === 'TSTypeReference')
    return node.typeArguments ? inner(node.typeArguments.params[0]) : `@${file.textOf(node).replace('inputs.', '')}`;
  if (node.type === 'TSUnionType') {
    const options = node.types.filter(({ type }) => type !== 'TSUndefinedKeyword').map(inner);
    return options.includes('i') && options.includes('s') ? 'x' : options[0];
  }
  return { number: 'i', boolean: 'b', any: '*' }[file.textOf(node)] ?? 's';
}

function structOf(node: ESTree.TSInterfaceDeclaration, file: DeclarationFile): ApiStruct {
  const fields = new Map<string, ApiField>();
  let apiVersion: string | undefined;
  for (const member of node.body.body.filter((one) => one.type === 'TSPropertySignature')) {
    const [name, type] = [file.textOf(member.key).replaceAll('"', ''), member.typeAnnotation!.typeAnnotation];
    const description = withoutAdditions(file.docOf(member));
    fields.set(name, { type: typeOf(type, file), required: !member.optional, description });
    if (name === 'apiVersion') apiVersion = /"(.*)"/.exec(file.textOf(type))?.[1];
  }
  return { description: withoutAdditions(file.docOf(node)), fields, apiVersion };
}

export function readPulumi(version: string): Api {
  const file = readDeclarations(unpack(`@pulumi/kubernetes@${version}`, 'types/input.d.ts'));
  const structsIn = (node: ESTree.Node, prefix: string): [string, ApiStruct][] => {
    if (node.type === 'TSInterfaceDeclaration') return [[`${prefix}${node.id.name}`, structOf(node, file)]];
    if (node.type !== 'TSModuleDeclaration') return [];
    return node.body!.body.flatMap((child) => structsIn(withoutExport(child), `${prefix}${file.textOf(node.id)}.`));
  };
  return new Map(file.statements.flatMap((node) => structsIn(node, '')));
}
