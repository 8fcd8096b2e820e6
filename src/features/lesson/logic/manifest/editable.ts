// Turns a stored object into the manifest that a person would have written for it.
import { dump } from 'js-yaml';
import { deepEqual } from '../../../../simulation/apimachinery/equality.ts';
import { isList, isObject, type JsonObject } from '../../../../simulation/apimachinery/patch/json-value.ts';

const GENERATED_ANNOTATION =
  /^(kubectl\.kubernetes\.io\/last-applied|deprecated\.daemonset\.|(deployment|pv|volume(\.beta)?)\.kubernetes\.io\/)/;

const DOUBLING = { type: 'Percent', value: 100, periodSeconds: 15 };
const probeDefaults = (probe: string): [string, unknown][] =>
  Object.entries({ timeoutSeconds: 1, successThreshold: 1, failureThreshold: 3, periodSeconds: 10 }).map(
    ([name, value]) => [`${probe}.${name}`, value],
  );
const containerDefaults = (list: string): [string, unknown][] => [
  [`${list}.terminationMessagePath`, '/dev/termination-log'],
  [`${list}.terminationMessagePolicy`, 'File'],
  [`${list}.resources`, {}],
];

/** What the API server fills in, by `PARENT.FIELD`. A default that isn't listed only makes a manifest longer. */
const DEFAULTS: ReadonlyMap<string, unknown> = new Map([
  ...['livenessProbe', 'readinessProbe', 'startupProbe'].flatMap(probeDefaults),
  ...['containers', 'initContainers'].flatMap(containerDefaults),
  ...Object.entries({
    'metadata.namespace': 'default',
    'metadata.annotations': {},
    'spec.dnsPolicy': 'ClusterFirst',
    'spec.restartPolicy': 'Always',
    'spec.schedulerName': 'default-scheduler',
    'spec.securityContext': {},
    'spec.terminationGracePeriodSeconds': 30,
    'spec.revisionHistoryLimit': 10,
    'spec.progressDeadlineSeconds': 600,
    'strategy.type': 'RollingUpdate',
    'spec.sessionAffinity': 'None',
    'spec.internalTrafficPolicy': 'Cluster',
    'spec.ipFamilies': ['IPv4'],
    'spec.ipFamilyPolicy': 'SingleStack',
    'spec.type': 'ClusterIP',
    'spec.volumeMode': 'Filesystem',
    'ports.protocol': 'TCP',
    'httpGet.scheme': 'HTTP',
    'configMap.defaultMode': 420,
    'secret.defaultMode': 420,
    'scaleDown.selectPolicy': 'Max',
    'scaleDown.policies': [DOUBLING],
    'behavior.scaleUp': {
      stabilizationWindowSeconds: 0,
      selectPolicy: 'Max',
      policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, DOUBLING],
    },
    'parentRefs.group': 'gateway.networking.k8s.io',
    'parentRefs.kind': 'Gateway',
    'backendRefs.group': '',
    'backendRefs.kind': 'Service',
    'backendRefs.weight': 1,
    'path.type': 'PathPrefix',
  }),
]);

/** The number that the API server fills in for the field at this path, if any. */
export function defaultNumberAt(path: readonly string[]): number | undefined {
  const value = DEFAULTS.get(path.slice(-2).join('.'));
  return typeof value === 'number' ? value : undefined;
}

/** Whether the cluster would choose this value by itself. */
function isImplied(parent: JsonObject, field: string, value: unknown): boolean {
  if (value === null || value === undefined || field === 'spec.clusterIPs') return true;
  if (field === 'spec.clusterIP') return value !== 'None';
  if (field.startsWith('annotations.')) return GENERATED_ANNOTATION.test(field.slice('annotations.'.length));
  if (field.endsWith('ontainers.imagePullPolicy'))
    return value === (/:(?!latest$)[^/]+$/.test(String(parent['image'])) ? 'IfNotPresent' : 'Always');
  return DEFAULTS.has(field) && deepEqual(DEFAULTS.get(field), value);
}

function withoutImplied(value: unknown, name: string, kept: readonly string[]): unknown {
  if (isList(value)) return value.map((item) => withoutImplied(item, name, kept));
  if (!isObject(value)) return value;
  const fields = Object.entries(value).map(([key, child]) => [key, withoutImplied(child, key, kept)] as const);
  return Object.fromEntries(
    fields.filter(([key, child]) => kept.includes(`${name}.${key}`) || !isImplied(value, `${name}.${key}`, child)),
  );
}

/**
 * An object without its status, the server's metadata and common defaults. Applying it changes nothing. `kept` names the
 * defaults that stay, as `PARENT.FIELD`.
 */
export function editable(object: object, kept: readonly string[] = []): JsonObject {
  const { kind, apiVersion, metadata, status: _, ...rest } = object as JsonObject;
  const { name, namespace, labels, annotations } = isObject(metadata) ? metadata : ({} as JsonObject);
  const own = { kind, apiVersion, metadata: { name, namespace, labels, annotations }, ...rest };
  return withoutImplied(own, '', kept) as JsonObject;
}

function ordered(value: unknown, like: unknown): unknown {
  if (isList(value)) return value.map((item, at) => ordered(item, isList(like) ? like[at] : undefined));
  if (!isObject(value)) return value;
  const model = isObject(like) ? like : {};
  const keys = [...new Set([...Object.keys(model), 'name', ...Object.keys(value)])];
  return Object.fromEntries(
    keys.filter((key) => Object.hasOwn(value, key)).map((key) => [key, ordered(value[key], model[key])]),
  );
}

/** YAML without a final newline. Fields keep the order that they have in `like`, so that lines don't move. */
export const yamlOf = (value: unknown, like?: unknown): string =>
  dump(ordered(value, like), { lineWidth: -1, noRefs: true, seqNoIndent: true }).replace(/\n$/, '');
