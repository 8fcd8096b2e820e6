import { rootStructs } from './generated/structures.ts';
import { type FieldType, itemOf, kindSchema, structSchema, type StructSchema } from './structure.ts';
import { embeddedStructs, embeddedTexts, embeddedTimes } from './topology.ts';

type Json = Readonly<Record<string, unknown>>;

/**
 * Fields that are always serialized, in addition to required fields and those in topology.ts: non-pointer times and
 * structs, and fields without `omitempty`. Source: kubernetes v1.32 staging api, types.go of each group.
 */
const moreWritten: Readonly<Record<string, string>> = {
  ContainerStateRunning: 'startedAt',
  ContainerStateTerminated: 'startedAt finishedAt',
  ResourceFieldSelector: 'divisor',
  PodCondition: 'lastProbeTime lastTransitionTime',
  JobCondition: 'lastProbeTime lastTransitionTime',
  PersistentVolumeClaimCondition: 'lastProbeTime lastTransitionTime',
  NodeCondition: 'lastHeartbeatTime lastTransitionTime',
  DeploymentCondition: 'lastUpdateTime lastTransitionTime',
  CertificateSigningRequestCondition: 'lastUpdateTime lastTransitionTime',
  NamespaceCondition: 'lastTransitionTime',
  ReplicationControllerCondition: 'lastTransitionTime',
  ReplicaSetCondition: 'lastTransitionTime',
  StatefulSetCondition: 'lastTransitionTime',
  DaemonSetCondition: 'lastTransitionTime',
  HorizontalPodAutoscalerCondition: 'lastTransitionTime',
  CustomResourceDefinitionCondition: 'lastTransitionTime',
  FlowSchemaCondition: 'lastTransitionTime',
  PriorityLevelConfigurationCondition: 'lastTransitionTime',
  VolumeError: 'time',
  EventSeries: 'lastObservedTime',
  StatefulSetStatus: 'availableReplicas',
  HorizontalPodAutoscalerStatus: 'currentMetrics',
  IngressServiceBackend: 'port',
  Endpoint: 'conditions',
  EndpointSlice: 'ports',
  Role: 'rules',
  ClusterRole: 'rules',
  LimitedPriorityLevelConfiguration: 'limitResponse',
  CustomResourceDefinitionStatus: 'conditions storedVersions',
};

const roots: ReadonlySet<string> = new Set(Object.values(rootStructs));
const fieldsOfRoots: ReadonlySet<string> = new Set(['metadata', 'spec', 'status']);
const known = new Map<string, ReadonlyMap<string, unknown>>();

/**
 * Adds the fields that kube-apiserver always serializes, such as `lastProbeTime: null` and `conditions: {}`, to an
 * object of a built-in kind. Complete objects and subtrees keep their identity, and other kinds are returned unchanged.
 */
export function asWritten<T extends { readonly apiVersion: string; readonly kind: string }>(object: T): T {
  const schema = kindSchema(object.apiVersion, object.kind);
  return schema === undefined ? object : (struct(schema, object as unknown as Json) as unknown as T);
}

function struct(schema: StructSchema, json: Json): Json {
  let result = json as Record<string, unknown>;
  const set = (name: string, value: unknown): void => {
    // Spreading also copies the symbol-keyed properties that metadata carries.
    if (result === json) result = { ...json };
    if (value === undefined) delete result[name];
    else result[name] = value;
  };
  const always = alwaysIn(schema);
  for (const name of Object.keys(json)) {
    const field = schema.fields.get(name);
    if (field === undefined) continue;
    const value = isEmpty(field.type, json[name]) ? always.get(name) : written(field.type, json[name]);
    if (value !== json[name]) set(name, value);
  }
  for (const [name, zero] of always) if (json[name] === undefined) set(name, zero);
  return result;
}

/** An empty list or map comes back from etcd as nil. It's then omitted, or null if the field can't be omitted. */
function isEmpty({ kind }: FieldType, value: unknown): boolean {
  if (kind === 'list') return Array.isArray(value) && value.length === 0;
  return kind === 'map' && typeof value === 'object' && value !== null && Object.keys(value).length === 0;
}

function written(type: FieldType, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (type.kind === 'struct') return struct(structSchema(type.struct!), value as Json);
  const item = itemOf(type);
  if (item.kind !== 'struct') return value;
  if (type.kind === 'list')
    return same(
      value as unknown[],
      (value as unknown[]).map((one) => written(item, one)),
    );
  const entries = Object.entries(value);
  return entries.every(([, one]) => written(item, one) === one)
    ? value
    : Object.fromEntries(entries.map(([key, one]) => [key, written(item, one)]));
}

const same = (before: readonly unknown[], after: readonly unknown[]): readonly unknown[] =>
  after.every((one, i) => one === before[i]) ? before : after;

/** Returns the fields that a struct always serializes, with their values when unset. */
function alwaysIn(schema: StructSchema): ReadonlyMap<string, unknown> {
  let fields = known.get(schema.name);
  if (fields === undefined) {
    const names = new Set(moreWritten[schema.name]?.split(' '));
    const isAlways = (name: string, type: FieldType): boolean => {
      const place = `${schema.name}.${name}`;
      return (
        names.has(name) ||
        embeddedStructs.has(place) ||
        embeddedTexts.has(place) ||
        embeddedTimes.has(place) ||
        type.struct === 'ObjectMeta' ||
        (type.kind === 'struct' && roots.has(schema.name) && fieldsOfRoots.has(name))
      );
    };
    fields = new Map(
      [...schema.fields.values()]
        .filter(({ name, type, required }) => required || isAlways(name, type))
        .map(({ name, type }) => [name, zeroOf(type)] as const),
    );
    known.set(schema.name, fields);
  }
  return fields;
}

function zeroOf(type: FieldType): unknown {
  switch (type.kind) {
    case 'struct':
      return struct(structSchema(type.struct!), {});
    case 'string':
      return '';
    case 'int32':
    case 'int64':
    case 'double':
    case 'int-or-string':
      return 0;
    case 'boolean':
      return false;
    case 'quantity':
      return '0';
    default:
      return null;
  }
}
