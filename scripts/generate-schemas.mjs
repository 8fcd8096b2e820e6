// Writes src/simulation/kinds/schema/generated/ from the types of the package kubernetes-types (v1.30) and from
// scripts/schema-additions.mjs (what v1.31 and v1.32 added, and what TypeScript's types cannot say). The values of enums, and what
// the documentation says of each, come from the package kubernetes-models, whose types are made from OpenAPI with its enums. Which
// zeros say nothing comes from the Go structures that a kubectl binary carries.
// Run it by hand after changing one of them: node scripts/generate-schemas.mjs PATH-OF-KUBECTL
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readDeclarations } from './declaration-file.ts';
import { goStructsOf } from './go-structs.mjs';
import { additions, earlierEnumWords, kinds, laterEnumValues, scalars } from './schema-additions.mjs';

const home = dirname(dirname(fileURLToPath(import.meta.url)));
const types = dirname(createRequire(import.meta.url).resolve('kubernetes-types/package.json'));
const models = dirname(createRequire(import.meta.url).resolve('kubernetes-models/package.json'));
const out = join(home, 'src/simulation/kinds/schema/generated');

const goStructs = goStructsOf(process.argv[2]);

/** Go types that are not structs, and how the schema writes them. */
const special = {
  Time: 't',
  MicroTime: 'u',
  Quantity: 'q',
  RawExtension: '*',
  FieldsV1: '*',
  JSON: '*',
  JSONSchemaPropsOrArray: '*',
  JSONSchemaPropsOrBool: '*',
  JSONSchemaPropsOrStringArray: '*',
};

const files = new Map();
function fileOf(path) {
  if (!files.has(path)) files.set(path, readTypes(path));
  return files.get(path);
}

function readTypes(path) {
  const { statements, textOf, docOf } = readDeclarations(join(types, `${path}.d.ts`));
  const declarations = new Map();
  const imports = new Map();
  for (const statement of statements) {
    if (statement.type === 'TSInterfaceDeclaration') declarations.set(statement.id.name, statement);
    if (statement.type !== 'ImportDeclaration') continue;
    const from = join(dirname(path), statement.source.value);
    for (const { local } of statement.specifiers) imports.set(local.name, from);
  }
  return { declarations, imports, textOf, docOf };
}

const structures = new Map();
const owners = new Map();

/** Names are Go's; where two groups have a struct of one name, the later one gets its group before it. */
function nameOf(path, name) {
  const owner = owners.get(name);
  if (owner === undefined || owner === path) {
    owners.set(name, path);
    return name;
  }
  const full = `${path.split('/')[0]}.${name}`;
  if ((owners.get(full) ?? path) !== path) throw new Error(`three structs are named ${name}`);
  owners.set(full, path);
  return full;
}

function visit(path, name) {
  const { declarations, imports, docOf } = fileOf(path);
  if (imports.has(name)) return visit(imports.get(name), name);
  const full = nameOf(path, name);
  if (structures.has(full)) return full;
  const fields = new Map();
  const structure = { description: docOf(declarations.get(name)), fields, enums: enumsOf(path, name) };
  structures.set(full, structure);
  for (const member of declarations.get(name).body.body) {
    const field = member.key.name ?? member.key.value;
    fields.set(field, {
      type: typeOf(path, full, field, member.typeAnnotation.typeAnnotation),
      required: !member.optional,
      description: docOf(member),
    });
  }
  for (const [field, added] of Object.entries(additions[full] ?? {})) addField(fields, field, added);
  return full;
}

const groups = {
  core: '',
  networking: 'networking.k8s.io',
  discovery: 'discovery.k8s.io',
  storage: 'storage.k8s.io',
  scheduling: 'scheduling.k8s.io',
  node: 'node.k8s.io',
  coordination: 'coordination.k8s.io',
  rbac: 'rbac.authorization.k8s.io',
  apiextensions: 'apiextensions.k8s.io',
  events: 'events.k8s.io',
  authentication: 'authentication.k8s.io',
  authorization: 'authorization.k8s.io',
  admissionregistration: 'admissionregistration.k8s.io',
};

/** Field → { values, words }, of the fields whose values kubernetes-models enumerates. */
function enumsOf(path, name) {
  const [group, version] = path.split('/');
  const file = join(models, groups[group] ?? group, version, `${name}.d.ts`);
  const enums = new Map();
  if (!existsSync(file)) return enums;
  const { statements, docOf } = readDeclarations(file);
  const declaration = statements.find(({ type, id }) => type === 'TSInterfaceDeclaration' && id.name === `I${name}`);
  for (const member of declaration?.body.body ?? []) {
    const [field, node] = [member.key.name ?? member.key.value, member.typeAnnotation.typeAnnotation];
    if (field === 'apiVersion' || field === 'kind') continue;
    const item = node.type === 'TSTypeReference' ? node.typeArguments?.params[0] : node;
    const options = item === undefined ? [] : item.type === 'TSUnionType' ? item.types : [item];
    if (options.length === 0 || !options.every(({ literal }) => typeof literal?.value === 'string')) continue;
    const values = [...new Set(options.map(({ literal }) => literal.value))]
      .filter((value) => !laterEnumValues.includes(value))
      .sort();
    enums.set(field, { values, words: wordsOf(docOf(member)) });
  }
  return enums;
}

/** The paragraph about the values, without those of later versions. */
function wordsOf(doc) {
  const [, words] = /\n\n(Possible enum values:\n[\s\S]*)$/.exec(doc) ?? [];
  const known = words
    ?.split('\n')
    .filter((line) => !laterEnumValues.some((value) => line.includes(`"${value}"`)))
    .join('\n');
  return known && Object.entries(earlierEnumWords).reduce((text, [now, then]) => text.replace(now, then), known);
}

function addField(fields, field, added) {
  if (added === null) return fields.delete(field);
  const type = added.type.replace(/@([\w.]+)/, (_, name) => `@${visitAdded(name)}`);
  fields.set(field, {
    type,
    required: added.required === true,
    description: added.description ?? fields.get(field)?.description ?? '',
  });
}

/** A struct that an addition names: one of the additions, or one of core/v1 or meta/v1. */
function visitAdded(name) {
  if (structures.has(name)) return name;
  for (const path of ['core/v1', 'meta/v1']) if (fileOf(path).declarations.has(name)) return visit(path, name);
  const fields = new Map();
  structures.set(name, { description: '', fields, enums: new Map([...enumsOf('core/v1', name)]) });
  if (additions[name] === undefined) throw new Error(`nobody knows ${name}`);
  for (const [field, added] of Object.entries(additions[name])) addField(fields, field, added);
  return name;
}

function typeOf(path, struct, field, node) {
  const named = scalars[`${struct}.${field}`];
  if (named !== undefined) return named;
  const { textOf } = fileOf(path);
  if (node.type === 'TSTypeReference') {
    const name = textOf(node.typeName);
    if (name === 'Array') return `[${typeOf(path, struct, field, node.typeArguments.params[0])}`;
    return special[name] ?? `@${visit(path, name)}`;
  }
  if (node.type === 'TSTypeLiteral')
    return `{${typeOf(path, struct, field, node.members[0].typeAnnotation.typeAnnotation)}`;
  if (node.type === 'TSArrayType') return `[${typeOf(path, struct, field, node.elementType)}`;
  if (node.type === 'TSUnionType') return 'x';
  if (node.type === 'TSNumberKeyword') return scalars[field] ?? 'i';
  if (node.type === 'TSBooleanKeyword') return 'b';
  if (node.type === 'TSStringKeyword' || node.type === 'TSLiteralType') return 's';
  throw new Error(`${struct}.${field}: ${textOf(node)}`);
}

/** The names of a struct's fields whose zero JSON leaves out, with those of what Go embeds. */
function silentIn(full) {
  return new Set(
    (goStructs.get(full) ?? []).flatMap(({ name, goName, silent }) =>
      name === '' ? [...silentIn(`${full.slice(0, full.lastIndexOf('.'))}.${goName}`)] : silent ? [name] : [],
    ),
  );
}

/** `group/version`, and Go's name: one of the packages that both sides know. */
const goNameOf = (path, name) =>
  path === 'meta/v1' ? `k8s.io/apimachinery/pkg/apis/meta/v1.${name}` : `k8s.io/api/${path}.${name}`;

const byName = ([a], [b]) => (a < b ? -1 : a > b ? 1 : 0);
const roots = kinds.map(([apiVersion, path, kind]) => [
  `${apiVersion}/${kind}`,
  path === '' ? visitAdded(kind) : visit(path, kind),
]);

/** 'paused?:b,replicas:i,selector!:@LabelSelector' */
function line(struct, { fields }) {
  const name = struct.slice(struct.indexOf('.') + 1);
  const silent = silentIn(goNameOf(owners.get(struct) ?? 'core/v1', name));
  return [...fields]
    .sort(byName)
    .map(([field, { type, required }]) => `${field}${required ? '!' : silent.has(field) ? '?' : ''}:${type}`)
    .join(',');
}

const header = '// Written by scripts/generate-schemas.mjs; do not edit.\n';
const sorted = [...structures].sort(byName);
mkdirSync(out, { recursive: true });
writeFileSync(
  join(out, 'structures.ts'),
  `${header}
/** 'group/version/Kind' → Go struct. */
export const rootStructs: Readonly<Record<string, string>> = ${JSON.stringify(Object.fromEntries(roots.sort(byName)), null, 1)}

/** Go struct → its fields: 'name:type', '!' after a required one's name, '?' after that of one whose zero says nothing. See ../structure.ts for the types. */
export const structures: Readonly<Record<string, string>> = {
${sorted.map(([name, structure]) => `${JSON.stringify(name)}:${JSON.stringify(line(name, structure))},`).join('\n')}
}
`,
);

const enumLine = ({ fields, enums }) =>
  [...enums]
    .filter(([field]) => fields.has(field))
    .sort(byName)
    .map(([field, { values }]) => `${field}:${values.join('|')}`)
    .join(';');
const enumerated = sorted.map(([name, structure]) => [name, enumLine(structure)]).filter(([, text]) => text !== '');
writeFileSync(
  join(out, 'enums.ts'),
  `${header}
/** Go struct → its fields with a fixed set of values: 'field:value|value;field:…'. */
export const enums: Readonly<Record<string, string>> = {
${enumerated.map(([name, text]) => `${JSON.stringify(name)}:${JSON.stringify(text)},`).join('\n')}
}
`,
);

function described({ fields, enums }, [field, { description }]) {
  const words = fields.has(field) && enums.get(field)?.words;
  return [field, words ? `${description}${description === '' ? '' : '\n\n'}${words}` : description];
}

const descriptions = Object.fromEntries(
  sorted.map(([name, structure]) => [
    name,
    {
      '': structure.description,
      ...Object.fromEntries(
        [...structure.fields]
          .sort(byName)
          .map((entry) => described(structure, entry))
          .filter(([, text]) => text !== ''),
      ),
    },
  ]),
);
writeFileSync(join(out, 'descriptions.json'), `${JSON.stringify(descriptions, null, 0)}\n`);
console.log(`${structures.size} structs`);
