import { expandedSize } from '../../../../../yaml/expanded-size.ts';
import { toYaml } from '../../../../../yaml/index.ts';
import { limitMessage } from '../../../../apimachinery/limit-error.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { fail } from '../../errors.ts';
import { nameHash } from '../name-hash.ts';
import { withGenerated } from './generate.ts';
import { labelled } from './labels.ts';
import { absolute, loadKustomization, notFound, documentsOf, readBelow, refuseRemote } from './load.ts';
import { renamed } from './names.ts';
import { byKind } from './order.ts';
import { patched } from './patches.ts';
import type { Kustomization, Workspace, Transformer } from './plan.ts';
import { replaced } from './replacements.ts';
import { idOf, idsOf, idText, type Resource } from './resource.ts';
import { annotated, checkReplicas, withImages, withNamespace, withReplicas } from './transform.ts';

/** Limits a build whose overlays include a base many times. A step is an object, or 500 characters of one. */
const MAX_STEPS = 100_000;
type Build = Workspace & { steps: number };

/** Builds the manifest for a kustomization. Source: sigs.k8s.io/kustomize v5.5, for the fields of Kustomization. */
export function kustomize(session: Workspace, folder: string): string {
  refuseRemote(folder);
  const plan = loadKustomization(session, folder);
  // Unlike `kubectl create --append-hash`, Kustomize leaves the name and `immutable` out of the hash.
  const hashOf = (object: KubeObject): string =>
    nameHash(
      session.leniency?.skipsKustomizeFields ? object : { ...object, metadata: { name: '' }, immutable: undefined },
    );
  const objects = renamed(
    resourcesOf({ ...session, err: (line) => session.err(line), steps: 0 }, [folder], plan),
    ({ object, hashed }) => (hashed ? `${object.metadata.name}-${hashOf(object)}` : object.metadata.name!),
  ).map(({ object }) => object);
  return (plan.sortOptions?.order === 'fifo' ? objects : objects.sort(byKind)).map(toYaml).join('---\n');
}

/** A kustomization's folder, followed by those of the kustomizations that include it. */
type Folders = readonly string[];

/** A component gets the resources that its parent has collected so far as `inherited`, and changes them too. */
function resourcesOf(
  session: Build,
  folders: Folders,
  plan: Kustomization,
  inherited: readonly Resource[] = [],
): readonly Resource[] {
  const found = [...(plan.resources ?? []), ...(plan.bases ?? [])].reduce(
    (sofar, path) => added(session, sofar, resourcesAt(session, folders, path), path),
    inherited,
  );
  const all = (plan.components ?? []).reduce(
    (sofar, path) => included(session, folders, path, sofar),
    withGenerated(session, folders[0], plan, found),
  );
  const resources = transformed(session, folders[0], plan, all);
  session.steps += 10 + resources.length + expandedSize(resources.map(({ object }) => object)) / 500;
  if (session.steps > MAX_STEPS) fail(limitMessage('the kustomization is too large', `${MAX_STEPS} steps`));
  return resources;
}

const accumulationError = (problem: string): never => fail(`accumulating resources: accumulation err='${problem}'`);

function included(session: Build, folders: Folders, path: string, inherited?: readonly Resource[]) {
  refuseRemote(path);
  const folder = `${folders[0]}/${path}`;
  const whole = absolute(session, folder);
  if (folders.some((one) => absolute(session, one) === whole))
    fail(`accumulating resources: cycle detected: candidate root '${whole}' contains visited root '${whole}'`);
  if (session.context.listFiles && session.context.listFiles(folder) === undefined)
    accumulationError(`accumulating resources from '${path}': ${notFound(whole)}`);
  return resourcesOf(session, [folder, ...folders], loadKustomization(session, folder), inherited);
}

function resourcesAt(session: Build, folders: Folders, path: string): readonly Resource[] {
  const text = readBelow(session, folders[0], path);
  if (text === undefined) return included(session, folders, path);
  return documentsOf(text).flatMap((one) => {
    if ('error' in one) return accumulationError(`accumulating resources from '${path}': ${one.error}`);
    if (one.value === null) return [];
    const object = one.value as KubeObject;
    const missing = (['kind', 'apiVersion'] as const).find((field) => typeof object[field] !== 'string');
    if (missing) accumulationError(`accumulating resources from '${path}': missing ${missing} in object`);
    return [{ object, hashed: false }];
  });
}

function added(session: Workspace, known: readonly Resource[], more: readonly Resource[], path: string): Resource[] {
  const all = [...known, ...more];
  if (session.leniency?.skipsKustomizeFields) return all;
  const ids = new Set<string>();
  for (const id of all.map(({ object }) => idText(idOf(object)))) {
    if (ids.has(id))
      accumulationError(`merging resources from '${path}': may not add resource with an already registered id: ${id}`);
    ids.add(id);
  }
  return all;
}

const transformed: Transformer = (session, folder, plan, resources) => {
  const isLenient = session.leniency?.skipsKustomizeFields;
  const before = patched(session, folder, plan, resources);
  if (!isLenient) checkReplicas(plan, before);
  const changed = before.map((one) => {
    const scaled = withReplicas(isLenient ? { replicas: plan.replicas } : plan, one);
    const object = withImages(plan, annotated(plan, labelled(plan, withNamespace(plan, scaled))));
    return { ...one, object, earlierIds: isLenient ? [] : idsOf(one) };
  });
  const named = renamed(changed, ({ object }) =>
    nameless.includes(object.kind)
      ? object.metadata.name!
      : `${plan.namePrefix ?? ''}${object.metadata.name}${plan.nameSuffix ?? ''}`,
  );
  return replaced(session, folder, plan, named);
};

/** Kinds whose names are never given a prefix or suffix. */
const nameless = ['CustomResourceDefinition', 'APIService', 'Namespace'];
