// Commands from before 0.5.0 don't say what their objects were copied from, so a replay has to infer it.
import { deepEqual } from '../../apimachinery/equality.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { type Copy, fieldOf } from './find-copies.ts';

export type Source = Pick<KubeObject['metadata'], 'resourceVersion' | 'uid' | 'creationTimestamp'>;

/** A stored version of an object, and when it was written. */
export interface Version {
  readonly object: KubeObject;
  readonly atUs: number;
}

export interface Evidence {
  /** What the editor opened, if the command is a save. */
  readonly opened: Source | undefined;
  /** Oldest first. */
  readonly versions: readonly Version[];
  /** Set if the page wrote the command from what it showed: the earliest time that it can have shown. */
  readonly shownSinceUs: number | undefined;
  /** How many revisions this replay was ahead of the recording at the previous copy. */
  readonly drift: number;
}

/** The usual difference, in revisions, between a recorded resourceVersion and its counterpart in a replay. */
const NEAR = 2;

/** Returns the version that a copy was most likely made from, or undefined if its values were made up. */
export function inferSource(copy: Copy, { opened, versions, shownSinceUs, drift }: Evidence): Source | undefined {
  const current = versions.at(-1)?.object.metadata;
  const recorded = fieldOf(copy, 'resourceVersion');
  if (recorded === undefined) return opened ?? (shownSinceUs === undefined ? undefined : current);
  const distance = (source: Source | undefined): number =>
    Math.abs(Number(source?.resourceVersion) - Number(recorded) - drift);
  const isPlausible = (source: Source): boolean => distance(source) < Number(source.resourceVersion) / 4;
  if (opened) {
    // After a conflict, people type the current resourceVersion into their file.
    const isRetyped = distance(current) <= NEAR && distance(opened) > 2 * NEAR;
    return isRetyped ? current : [opened].find(isPlausible);
  }
  const shown = versions.filter((_, i) => (versions[i + 1]?.atUs ?? Infinity) >= (shownSinceUs ?? 0));
  return mostSimilar(copy, shown)
    .map(({ object }) => object.metadata)
    .filter(isPlausible)
    .reverse()
    .sort((a, b) => distance(a) - distance(b))[0];
}

/** Narrows the versions down by the fields that people don't edit. */
function mostSimilar({ object: copied }: Copy, versions: readonly Version[]): readonly Version[] {
  const parts: ((object: Copy['object']) => unknown)[] = [
    (object) => object?.metadata?.uid,
    (object) => object?.metadata?.generation,
    (object) => object?.status,
  ];
  return parts.reduce((rest, partOf) => {
    const same = rest.filter(({ object }) => partOf(copied) !== undefined && deepEqual(partOf(object), partOf(copied)));
    return same.length > 0 ? same : rest;
  }, versions);
}
