import { errorText } from '../../src/simulation/apimachinery/field.ts';
import { parseApiVersion } from '../../src/simulation/apimachinery/group.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import type { Kind } from '../../src/simulation/kinds/kind.ts';
import { kindByKind } from '../../src/simulation/kinds/registry.ts';
import { readYaml, toYaml } from '../../src/yaml/index.ts';

const context = { nowUs: 0, randomInt: () => 0 };

/** Parses a manifest without applying defaults. */
export function written(manifest: string): KubeObject {
  return readYaml(manifest) as KubeObject;
}

export function kindOf(object: { apiVersion: string; kind: string }): Kind {
  const kind = kindByKind(parseApiVersion(object.apiVersion).group, object.kind);
  if (kind === undefined) throw new Error(`there is no kind ${object.kind}`);
  return kind;
}

/** Returns a manifest's object with its defaults, as validation sees it. It's frozen, like every object from etcd. */
export function created(manifest: string): KubeObject {
  const object = written(manifest);
  const kind = kindOf(object);
  const metadata = { ...(kind.namespaced ? { namespace: 'page' } : {}), uid: 'u', ...object.metadata };
  return kind.strategy.prepareForCreate(kind.default({ ...object, metadata }), context);
}

/** Returns the validation errors for creating a manifest's object. */
export function errorsOf(manifest: string): string[] {
  const object = created(manifest);
  return kindOf(object).strategy.validate(object).map(errorText);
}

/** Creates a manifest's object and returns the validation errors for updating it with `change`. */
export function updateErrorsOf(manifest: string, change: (object: KubeObject) => KubeObject): string[] {
  const first = created(manifest);
  const old = { ...first, metadata: { ...first.metadata, resourceVersion: '1', uid: 'u' } };
  const kind = kindOf(old);
  const changed = kind.strategy.prepareForUpdate(kind.default(change(old)), old, context);
  return kind.strategy.validateUpdate(changed, old).map(errorText);
}

/** Merges `change` into `base`, both in YAML. Maps are merged, null removes a field, and other values are replaced. */
export function changed(base: string, change: string): string {
  return toYaml(merge(readYaml(base), readYaml(change)));
}

function merge(base: unknown, change: unknown): unknown {
  if (!isMap(base) || !isMap(change)) return change;
  const result: Record<string, unknown> = { ...base };
  for (const key of Object.keys(change)) {
    if (change[key] === null) delete result[key];
    else result[key] = merge(result[key], change[key]);
  }
  return result;
}

function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Creates a manifest's object and returns the validation errors for patching it. */
export function patchErrorsOf(manifest: string, patch: string): string[] {
  return updateErrorsOf(manifest, (object) => merge(object, readYaml(patch)) as KubeObject);
}

/** Returns the API server's warnings for creating a manifest's object. */
export function warningsOf(manifest: string): string[] {
  const object = created(manifest);
  return kindOf(object).strategy.warningsOnCreate?.(object) ?? [];
}

/** Column names and cells of an object, as `kubectl get -o wide` shows them. */
export function row(object: KubeObject, nowUs = 0): Record<string, string | number | boolean> {
  const { columns, row: cells } = kindOf(object).printer;
  const values = cells(object, nowUs);
  return Object.fromEntries(columns.map((column, i) => [column.name, values[i] ?? '']));
}
