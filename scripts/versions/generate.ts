// Writes what each Kubernetes version after v1.32 changes in the API's schemas:
//   node scripts/versions/generate.ts
// It downloads the packages below with npm. CONTRIBUTING.md explains how to add a version.
import { readFileSync, writeFileSync } from 'node:fs';
import { rootStructs, structures } from '../../src/simulation/kinds/schema/generated/structures.ts';
import { between } from './between.ts';
import { type Api, readPulumi } from './pulumi-types.ts';
import { laterEnumWords, retiredFields, scalarOf } from './scalars.ts';

const OUT = 'src/simulation/kinds/schema/generated';

const base = readPulumi('4.22.1');
const [v33, v35] = [readPulumi('4.23.0'), readPulumi('4.28.0')];
const versions: Readonly<Record<string, Api>> = {
  '1.33': v33,
  '1.34': between(v33, v35, '1.4.0'),
  '1.35': v35,
  '1.36': readPulumi('4.33.0'),
  '1.37': readPulumi('4.34.2'),
};

type Table<T> = Record<string, Record<string, T>>;
const put = <T>(table: Table<T>, key: string, name: string, value: T): void => void ((table[key] ??= {})[name] = value);

/** The state after the last version that was read: our struct names, and their fields. */
const names = new Map<string, string>();
const known: Table<{ type: string; required: boolean }> = {};
const texts = JSON.parse(readFileSync(`${OUT}/descriptions.json`, 'utf8')) as Table<string>;
for (const [struct, line] of Object.entries(structures)) {
  known[struct] = {};
  for (const [, name, mark, type] of line.matchAll(/([^,:!?]+)([!?]?):([^,]+)/g))
    put(known, struct, name, { type, required: mark === '!' });
}
/** The structs that only the newer kinds use. */
const ofNewKinds = new Set<string>();

function nameFor(full: string): string {
  const [group, , name] = full.split('.');
  return names.get(full) ?? (name in known ? `${group}.${name}` : name);
}

/** Collects one version's changes. */
class Changes {
  readonly fields: Table<string> = {};
  readonly descriptions: Table<string> = {};
  readonly required: Table<boolean> = {};
  private readonly seen = new Set<string>();
  private readonly api: Api;
  private readonly before: Api;

  constructor(api: Api, before: Api) {
    this.api = api;
    this.before = before;
  }

  visit(full: string, name: string, isOfNewKind: boolean): void {
    const struct = this.api.get(full);
    if (!struct || this.seen.has(full)) return;
    this.seen.add(full);
    names.set(full, name);
    if (!known[name] && isOfNewKind) ofNewKinds.add(name);
    if (!isOfNewKind) ofNewKinds.delete(name);
    const own = (known[name] ??= {});
    this.describe(name, '', struct.description);
    for (const [field, { type, required, description }] of struct.fields) {
      const [inner, old] = [type.split('@')[1] as string | undefined, this.before.get(full)?.fields.get(field)];
      if (!own[field] && ((old && name in structures) || retiredFields.has(`${name}.${field}`))) continue;
      const child = own[field] ? own[field].type.split('@')[1] : inner && nameFor(inner);
      if (!own[field]) {
        own[field] = { type: inner ? type.replace(inner, child!) : scalarOf(name, field, type), required };
        put(this.fields, name, field, `${field}${required ? '!' : ''}:${own[field].type}`);
      } else if (old && old.required !== required) put(this.required, name, field, required);
      this.describe(name, field, description);
      if (inner && child) this.visit(inner, child, isOfNewKind);
    }
    for (const field of this.before.get(full)?.fields.keys() ?? [])
      if (!struct.fields.has(field)) {
        delete own[field];
        retiredFields.add(`${name}.${field}`);
        put(this.fields, name, field, `${field}:-`);
      }
  }

  private describe(struct: string, field: string, description: string): void {
    const old = texts[struct]?.[field] ?? '';
    const values = laterEnumWords(/\n*Possible enum values:[\s\S]*$/.exec(old)?.[0] ?? '');
    // The source indents some lines that Kubernetes doesn't, so a change in whitespace alone is none.
    if (description === '' || (description + values).replaceAll(/\s+/g, ' ') === old.replaceAll(/\s+/g, ' ')) return;
    for (const table of [texts, this.descriptions]) put(table, struct, field, description + values);
  }
}

const kindsOf = (api: Api): [root: string, full: string][] =>
  [...api].flatMap(([full, { apiVersion, fields }]) =>
    apiVersion && /\.v\d+\./.test(full) && fields.has('metadata') && !/(List|Patch)$/.test(full)
      ? [[`${apiVersion}/${full.split('.')[2]}`, full]]
      : [],
  );

const oldKinds = new Set(kindsOf(base).map(([root]) => root));
const roots: Record<string, string> = {};
const all: Record<string, Changes> = {};
let before = base;
for (const [version, api] of Object.entries(versions)) {
  const changes = (all[version] = new Changes(api, before));
  for (const [root, full] of kindsOf(api)) if (rootStructs[root]) changes.visit(full, rootStructs[root], false);
  for (const [root, full] of kindsOf(api))
    if (!oldKinds.has(root)) changes.visit(full, (roots[root] = nameFor(full)), true);
  before = api;
}

const byVersion = <T>(pick: (changes: Changes) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(all).map(([version, changes]) => [version, pick(changes)]));
const lines = (isWanted: (struct: string) => boolean): string =>
  JSON.stringify(
    byVersion(({ fields }) =>
      Object.fromEntries(
        Object.entries(fields).flatMap(([name, own]) => (isWanted(name) ? [[name, Object.values(own).join()]] : [])),
      ),
    ),
    null,
    1,
  );

const header = `// Written by scripts/versions/generate.ts; do not edit.\nimport type { FieldChanges } from '../changes.ts';\n`;
writeFileSync(
  `${OUT}/later-fields.ts`,
  `${header}\nexport const laterFields: FieldChanges = ${lines((name) => !ofNewKinds.has(name))};\n`,
);
writeFileSync(
  `${OUT}/later-kinds.ts`,
  `${header}
/** 'group/version/Kind' → Go struct. */
export const roots: Readonly<Record<string, string>> = ${JSON.stringify(roots, null, 1)};

export const fields: FieldChanges = ${lines((name) => ofNewKinds.has(name))};
`,
);
writeFileSync(
  `${OUT}/later-descriptions.json`,
  `${JSON.stringify(byVersion(({ descriptions, required }) => ({ descriptions, required })))}\n`,
);
