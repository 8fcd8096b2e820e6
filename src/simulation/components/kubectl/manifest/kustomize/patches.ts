import { isSelectorError, parseSelector } from '../../../../apimachinery/labels.ts';
import { parseApiVersion } from '../../../../apimachinery/group.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { applyJsonPatch } from '../../../../apimachinery/patch/json-patch.ts';
import { applyStrategicMergePatch } from '../../../../apimachinery/patch/strategic.ts';
import { compileGoRegExp } from '../../../../apimachinery/regexp/safe-regexp.ts';
import { isStatusFailure, type Status } from '../../../../apimachinery/status.ts';
import { fail } from '../../errors.ts';
import { decodeManifest } from '../decode.ts';
import { readYaml } from '../../../../../yaml/index.ts';
import type { Resource } from './build.ts';
import type { Kustomization, Patch, Target, Workspace } from './plan.ts';

/** Applies the kustomization's patches in order, each to all of its targets. */
export function patched(
  session: Workspace,
  folder: string,
  plan: Kustomization,
  resources: readonly Resource[],
): readonly Resource[] {
  const merges = (plan.patchesStrategicMerge ?? []).map((one): Patch =>
    one.includes('\n') ? { patch: one } : { path: one },
  );
  let list = resources;
  for (const one of [...merges, ...(plan.patches ?? []), ...(plan.patchesJson6902 ?? [])]) {
    const text =
      one.patch ??
      session.context.readFile?.(`${folder}/${one.path}`) ??
      fail(`failed to get the patch file from path(${one.path}): evalsymlink failure on '${folder}/${one.path}'`);
    list = applyOne(list, text, one.target);
  }
  return list;
}

function applyOne(resources: readonly Resource[], text: string, target: Target | undefined): readonly Resource[] {
  const source = readYaml(text);
  if (Array.isArray(source))
    return map(
      resources,
      (object) => matches(target ?? {}, object),
      (object) => applyJsonPatch(object, source),
    );
  const documents = decodeManifest(text).flatMap((one) =>
    'value' in one && one.value !== null ? [one.value as KubeObject] : [],
  );
  return documents.reduce((list, patch) => merged(list, patch, target), resources);
}

function merged(resources: readonly Resource[], patch: KubeObject, target: Target | undefined): readonly Resource[] {
  const isMeant = (object: KubeObject): boolean =>
    target ? matches(target, object) : object.kind === patch.kind && object.metadata.name === patch.metadata?.name;
  if (!target && !resources.some(({ object }) => isMeant(object))) {
    fail(
      `no resource matches strategic merge patch "${patch.kind}.${parseApiVersion(patch.apiVersion).version}.${parseApiVersion(patch.apiVersion).group || '[noGrp]'}/${patch.metadata?.name}.${patch.metadata?.namespace ?? '[noNs]'}": no matches for Id ${patch.kind}.${parseApiVersion(patch.apiVersion).version}.${parseApiVersion(patch.apiVersion).group || '[noGrp]'}/${patch.metadata?.name}.${patch.metadata?.namespace ?? '[noNs]'}; failed to find unique target for patch ${patch.kind}.${parseApiVersion(patch.apiVersion).version}.${parseApiVersion(patch.apiVersion).group || '[noGrp]'}/${patch.metadata?.name}.${patch.metadata?.namespace ?? '[noNs]'}`,
    );
  }
  if ((patch as { $patch?: string }).$patch === 'delete') return resources.filter(({ object }) => !isMeant(object));
  return map(resources, isMeant, (object) => {
    const { name, namespace } = object.metadata;
    const body = { ...patch, metadata: { ...patch.metadata, name, ...(namespace ? { namespace } : {}) } };
    return applyStrategicMergePatch(object, body, object.kind);
  });
}

function map(
  resources: readonly Resource[],
  isMeant: (object: KubeObject) => boolean,
  change: (object: KubeObject) => KubeObject | Status,
): readonly Resource[] {
  return resources.map((one) => {
    if (!isMeant(one.object)) return one;
    const object = change(one.object);
    return isStatusFailure(object) ? fail(object.message ?? '') : { ...one, object: object as KubeObject };
  });
}

function matches(target: Target, { apiVersion, kind, metadata }: KubeObject): boolean {
  const { group, version } = parseApiVersion(apiVersion);
  const is = (pattern: string | undefined, text: string | undefined): boolean => {
    if (!pattern) return true;
    const expression = compileGoRegExp(`^(?:${pattern})$`);
    return typeof expression === 'string' ? fail(expression) : expression.test(text ?? '');
  };
  const labels = parseSelector(target.labelSelector ?? '');
  return (
    is(target.group, group) &&
    is(target.version, version) &&
    is(target.kind, kind) &&
    is(target.name, metadata.name) &&
    is(target.namespace, metadata.namespace) &&
    !isSelectorError(labels) &&
    labels.matches(metadata.labels ?? {})
  );
}
