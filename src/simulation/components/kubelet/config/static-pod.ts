import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { hashUnits } from '../../../engine/random.ts';
import { errorText } from '../../../apimachinery/field.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { tryYaml } from '../../../../yaml/index.ts';
import { isStatus } from '../../../apimachinery/status.ts';
import { decodeBody } from '../../../kinds/schema/decode-body.ts';
import { kindByKind } from '../../../kinds/registry.ts';
import { defaultPod } from '../../../kinds/core/pod/defaults.ts';
import { referencesOf } from '../../../kinds/core/pod/references.ts';
import type { Release } from '../../../versions/index.ts';
import type { PodObject } from '../context.ts';

const POD = { group: '', version: 'v1', kind: 'Pod' } as const;
const SOURCE = 'kubernetes.io/config.source';
const SEEN = 'kubernetes.io/config.seen';
const HASH = 'kubernetes.io/config.hash';
const MIRROR = 'kubernetes.io/config.mirror';

/** A Pod that came from a file. Source: kubernetes v1.32 pkg/kubelet/types/pod_update.go, IsStaticPod. */
export const isStaticPod = ({ metadata }: PodObject): boolean =>
  metadata.annotations?.[SOURCE] === 'file' && metadata.annotations[MIRROR] === undefined;

/** Returns the UID of the static pod that a mirror pod represents, or undefined for other pods. */
export const mirrored = ({ metadata }: Pick<PodObject, 'metadata'>): string | undefined =>
  metadata.annotations?.[MIRROR];

/**
 * Parses a static pod manifest. Returns an error message if it doesn't contain a runnable pod. Source: kubernetes v1.32
 * pkg/kubelet/config/common.go, applyDefaults and tryDecodeSinglePod.
 */
export function staticPod(
  file: string,
  written: unknown,
  nodeName: string,
  nowUs: number,
  release: Release,
): PodObject | string {
  const unparsed = (reason: string): string => `${file}: couldn't parse as pod(${reason}), please check config file`;
  const read = typeof written === 'string' ? tryYaml(written) : { value: written };
  if ('error' in read) return unparsed(read.error.message);
  const content = read.value;
  const decoded =
    typeof content === 'object' && content !== null ? decodeBody(POD, content, 'Ignore', release) : undefined;
  if (decoded && isStatus(decoded)) return unparsed(decoded.message!);
  const {
    apiVersion = 'v1',
    kind,
    metadata,
    spec,
  } = (decoded?.object ?? {}) as Partial<KubeObject> & Pick<Pod, 'spec'>;
  if (!kind) return unparsed("Object 'Kind' is missing");
  if (kind !== 'Pod' || apiVersion !== 'v1')
    return unparsed(`no kind "${kind}" is registered for version "${apiVersion}"`);
  if (!metadata?.name) return 'invalid pod: metadata.name: Required value';
  if (!spec?.containers?.length) return 'invalid pod: spec.containers: Required value';
  const namespace = metadata.namespace || 'default';
  const uid = metadata.uid ?? hash(`${nodeName} ${file} ${JSON.stringify(content)}`);
  const annotations = {
    ...metadata.annotations,
    [HASH]: uid,
    [SEEN]: `${formatTime(nowUs).slice(0, -1)}.000000000Z`,
    [SOURCE]: 'file',
  };
  const tolerations = [...(spec.tolerations ?? []), { operator: 'Exists', effect: 'NoExecute' }];
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, name: `${metadata.name}-${nodeName.toLowerCase()}`, namespace, uid, annotations },
    spec: { ...spec, nodeName, tolerations },
  };
  const whole = { ...defaultPod(pod as Pod, release), status: { phase: 'Pending' } } as PodObject;
  const errors = kindByKind('', 'Pod')!.strategy.validate(whole as KubeObject, release);
  if (errors.length > 0) return `invalid pod: [${errors.map(errorText).join(' ')}]`;
  const resource = release.has('PreventStaticPodAPIReferences') ? referencedResource(whole) : undefined;
  return resource ? `static pods may not reference ${resource}` : whole;
}

/** Source: kubernetes v1.34 pkg/api/pod/util.go, HasAPIObjectReference. */
function referencedResource(pod: PodObject): string | undefined {
  const { secrets, configMaps, claims, ephemeral } = referencesOf(pod as KubeObject);
  if (pod.spec!.serviceAccountName) return 'serviceaccounts';
  if (secrets.size > 0) return 'secrets';
  if (configMaps.size > 0) return 'configmaps';
  if (pod.spec!.resourceClaims?.length) return 'resourceclaims';
  return claims.size + ephemeral.length > 0 ? 'persistentvolumeclaims' : undefined;
}

/**
 * Builds the mirror pod that represents a static pod in the API. Source: kubernetes v1.32
 * pkg/kubelet/pod/mirror_client.go, CreateMirrorPod.
 */
export function mirrorOf({ metadata, spec }: PodObject, nodeName: string, nodeUid: string): KubeObject {
  const { name, namespace, labels, annotations } = metadata;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid: nodeUid, controller: true }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace,
      ...(labels ? { labels } : {}),
      annotations: { ...annotations, [MIRROR]: metadata.uid! },
      ownerReferences,
    },
    spec,
  } as KubeObject;
}

/** Returns a 128-bit hex hash, the same length as the real kubelet's. */
const hash = (text: string): string =>
  [0x811c9dc5, 0x01000193, 0x9e3779b9, 0x85ebca6b]
    .map((seed) => hashUnits(text, seed).toString(16).padStart(8, '0'))
    .join('');
