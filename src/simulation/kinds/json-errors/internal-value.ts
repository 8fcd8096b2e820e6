import { sortedEntries } from '../../apimachinery/equality.ts';
import type { GoSource } from '../../apimachinery/go-format.ts';
import type { Release } from '../../versions/index.ts';
import { sourceFields } from '../core/persistent-volume.ts';
import { podSpecFields } from '../core/pod/spec-diff.ts';
import { goOrderOf } from '../schema/generated/go-order.ts';
import {
  type FieldSchema,
  type FieldType,
  itemOf,
  structOf,
  structSchema,
  type StructSchema,
} from '../schema/structure.ts';
import { embeddedStructs } from '../schema/topology.ts';

type Json = Readonly<Record<string, unknown>>;

/**
 * Returns a value as the API server's internal Go type encodes it in JSON: with Go's field names and order, and with
 * every unset field. Source: responses of a real v1.34.3.
 */
export function internalValue([struct, value]: GoSource, release: Release): unknown {
  if (Array.isArray(value)) return value.map((one: unknown) => internalValue([struct, one], release));
  return value == null ? null : structValue(structSchema(struct, release), value as Json);
}

/** The structs of meta/v1, which are encoded as in manifests. */
const TAGGED = /^(ObjectMeta|LabelSelector|LabelSelectorRequirement)$/;

/** Fields of a pod's spec that the internal type keeps in its security context. */
const HOST_FIELDS = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'];

/** Fields that the internal type declares right after another one, where the API has them elsewhere. */
const follows: Readonly<Record<string, string>> = {
  'Container.restartPolicyRules': 'restartPolicy',
  'PodSecurityContext.fsGroupChangePolicy': 'fsGroup',
  'Volume.quobyte': 'rbd',
};

function orderOf({ name, fields }: StructSchema): readonly string[] {
  // Errors show only the volume's source.
  if (name === 'PersistentVolumeSpec') return sourceFields.map(([, field]) => field);
  const all = [...fields.keys()];
  if (name === 'PodSpec') return [...podSpecFields, ...all.filter((field) => !goOrderOf(name)!.includes(field))];
  const order = [...new Set([...(goOrderOf(name)?.split(' ') ?? []), ...all])];
  return order
    .filter((field) => !follows[`${name}.${field}`])
    .flatMap((field) => [field, ...order.filter((other) => follows[`${name}.${other}`] === field)]);
}

function structValue(schema: StructSchema, json: Json): Json {
  const fields = orderOf(schema).flatMap((name) => schema.fields.get(name) ?? []);
  if (TAGGED.test(schema.name))
    return Object.fromEntries(
      fields.flatMap(({ name, type }) => (json[name] == null ? [] : [[name, valueOf(type, json[name])]])),
    );
  const entry = (field: FieldSchema): [string, unknown] => [goName(field.name), fieldValue(schema, field, json)];
  const internal = fields.filter(
    ({ name }) => !(schema.name === 'PersistentVolumeClaim' && ['apiVersion', 'kind'].includes(name)),
  );
  const { Metadata, ...result } = Object.fromEntries(internal.map(entry));
  if (schema.name === 'PodSpec') {
    const host = Object.fromEntries(HOST_FIELDS.map((name) => entry(schema.fields.get(name)!)));
    const own = structValue(structSchema('PodSecurityContext', schema.release), (json.securityContext ?? {}) as Json);
    result.SecurityContext = { ...host, ...own };
  }
  return { ...(Metadata as Json | null), ...result };
}

function fieldValue(schema: StructSchema, { name, type, required, omitsZero }: FieldSchema, json: Json): unknown {
  const isEmbedded = embeddedStructs.has(`${schema.name}.${name}`) || (required && type.kind === 'struct');
  const value = json[name] ?? (isEmbedded ? {} : undefined);
  if (value !== undefined) return valueOf(type, value);
  if (name === 'divisor') return '0';
  if (!(required || omitsZero || name === 'targetPort') || type.item) return null;
  return type.kind === 'string' ? '' : type.kind === 'boolean' ? false : 0;
}

function valueOf(type: FieldType, value: unknown): unknown {
  if (type.kind === 'struct') return structValue(structOf(type), value as Json);
  if (type.kind === 'list') return (value as unknown[]).map((item) => valueOf(itemOf(type), item));
  if (type.kind !== 'map') return value;
  return Object.fromEntries(sortedEntries(value as Json));
}

const ACRONYM = /^(api|aws|csi|dns|fc|fs|gce|grpc|http|ip|iscsi|nfs|os|rbd|se|tcp|tty|uid)(?![a-z])|^./;
const irregular: Readonly<Record<string, string>> = { cephfs: 'CephFS', storageos: 'StorageOS' };

const goName = (name: string): string => irregular[name] ?? name.replace(ACRONYM, (start) => start.toUpperCase());
