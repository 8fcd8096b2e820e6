import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { fail } from '../../errors.ts';
import { readYaml, toYaml } from '../../../../../yaml/index.ts';
import { decodeManifest } from '../decode.ts';
import { nameHash } from '../name-hash.ts';
import { generate } from './generate.ts';
import { labelled } from './labels.ts';
import { byKind } from './order.ts';
import { patched } from './patches.ts';
import { deprecated, type Kustomization, type Workspace } from './plan.ts';
import { renamed } from './names.ts';
import { annotated, withImages, withNamespace, withReplicas } from './transform.ts';

/** An object being built. If `hashed`, a content hash is appended to its name at the end. */
export interface Resource {
  readonly object: KubeObject;
  readonly hashed: boolean;
}

export const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** Builds the manifest for a kustomization. Source: sigs.k8s.io/kustomize v5.5, for the fields of Kustomization. */
export function kustomize(session: Workspace, folder: string): string {
  const built = resourcesIn(session, folder);
  const named = renamed(built, ({ object, hashed }) =>
    hashed ? `${object.metadata.name}-${nameHash(object)}` : object.metadata.name!,
  );
  return named
    .map(({ object }) => object)
    .sort(byKind)
    .map(toYaml)
    .join('---\n');
}

/** A component gets the resources that its parent has collected so far as `inherited`, and changes them too. */
function resourcesIn(session: Workspace, folder: string, inherited: readonly Resource[] = []): readonly Resource[] {
  const { context } = session;
  const whole = context.absolutePath?.(folder) ?? folder;
  if (context.listFiles && context.listFiles(folder) === undefined)
    fail(
      `must build at directory: not a valid directory: evalsymlink failure on '${folder}' : lstat ${whole}: no such file or directory`,
    );
  const text = kustomizationNames
    .map((name) => context.readFile?.(`${folder}/${name}`))
    .find((one) => one !== undefined);
  if (text === undefined)
    fail(`unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${whole}'`);
  const plan = (readYaml(text) ?? {}) as Kustomization;
  for (const [old, now] of deprecated) {
    if (plan[old] !== undefined)
      session.err(
        `# Warning: '${old}' is deprecated. Please use '${now}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
      );
  }
  const found = [...(plan.resources ?? []), ...(plan.bases ?? [])].flatMap((path) => resource(session, folder, path));
  const own = [...inherited, ...found, ...generated(session, folder, plan)];
  const all = (plan.components ?? []).reduce<readonly Resource[]>(
    (sofar, path) => resourcesIn(session, `${folder}/${path}`, sofar),
    own,
  );
  return transformed(session, folder, plan, all);
}

function resource(session: Workspace, folder: string, path: string): readonly Resource[] {
  const text = session.context.readFile?.(`${folder}/${path}`);
  if (text === undefined) return resourcesIn(session, `${folder}/${path}`);
  return decodeManifest(text).flatMap((one) =>
    'error' in one
      ? fail(`accumulating resources: accumulation err='accumulating resources from '${path}': ${one.error}'`)
      : one.value === null
        ? []
        : [{ object: one.value as KubeObject, hashed: false }],
  );
}

function generated(session: Workspace, folder: string, plan: Kustomization): Resource[] {
  const maps = (plan.configMapGenerator ?? []).map((one) => generate(session, folder, plan, one, 'ConfigMap'));
  return [...maps, ...(plan.secretGenerator ?? []).map((one) => generate(session, folder, plan, one, 'Secret'))];
}

function transformed(
  session: Workspace,
  folder: string,
  plan: Kustomization,
  resources: readonly Resource[],
): readonly Resource[] {
  const changed = patched(session, folder, plan, resources).map((one) => {
    const object = withReplicas(
      plan,
      withImages(plan, annotated(plan, labelled(plan, withNamespace(plan, one.object)))),
    );
    return { ...one, object };
  });
  return renamed(changed, ({ object }) =>
    nameless.includes(object.kind)
      ? object.metadata.name!
      : `${plan.namePrefix ?? ''}${object.metadata.name}${plan.nameSuffix ?? ''}`,
  );
}

/** Kinds whose names are never given a prefix or suffix. */
const nameless = ['CustomResourceDefinition', 'APIService', 'Namespace'];
