import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { applyJsonPatch } from '../../../../apimachinery/patch/json-patch.ts';
import { applyStrategicMergePatch } from '../../../../apimachinery/patch/strategic.ts';
import { compileGoRegExp } from '../../../../apimachinery/regexp/safe-regexp.ts';
import { isStatusFailure, type Status } from '../../../../apimachinery/status.ts';
import { fail } from '../../errors.ts';
import { readYaml } from '../../../../../yaml/index.ts';
import { documentsOf, readBelow } from './load.ts';
import type { Patch, Target, Transformer } from './plan.ts';
import { hasId, ID_FIELDS, idOf, idsOf, idText, matchesSelectors, type Resource } from './resource.ts';

/** Applies the kustomization's patches in order, each to all of its targets. */
export const patched: Transformer = (session, folder, plan, resources) => {
  const merges = (plan.patchesStrategicMerge ?? []).map((one): Patch =>
    one.includes('\n') ? { patch: one } : { path: one },
  );
  let list = resources;
  for (const one of [...merges, ...(plan.patches ?? []), ...(plan.patchesJson6902 ?? [])]) {
    const text =
      one.patch ??
      readBelow(session, folder, one.path ?? '') ??
      fail(`failed to get the patch file from path(${one.path}): evalsymlink failure on '${folder}/${one.path}'`);
    if (session.leniency?.skipsKustomizeFields)
      list = applyOne(list, text, one.target && { ...one.target, annotationSelector: '' });
    else if (!one.target && Array.isArray(readYaml(text)))
      fail(
        `must specify a target for JSON patch [${one.path ? `path: "${one.path}"` : `patch: ${JSON.stringify(text)}`}]`,
      );
    else list = applyOne(list, text, one.target);
  }
  return list;
};

function applyOne(resources: readonly Resource[], text: string, target: Target | undefined): readonly Resource[] {
  const source = readYaml(text);
  if (Array.isArray(source))
    return map(
      resources,
      (one) => matches(target ?? {}, one),
      (object) => applyJsonPatch(object, source),
    );
  const documents = documentsOf(text).flatMap((one) =>
    'value' in one && one.value !== null ? [one.value as KubeObject] : [],
  );
  return documents.reduce((list, patch) => merged(list, patch, target), resources);
}

function merged(resources: readonly Resource[], patch: KubeObject, target: Target | undefined): readonly Resource[] {
  const id = idOf(patch);
  const isMeant = (one: Resource): boolean =>
    target ? matches(target, one) : Boolean(id.kind && id.name) && hasId(one, { kind: id.kind, name: id.name });
  if (!target && !resources.some(isMeant)) {
    const text = idText(id);
    fail(
      `no resource matches strategic merge patch "${text}": no matches for Id ${text}; failed to find unique target for patch ${text}`,
    );
  }
  if ((patch as { $patch?: string }).$patch === 'delete') return resources.filter((one) => !isMeant(one));
  return map(resources, isMeant, (object) => {
    const { name, namespace } = object.metadata;
    const body = { ...patch, metadata: { ...patch.metadata, name, ...(namespace ? { namespace } : {}) } };
    return applyStrategicMergePatch(object, body, object.kind);
  });
}

function map(
  resources: readonly Resource[],
  isMeant: (resource: Resource) => boolean,
  change: (object: KubeObject) => KubeObject | Status,
): readonly Resource[] {
  return resources.map((one) => {
    if (!isMeant(one)) return one;
    const object = change(one.object);
    return isStatusFailure(object) ? fail(object.message ?? '') : { ...one, object: object as KubeObject };
  });
}

function matches(target: Target, resource: Resource): boolean {
  const is = (pattern: string | undefined, text: string | undefined): boolean => {
    if (!pattern) return true;
    const expression = compileGoRegExp(`^(?:${pattern})$`);
    return typeof expression === 'string' ? fail(expression) : expression.test(text ?? '');
  };
  return (
    idsOf(resource).some((id) => ID_FIELDS.every((field) => is(target[field], id[field]))) &&
    matchesSelectors(resource.object, target)
  );
}
