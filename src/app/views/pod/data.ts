// What a pod's containers are given: variables and volumes.
import type { Volume } from 'kubernetes-types/core/v1.d.ts';
import { type Excerpt, type ObjectRecord } from '../../../protocol/index.ts';
import { hasFinished } from '../../../read-cluster/pods.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

import { decode, oneLine } from '../drawing/values.ts';
import { contentsOf, mountAt } from '../drawing/contents.ts';
import { specsOf, type ContainerSpec } from './spec.ts';

/** A variable or a file. */
export interface Entry {
  readonly name: string;
  readonly value: string;
  /** Set if its ConfigMap or Secret has another value now. */
  readonly newer?: string;
}

export interface VolumeFacts {
  readonly name: string;
  /** The field that gives its type, such as `emptyDir`. */
  readonly type: string;
  /** Undefined unless a running container mounts it. */
  readonly files: readonly Entry[] | undefined;
  readonly hasMore: boolean;
  readonly mounts: readonly { readonly container: string; readonly path: string }[];
}

/** A Secret's values are never shown. */
const HIDDEN = '••••';

/** A ConfigMap's or Secret's data. A Secret's is still in base64. */
const dataOf = (
  { world }: Snapshot,
  pod: ObjectRecord,
  isSecret: boolean,
  name = '',
): Partial<Record<string, string>> =>
  world.object(`${isSecret ? 'secrets' : 'configmaps'}/${pod.object.metadata.namespace}/${name}`)?.object['data'] ?? {};

function entryOf({ name, text: value, length }: Excerpt, isSecret: boolean, source: string | undefined): Entry {
  const now = source !== undefined && isSecret ? decode(source) : source;
  const isOutdated = now !== undefined && (now.length !== length || !now.startsWith(value));
  const show = (text: string): string => (isSecret ? HIDDEN : oneLine(text));
  return { name, value: show(value), ...(isOutdated && { newer: show(now) }) };
}

/** The variables that a container started with, with the outdated ones first. */
export function variablesOf(
  snapshot: Snapshot,
  pod: ObjectRecord,
  { name, env = [], envFrom = [] }: ContainerSpec,
): Entry[] {
  // A finished pod has no process to read them from, so only the values in its spec are known.
  if (hasFinished(pod))
    return env.map((one) => ({
      name: one.name,
      value: one.valueFrom?.secretKeyRef ? HIDDEN : oneLine(one.value ?? ''),
    }));
  const variables = contentsOf(snapshot.world, pod).get(name)?.env ?? [];
  const hasSecrets = envFrom.some(({ secretRef }) => secretRef) || env.some(({ valueFrom }) => valueFrom?.secretKeyRef);
  const entries = variables.map((excerpt) => {
    const variable = excerpt.name;
    const own = env.findLast((one) => one.name === variable);
    if (own) {
      const { secretKeyRef, configMapKeyRef: reference = secretKeyRef } = own.valueFrom ?? {};
      const source = reference && dataOf(snapshot, pod, !!secretKeyRef, reference.name)[reference.key];
      // A value can include a Secret's through a reference such as $(PASSWORD).
      return entryOf(excerpt, !!secretKeyRef || (hasSecrets && !!own.value?.includes('$(')), source);
    }
    for (const { prefix = '', secretRef, configMapRef = secretRef } of envFrom.toReversed()) {
      const source = dataOf(snapshot, pod, !!secretRef, configMapRef?.name)[variable.slice(prefix.length)];
      if (variable.startsWith(prefix) && source !== undefined) return entryOf(excerpt, !!secretRef, source);
    }
    return entryOf(excerpt, hasSecrets, undefined);
  });
  return entries.sort((a, b) => Number('newer' in b) - Number('newer' in a));
}

function volumeOf(snapshot: Snapshot, pod: ObjectRecord, volume: Volume): VolumeFacts {
  const { name, secret, configMap, projected } = volume;
  const mounts = specsOf(pod).flatMap(({ name: container, volumeMounts = [] }) =>
    volumeMounts
      .filter((mount) => mount.name === name)
      .map((mount) => ({ ...mount, container, path: mount.mountPath })),
  );
  const contents = contentsOf(snapshot.world, pod);
  // A subPath mount has only a part of the volume.
  const [listing] = mounts
    .toSorted((a, b) => Number(!!a.subPath) - Number(!!b.subPath))
    .flatMap(({ container, path, subPath }) => {
      const found = mountAt(contents.get(container), path);
      return found
        ? [{ ...found, files: found.files.map((file) => ({ ...file, name: file.name || (subPath ?? path) })) }]
        : [];
    });
  const isSecret = !!secret || !!projected?.sources?.some((source) => source.secret ?? source.serviceAccountToken);
  const data = secret || configMap ? dataOf(snapshot, pod, isSecret, secret?.secretName ?? configMap?.name) : {};
  const keyOf = (file: string): string => (secret ?? configMap)?.items?.find(({ path }) => path === file)?.key ?? file;
  const files = listing?.files
    .filter((file) => !file.name.endsWith('/'))
    .map((file) => entryOf(file, isSecret, data[keyOf(file.name)]));
  const type = Object.keys(volume).find((field) => field !== 'name') ?? 'emptyDir';
  return { name, type, mounts, files, hasMore: listing?.hasMore ?? false };
}

/** A pod's volumes, without the one for its ServiceAccount's token, which every pod has. */
export const volumesOf = (snapshot: Snapshot, pod: ObjectRecord): VolumeFacts[] =>
  ((pod.object['spec'].volumes ?? []) as Volume[])
    .filter(({ name }) => !name.startsWith('kube-api-access-'))
    .map((volume) => volumeOf(snapshot, pod, volume));
