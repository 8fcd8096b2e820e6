import { Cluster } from '../../../../diagnosis/cluster.ts';
import type { Mistake } from '../../../../diagnosis/model.ts';
import { isMisspelling, isSimilar } from '../../../../diagnosis/names.ts';
import { misnamedObjects } from '../../../../diagnosis/rules/references.ts';
import { change, inPod } from '../../../../diagnosis/sides.ts';
import { MAX_COMMAND_LENGTH } from '../../../../protocol/sessions/excess.ts';
import { compareStrings } from '../../../../simulation/apimachinery/equality.ts';
import { controllerOf, type KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { builtInKind, isKind, keyOf, nameOf } from '../../../../simulation/cluster/commands/import-objects.ts';
import {
  LAST_APPLIED,
  lastAppliedText,
  withLastApplied,
} from '../../../../simulation/components/kubectl/last-applied.ts';
import { kinds } from '../../../../simulation/kinds/registry.ts';
import { base64Error } from '../../../../simulation/kinds/schema/scalar.ts';
import { gatewayDefinitions } from '../../../../simulation/userland/nginx-gateway/definitions/index.ts';
import type { Release } from '../../../../simulation/versions/index.ts';
import { setScope } from '../admit.ts';
import { gatewayObjects } from '../app/controllers.ts';
import { standInReason } from '../app/images.ts';
import { idOf } from '../app/workloads.ts';
import { type Inventory, podSpecOf, selectsManifest } from '../objects.ts';
import { decodeAll, type Found, readObjects } from '../read.ts';
import { placedContainers } from '../../../../diagnosis/spec/references.ts';
import { isNote } from '../check/file-mistakes.ts';
import { CLUSTER_TYPES } from '../secrets.ts';
import { lacksSharedClass, SHARED_CLASS } from '../storage.ts';
import type { ImportFile, ObjectName, Rejection, UserFilesSummary } from '../types.ts';
import { secretHiderFor } from './hide-secrets.ts';
import { invalidImage, isValidImage } from './invalid-images.ts';
import { imageMeantBy, isLocalImage } from './misspelled-images.ts';
import { findEntry, outlineOf } from './outline.ts';
import { withCorrections } from './rejection-fixes.ts';
import { rejectionsOf } from './rejections.ts';
import { mistakeIn } from './secret-values.ts';
import { quotedSides, quotesMistakes, withQuotesNamed } from './typographic-quotes.ts';
import { copyOf, stringsUnder } from './walk.ts';

/** An object's annotations may total 256 KiB. In characters, which take up to three bytes. */
const MAX_LAST_APPLIED = 80_000;

/** The name that an object would have in the cluster, even if its `apiVersion` or its kind's case is wrong. */
function intendedName({ kind, name, namespace = 'default' }: ObjectName): ObjectName {
  const meant = kinds.find((one) => one.kind.toLowerCase() === kind.toLowerCase());
  return { kind: meant?.kind ?? kind, name, ...(meant?.namespaced !== false && { namespace }) };
}

const isInOtherFolder = (a: Found, b: Found): boolean =>
  keyOf(nameOf(a.object)) === keyOf(nameOf(b.object)) &&
  a.path.replace(/[^/\\]*$/, '') !== b.path.replace(/[^/\\]*$/, '');

/** What each document is called, even if it can't be parsed or lacks its `apiVersion`. */
const namesIn = ({ text }: ImportFile): ObjectName[] =>
  decodeAll(text).flatMap(({ document }) => {
    const [kind, name, namespace] = ['kind', 'name', 'namespace'].map(
      (field) => new RegExp(`\\b${field}"?:\\s*["']?([\\w.-]+)`).exec(document.text)?.[1],
    );
    return kind && name ? intendedName({ kind, name, namespace }) : [];
  });

/** The fields of a decoded object that the import leaves out without reporting a limitation. */
function ignoredFields(object: KubeObject): string[] {
  const spec = (isKind(object, 'Service', 'PersistentVolumeClaim', 'PersistentVolume') && object.spec) || {};
  const hasType = [spec, ...(podSpecOf(object)?.volumes ?? [])].some(({ hostPath }) =>
    /^(?!.*OrCreate)./.test(hostPath?.type ?? ''),
  );
  return [
    ...['clusterIP', 'ipFamilies', 'dataSource', 'dataSourceRef'].filter(
      (field) => spec[field] && spec[field] !== 'None',
    ),
    ...(isKind(object, 'Pod') && object.spec?.nodeName ? ['nodeName'] : []),
    ...(hasType ? ['hostPath.type'] : []),
  ];
}

/** Keeps an import from repairing mistakes. It rejects what a cluster would, and withholds what would hide a failure. */
export class UserFiles {
  /** The objects that pass validation, without their Secret values and with them. */
  readonly accepted: Found[] = [];
  readonly withValues: Found[] = [];
  /** The images that get no stand-in. */
  readonly unpullable: string[] = [];
  private readonly rejected: KubeObject[] = [];
  private readonly mistakes: Mistake[] = [];
  /** The objects as they were written, by `keyOf`. */
  private readonly applied = new Map<string, KubeObject>();
  /** The objects that the files were meant to create, by `keyOf`. */
  private readonly intended: Map<string, ObjectName>;
  private readonly inventory: Inventory;
  private readonly without: ReadonlySet<string>;

  /** Replaces the Secret values of `found` in place, and adds the rejections to the inventory's problems. */
  constructor(
    found: readonly Found[],
    files: readonly ImportFile[],
    inventory: Inventory,
    { release, without }: { readonly release: Release; readonly without: readonly ObjectName[] },
  ) {
    this.inventory = inventory;
    this.without = new Set(without.map(keyOf));
    this.intended = new Map(
      files
        .filter(({ path }) => inventory.problems.some((one) => one.path === path && !one.hint && !isNote(one)))
        .flatMap(namesIn)
        .map((name) => [keyOf(name), name]),
    );
    const [originals, objects] = [copyOf(found), found.map(({ object }) => object)];
    objects.forEach(secretHiderFor(files));
    const definitions = definitionsAmong(objects, release);
    const texts = new Map(files.map(({ path, text }) => [path, text]));
    const rejections = found.flatMap((one, index) => {
      const own = this.check(one, originals[index], definitions, release);
      const quoted = quotedSides(originals[index].object, one.object, texts.get(one.path)!);
      if (own.length === 0) this.mistakes.push(...quotesMistakes(quoted));
      return withQuotesNamed(own, quoted);
    });
    const outline = rejections.length > 0 ? files.flatMap(outlineOf) : [];
    for (const one of rejections)
      inventory.problems.push({
        ...one,
        line: (one.field && findEntry(outline, one.object!, one)?.lineOf(one.field)) ?? one.line,
      });
  }

  private check(found: Found, original: Found, definitions: readonly KubeObject[], release: Release): Rejection[] {
    const { object, path, line, joinedAt } = found;
    const kind = builtInKind(object);
    if (kind) setScope(object, kind.namespaced);
    const name = intendedName(nameOf(object));
    // An exported Job runs again, with the selector that its cluster generated.
    if (isKind(object, 'Job') && !controllerOf(object))
      for (const one of [object, original.object]) Reflect.deleteProperty(one, 'status');
    if (isKind(object, 'Job') && object.metadata.uid && object.spec?.selector)
      for (const one of [object, original.object]) one.spec.manualSelector = true;
    const rejections: Rejection[] = joinedAt
      ? [{ line: joinedAt, message: 'Another object follows without ---.', hint: { code: 'separator' } }]
      : rejectionsOf(object, definitions, release);
    if (rejections.length === 0) this.accept(found, original, name);
    else {
      this.rejected.push(object);
      this.intended.set(keyOf(name), name);
    }
    return rejections.map((one) => {
      // The placeholder is invalid too, but at another byte.
      const value: unknown = one.hint?.code === 'base64' && original.object.data?.[one.field![1]];
      const rejection = {
        object: name,
        path,
        line,
        ...one,
        message: (typeof value === 'string' && base64Error(value)) || one.message,
      };
      return withCorrections(rejection, object);
    });
  }

  private accept(found: Found, original: Found, name: ObjectName): void {
    const { object } = found;
    if (this.applied.has(keyOf(name)) && JSON.stringify(this.applied.get(keyOf(name))) !== JSON.stringify(object))
      this.mistakes.push({
        rule: 'duplicate',
        variant: name.namespace && this.accepted.some((one) => isInOtherFolder(one, found)) ? 'folders' : undefined,
        sides: [{ object: name, field: ['metadata', 'name'] }],
        assumes: 'intent',
      });
    this.applied.set(keyOf(name), copyOf(object));
    this.accepted.push(found);
    this.withValues.push(original);
    if (!isKind(object, 'Secret')) return;
    if (CLUSTER_TYPES.includes(object.type)) Object.assign(object, { type: 'Opaque' });
    for (const [key, value] of Object.entries<string | null>(original.object.data ?? {})) {
      const variant = value && mistakeIn(key, value);
      if (variant)
        this.mistakes.push({
          rule: 'secretValue',
          variant,
          sides: [{ object: name, field: ['data', key] }],
          assumes: 'intent',
        });
    }
  }

  /** Call this once the inventory has the accepted objects, and before anything is added to it. */
  findMistakes(pullsImages: boolean): void {
    const { inventory } = this;
    const others = [...this.rejected, ...inventory.objects.filter((one) => !podSpecOf(one))];
    const named = new Set(
      others.flatMap(({ metadata: _, ...rest }) => stringsUnder(rest, /^(name|secretName|claimName)$/)),
    );
    const list = (kind: string): KubeObject[] => [...inventory.ofKind(kind), ...gatewayObjects(inventory, kind)];
    const misnamed = misnamedObjects(new Cluster({ list, files: {} }), named);
    // A class that only pairs a claim with a volume needs no StorageClass, and one would hide that they don't match.
    const volumes = [...inventory.objects, ...this.rejected].filter(({ kind }) => kind === 'PersistentVolume');
    const offered = stringsUnder(volumes, /^storageClassName$/);
    const classes = stringsUnder(inventory.objects, /^storageClassName$/)
      .filter((name) => offered.some((one) => isSimilar(name, one)) || isMisspelling(name, 'standard'))
      .map((name) => keyOf({ kind: 'StorageClass', name }));
    for (const key of [...this.without, ...this.intended.keys(), ...classes, ...misnamed.map(keyOf)])
      inventory.withheld.add(key);
    const claims = inventory
      .ofKind('PersistentVolumeClaim', 'StatefulSet')
      .flatMap((one) => one.spec?.volumeClaimTemplates ?? one);
    if (claims.some(({ spec = {} }) => lacksSharedClass(spec))) inventory.invent(SHARED_CLASS);
    if (pullsImages) this.checkImages();
  }

  private checkImages(): void {
    for (const object of this.inventory.objects)
      for (const { image = '', imagePullPolicy, path } of placedContainers(podSpecOf(object) ?? { containers: [] })) {
        const side = inPod({ object }, `${path}.image`);
        if (image && !isValidImage(image)) this.mistakes.push(invalidImage(side));
        const name = imagePullPolicy !== 'Never' && isValidImage(image) && imageMeantBy(image);
        if (!name) continue;
        this.mistakes.push({
          rule: 'image',
          values: { name },
          sides: [side],
          symptom: 'cannotStart',
          assumes: 'ownImage',
          fixes: [change(side, name)],
        });
        this.unpullable.push(image);
      }
    this.unpullable.push(...stringsUnder(this.rejected, /^image$/).filter(imageMeantBy));
    for (const name of this.images.filter((image) => !this.unpullable.includes(image))) {
      const kind = standInReason(name) === 'tag' ? 'Image tag' : isLocalImage(name) && 'Image';
      if (kind && !this.inventory.invent({ kind, name })) this.unpullable.push(name);
    }
  }

  /** Includes those of rejected objects, so that a corrected one can be applied to the running cluster. */
  get images(): string[] {
    const images = stringsUnder(
      [this.inventory.objects.map(podSpecOf), this.rejected.map(({ spec }) => spec)],
      /^image$/,
    );
    return [...new Set(images.filter(isValidImage))].sort(compareStrings);
  }

  /** The namespaces that corrected objects will need. */
  get namespaces(): string[] {
    return this.rejected.map(({ metadata }) => metadata.namespace ?? '').filter((name) => /^[a-z0-9-]+$/.test(name));
  }

  /**
   * The `import` command's manifest, in which each object has the annotation that `kubectl apply` would have left.
   * Undefined if that is too long for a session.
   */
  serialize(objects: readonly KubeObject[]): string | undefined {
    const annotated = objects.map((object) => {
      const written = this.applied.get(keyOf(intendedName(nameOf(object))));
      const text = lastAppliedText(withLastApplied(copyOf(written ?? object)))!;
      if (text.length > MAX_LAST_APPLIED || (!written && isKind(object, 'CustomResourceDefinition'))) return object;
      return {
        ...object,
        metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, [LAST_APPLIED]: text } },
      };
    });
    const manifest = JSON.stringify(annotated);
    return manifest.length <= MAX_COMMAND_LENGTH ? manifest : undefined;
  }

  get summary(): UserFilesSummary {
    const { inventory } = this;
    const lost = this.rejected
      .filter(({ spec }) => spec)
      .map((one) => ({ ...one, metadata: { namespace: 'default', ...one.metadata } }));
    const isOrphan = (service: KubeObject): boolean =>
      lost.some((one) => selectsManifest(service, one)) &&
      !inventory.objects.some((one) => podSpecOf(one) && selectsManifest(service, one));
    return {
      mistakes: this.mistakes,
      rejected: [...this.intended.values()].filter((name) => !this.applied.has(keyOf(name))),
      omitted: inventory.notAdded.filter((name) => this.without.has(keyOf(name)) && !this.intended.has(keyOf(name))),
      orphans: inventory.ofKind('Service').filter(isOrphan).map(idOf),
      ignored: [...this.applied.values()].flatMap((one) =>
        ignoredFields(one).map((field) => ({ object: nameOf(one), field })),
      ),
    };
  }
}

/** The valid CustomResourceDefinitions of the files, and those of the Gateway API if they use it. */
function definitionsAmong(objects: readonly KubeObject[], release: Release): KubeObject[] {
  const own = objects.filter(
    (one) => isKind(one, 'CustomResourceDefinition') && rejectionsOf(one, [], release).length === 0,
  );
  if (!objects.some(({ apiVersion }) => apiVersion.startsWith('gateway.networking.k8s.io/'))) return own;
  return [...own, ...readObjects({ path: '', text: gatewayDefinitions() }, []).map(({ object }) => object)];
}
