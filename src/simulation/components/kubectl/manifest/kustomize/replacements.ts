import { tryYaml } from '../../../../../yaml/index.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { fail } from '../../errors.ts';
import { changeAt, isScalar, splitFieldPath, valueAt } from './field-path.ts';
import { absolute, decodeStrictly, notFound, readBelow } from './load.ts';
import type { FieldOptions, Replacement, ReplacementTarget, Target, Workspace, Transformer } from './plan.ts';
import { hasId, ID_FIELDS, idText, matchesSelectors, type Resource } from './resource.ts';

const DEFAULT_PATH = 'metadata.name';

/** Copies fields between objects, in order. Source: kustomize api/filters/replacement. */
export const replaced: Transformer = (session, folder, plan, resources) => {
  return (plan.replacements ?? [])
    .flatMap((one) => (one.path ? loadReplacements(session, folder, one) : [one]))
    .reduce((list, { source, targets }) => {
      if (!source || !targets) fail('replacements must specify a source and at least one target');
      const value = sourceValue(list, source);
      return targets.reduce((sofar, target) => copyTo(sofar, target, value), list);
    }, resources);
};

/** A file has one replacement or a list of them. */
function loadReplacements(session: Workspace, folder: string, { path, source, targets }: Replacement): Replacement[] {
  const prefix = 'trouble configuring builtin ReplacementTransformer: ';
  if (source ?? targets) fail(`${prefix}cannot specify both path and inline replacement`);
  const text =
    readBelow(session, folder, path!) ?? fail(`${prefix}${notFound(absolute(session, `${folder}/${path}`))}`);
  return [decodeStrictly('ReplacementField', text, prefix).value as Replacement | Replacement[]].flat();
}

function sourceValue(resources: readonly Resource[], source: NonNullable<Replacement['source']>): unknown {
  const found = resources.filter((one) => hasId(one, source));
  if (found.length === 0) fail(`nothing selected by ${idText(source)}`);
  if (found.length > 1) fail(`multiple matches for selector ${idText(source)}`);
  const path = source.fieldPath || DEFAULT_PATH;
  const value = valueAt(found[0].object, splitFieldPath(path));
  if (!isScalar(value) && Object.keys(value ?? {}).length === 0)
    fail(`fieldPath \`${path}\` is missing for replacement source ${idText(source)}`);
  const { delimiter, index = 0 } = source.options ?? {};
  if (!delimiter) return value;
  const text = scalarText(value);
  return text.split(delimiter)[index] ?? fail(`options.index ${index} is out of bounds for value ${text}`);
}

const scalarText = (value: unknown): string =>
  isScalar(value) ? String(value) : fail('delimiter option can only be used with scalar nodes');

function copyTo(resources: readonly Resource[], target: ReplacementTarget, value: unknown): readonly Resource[] {
  const { select, reject = [], fieldPaths = [], options = {} } = target;
  if (!select) fail('target must specify resources to select');
  const paths = fieldPaths.length > 0 ? fieldPaths : [DEFAULT_PATH];
  return resources.map((one) =>
    hasId(one, select) && matchesSelectors(one.object, select) && !reject.some((rule) => isRejected(one, rule))
      ? { ...one, object: paths.reduce((object, path) => withValue(object, path, value, options), one.object) }
      : one,
  );
}

const isRejected = (resource: Resource, rule: Target): boolean =>
  (ID_FIELDS.some((field) => rule[field]) && hasId(resource, rule)) ||
  (Boolean(rule.labelSelector || rule.annotationSelector) && matchesSelectors(resource.object, rule));

function withValue(object: KubeObject, path: string, value: unknown, options: FieldOptions): KubeObject {
  const missing = `unable to find ${options.create ? 'or create ' : ''}field "${path}" in replacement target`;
  let count = 0;
  const changed = changeAt(object, splitFieldPath(path), {
    creates: options.create === true,
    onBadIndex: (problem) => fail(`${missing}: ${problem}`),
    change(old) {
      count++;
      const isAnnotation = old === undefined && path.startsWith('metadata.annotations.');
      return typedLike(isAnnotation ? '' : old, options.delimiter ? spliced(old ?? '', value, options) : value);
    },
  });
  return count > 0 ? (changed as KubeObject) : fail(missing);
}

/** An index before the first part adds a prefix, and one after the last part adds a suffix. */
function spliced(old: unknown, value: unknown, { delimiter = '', index = 0 }: FieldOptions): string {
  const parts = scalarText(old).split(delimiter);
  if (index < 0) parts.unshift(scalarText(value));
  else parts.splice(index, 1, scalarText(value));
  return parts.join(delimiter);
}

/** A scalar field keeps its type. A new one gets the type that YAML gives the text without quotes. */
function typedLike(old: unknown, value: unknown): unknown {
  if (!isScalar(value)) return isScalar(old) ? '' : value;
  const text = String(value);
  if (typeof old === 'string') return text;
  if (old !== undefined && !isScalar(old)) return value;
  const read = tryYaml(text);
  const plain = 'value' in read && isScalar(read.value) && typeof read.value !== 'string' ? read.value : text;
  if (old === undefined || typeof plain === typeof old) return plain;
  return fail(`yaml: cannot decode !!str \`${text}\` as a !!${typeof old === 'number' ? 'int' : 'bool'}`);
}
