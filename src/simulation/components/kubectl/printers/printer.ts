import { textOf } from '../../../apimachinery/go-template/format.ts';
import { fromObject } from '../../../apimachinery/go-template/values.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { fail } from '../errors.ts';
import { JsonPathError, printTemplate, valuesAt } from '../jsonpath/evaluate.ts';
import { parseTemplate, relaxed } from '../jsonpath/parse.ts';
import { alignTabs, tableTabs } from '../tabwriter.ts';
import { parseApiVersion } from '../../../apimachinery/group.ts';
import type { Flags } from '../arguments/parse.ts';
import { goJsonIndented } from './json.ts';
import { toYaml } from '../../../../yaml/index.ts';
import { refuses } from '../../../contracts/leniency.ts';
import { goTemplateOf } from './go-template.ts';
import type { Session } from '../session.ts';
import { toKyaml } from './kyaml.ts';

/** Formats an object or a list as text. */
export type Printer = (object: KubeObject | ObjectList) => string;

/** The List that kubectl builds on the client when it prints several objects. */
interface ObjectList {
  readonly apiVersion: 'v1';
  readonly kind: 'List';
  readonly metadata: { readonly resourceVersion: '' };
  readonly items: readonly KubeObject[];
}

export const listOf = (items: readonly KubeObject[]): ObjectList => ({
  apiVersion: 'v1',
  kind: 'List',
  metadata: { resourceVersion: '' },
  items,
});

const getFormats =
  'custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,wide,yaml';
const changeFormats =
  'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,yaml';

const itemsOf = (object: KubeObject | ObjectList): readonly KubeObject[] =>
  isList(object) ? (object.items as readonly KubeObject[]) : [object as KubeObject];
const isList = (object: KubeObject | ObjectList): boolean =>
  object.kind.endsWith('List') && Array.isArray(object.items);

/**
 * The printer of `-o FORMAT`, or undefined for kubectl's own table or message. `operation` such as 'created' completes `-o name` output of commands
 * that change something.
 */
export function printerFor(session: Session, flags: Flags, forGet = false): Printer | undefined {
  return (session.printer ??= { print: makePrinter(session, flags, forGet) }).print;
}

function makePrinter(session: Session, flags: Flags, forGet: boolean): Printer | undefined {
  const format = flags.text('output');
  const template = flags.text('template');
  const read = (path: string, what: string): string =>
    session.context.readFile?.(path) ?? fail(`error reading ${what} ${path}, open ${path}: no such file or directory`);
  if ((format === '' && template === '') || (forGet && format === 'wide')) return undefined;
  const goTemplate = (text: string): Printer =>
    goTemplateOf(text, flags.text('allow-missing-template-keys') !== 'false', !refuses(session.leniency, 6));
  const bare = managed(flags.bool('show-managed-fields'));
  if (format === '' && template !== '') return goTemplate(template);
  const [, name, argument] = /^([^=]*)=?([\s\S]*)$/.exec(format) ?? [];
  const hasKyaml = session.release.has('KYAML');
  if (name === 'kyaml' && hasKyaml) return (object) => toKyaml(bare(object));
  switch (name) {
    case 'yaml':
      return yamlStream((object) => toYaml(bare(object)));
    case 'json':
      return (object) => `${goJsonIndented(bare(object))}\n`;
    case 'name':
      return (object) =>
        itemsOf(object)
          .map((item) => `${nameOf(item)}\n`)
          .join('');
    case 'jsonpath':
      return jsonPath(needed(argument || template), flags);
    case 'jsonpath-file':
      return jsonPath(read(needed(argument || template), '--template'), flags);
    case 'jsonpath-as-json':
      return (object) => `${goJsonIndented(parseAndCollect(argument || template, object))}\n`;
    case 'go-template':
    case 'template':
      return goTemplate(needed(argument || template));
    case 'go-template-file':
    case 'templatefile':
      return goTemplate(read(needed(argument || template), '--template'));
    case 'custom-columns-file':
      if (forGet)
        return columnsOfFile(
          read(argument || fail('custom-columns format specified but no custom columns given'), 'template'),
          flags.bool('no-headers'),
        );
      break;
    case 'custom-columns':
      if (forGet) return customColumns(argument, flags.bool('no-headers'));
      break;
  }
  const allowed = (forGet ? getFormats : changeFormats).replace(',name,', hasKyaml ? ',kyaml,name,' : '$&');
  return fail(
    `unable to match a printer suitable for the output format "${name || format}", allowed formats are: ${allowed}`,
  );
}

function parseAndCollect(template: string, object: unknown): unknown[] {
  return valuesAt(template, object);
}

/** Prints a `---` separator before every document after the first. */
function yamlStream(print: Printer): Printer {
  let documents = 0;
  return (object) => `${documents++ === 0 ? '' : '---\n'}${print(object)}`;
}

const needed = (template: string): string => template || fail('template format specified but no template given');

function jsonPath(template: string, flags: Flags): Printer {
  const strict = !flags.bool('allow-missing-template-keys');
  const pieces = parseTemplate(template);
  return (object) => {
    try {
      return printTemplate(pieces, object, strict);
    } catch (error) {
      if (!(error instanceof JsonPathError)) throw error;
      return fail(
        `error executing jsonpath "${template.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}": Error executing template: ${error.message}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goMap(object)}\n\n\n`,
      );
    }
  };
}

/** Go's %#v of decoded JSON. */
function goMap(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(goMap).join(', ')}}`;
  if (value !== null && typeof value === 'object') {
    const entries = Object.entries(value)
      .filter(([, item]) => item !== undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1));
    return `map[string]interface {}{${entries.map(([key, item]) => `${JSON.stringify(key)}:${goMap(item)}`).join(', ')}}`;
  }
  return value === null ? 'interface {}(nil)' : typeof value === 'string' ? JSON.stringify(value) : String(value);
}

/** 'pod/web' or 'deployment.apps/web'. */
export function nameOf(object: KubeObject): string {
  const { group } = parseApiVersion(object.apiVersion);
  const kind = object.kind.toLowerCase();
  return `${group === '' ? kind : `${kind}.${group}`}/${object.metadata.name ?? ''}`;
}

/** Removes managedFields unless they're requested. */
function managed(shown: boolean): (object: KubeObject | ObjectList) => unknown {
  const strip = (object: KubeObject): KubeObject => {
    if (object.metadata?.managedFields === undefined) return object;
    const { managedFields, ...metadata } = object.metadata;
    void managedFields;
    return { ...object, metadata };
  };
  if (shown) return (object) => object;
  return (object) => (isList(object) ? { ...object, items: itemsOf(object).map(strip) } : strip(object as KubeObject));
}

/** `NAME:.metadata.name,…`. Source: kubectl cmd/get/customcolumn.go. */
function customColumns(spec: string, noHeaders: boolean): Printer {
  if (spec === '') fail('custom-columns format specified but no custom columns given');
  const columns = spec.split(',').map((part) => {
    const colon = part.indexOf(':');
    if (colon < 0) fail(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return { header: part.slice(0, colon), path: relaxed(part.slice(colon + 1)) };
  });
  return columnPrinter(columns, noHeaders);
}

/** The first line names the columns, the second their paths. */
function columnsOfFile(text: string, noHeaders: boolean): Printer {
  const [headers = '', paths = ''] = text.split('\n');
  const [names, specs] = [headers.trim().split(/\s+/), paths.trim().split(/\s+/)];
  if (names.length !== specs.length)
    fail(`number of headers (${names.length}) and field specifications (${specs.length}) don't match`);
  return columnPrinter(
    names.map((header, i) => ({ header, path: relaxed(specs[i]) })),
    noHeaders,
  );
}

function columnPrinter(
  columns: readonly { readonly header: string; readonly path: string }[],
  noHeaders: boolean,
): Printer {
  return (object) => {
    const rows = itemsOf(object).map((item) => columns.map(({ path }) => customCell(path, item)).join('\t'));
    const lines = noHeaders ? rows : [columns.map((column) => column.header).join('\t'), ...rows];
    return lines.length === 0 ? '' : `${alignTabs(lines.join('\n'), tableTabs)}\n`;
  };
}

function customCell(path: string, item: KubeObject): string {
  const values = valuesAt(path, item);
  return values.length === 0 ? '<none>' : values.map((value) => goPlain(value)).join(',');
}

/** Go's %v of decoded JSON: `map[a:b]`, `[x y]`. */
const goPlain = (value: unknown): string => textOf(fromObject(value));
