import { describe, expect, it } from 'vitest';
import { compareValues } from '../../apimachinery/managed-fields/compare.ts';
import { fieldSetOf } from '../../apimachinery/managed-fields/field-set-of.ts';
import { encodeFieldsV1 } from '../../apimachinery/managed-fields/fields-v1.ts';
import { schemaErrors } from '../../apimachinery/managed-fields/validate.ts';
import { rootStructs, structures } from './generated/structures.ts';
import { mergeTypeOfKind } from './merge-types.ts';
import { structuralMergeType } from './structural-merge-type.ts';
import { type FieldSchema, structSchema } from './structure.ts';
import {
  associativeLists,
  atomicFields,
  atomicStructs,
  embeddedStructs,
  embeddedTimes,
  granularFields,
  keyDefaults,
} from './topology.ts';

const fieldOf = (place: string): FieldSchema | undefined =>
  structSchema(place.slice(0, place.lastIndexOf('.'))).fields.get(place.slice(place.lastIndexOf('.') + 1));
/** Structs that may be missing from the generated schemas. */
const later = /^(ValidatingAdmission|MatchResources|NamedRule|Param|Variable)/;
const present = (names: Iterable<string>): string[] => [...names].filter((name) => !later.test(name));

describe('merge types: the table of topology', () => {
  it('names fields that there are, of the kinds that they must be', () => {
    for (const place of present(associativeLists.keys()))
      expect([place, fieldOf(place)?.type.kind]).toEqual([place, 'list']);
    for (const place of present(atomicFields)) expect([place, fieldOf(place)?.type.kind]).toEqual([place, 'map']);
    for (const place of present([...embeddedStructs, ...granularFields]))
      expect([place, fieldOf(place)?.type.kind]).toEqual([place, 'struct']);
    for (const place of embeddedTimes)
      expect([place, fieldOf(place)?.type.kind]).toEqual([place, expect.stringMatching(/time$/)]);
    for (const place of keyDefaults.keys()) expect([place, fieldOf(place)?.type.kind]).toEqual([place, 'string']);
    for (const struct of present(atomicStructs)) expect([struct, struct in structures]).toEqual([struct, true]);
  });

  it('names keys that the items have', () => {
    for (const place of present(associativeLists.keys())) {
      const keys = associativeLists.get(place);
      const item = fieldOf(place)!.type.item!;
      if (keys === 'set')
        expect([place, item.kind]).toEqual(
          [place, 'string'].map((x) => (x === 'string' && item.kind === 'int32' ? 'int32' : x)),
        );
      else
        for (const key of keys!)
          expect([place, key, structSchema(item.struct ?? '').fields.has(key)]).toEqual([place, key, true]);
    }
  });

  it('every built-in kind has a type, however deep one looks', () => {
    for (const root of Object.keys(rootStructs)) {
      const slash = root.lastIndexOf('/');
      const type = mergeTypeOfKind(root.slice(0, slash), root.slice(slash + 1));
      expect(type?.fields.size).toBeGreaterThan(0);
    }
    expect(mergeTypeOfKind('example.com/v1', 'Backend')).toBeUndefined();
  });
});

describe('merge types: what a new object says', () => {
  const pod = mergeTypeOfKind('v1', 'Pod')!;

  it('leaves the structs out that Go always has, and takes those that were pointers', () => {
    const type = mergeTypeOfKind('apps/v1', 'Deployment')!;
    const object = {
      metadata: { labels: { a: '1' } },
      spec: {
        strategy: { rollingUpdate: { maxSurge: 1 } },
        template: { spec: { containers: [{ name: 'x', resources: {} }], securityContext: {} } },
      },
      status: {},
    };
    expect(encodeFieldsV1(compareValues(type, {}, object).added)).toEqual({
      'f:metadata': { 'f:labels': { '.': {}, 'f:a': {} } },
      'f:spec': {
        'f:strategy': { 'f:rollingUpdate': { '.': {}, 'f:maxSurge': {} } },
        'f:template': {
          'f:spec': {
            'f:containers': { 'k:{"name":"x"}': { '.': {}, 'f:name': {}, 'f:resources': {} } },
            'f:securityContext': {},
          },
        },
      },
    });
  });

  it('takes selectors, references and owners whole', () => {
    const said = {
      metadata: { ownerReferences: [{ uid: 'u', name: 'n' }] },
      spec: {
        nodeSelector: { a: '1' },
        affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [] } } },
        containers: [{ name: 'c', env: [{ name: 'E', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }] }],
      },
    };
    expect(encodeFieldsV1(fieldSetOf(pod, said))).toEqual({
      'f:metadata': { 'f:ownerReferences': { 'k:{"uid":"u"}': {} } },
      'f:spec': {
        'f:affinity': { 'f:nodeAffinity': { 'f:requiredDuringSchedulingIgnoredDuringExecution': {} } },
        'f:containers': {
          'k:{"name":"c"}': {
            '.': {},
            'f:env': { 'k:{"name":"E"}': { '.': {}, 'f:name': {}, 'f:valueFrom': { 'f:secretKeyRef': {} } } },
            'f:name': {},
          },
        },
        'f:nodeSelector': {},
      },
    });
  });

  it('does not take a time that was never set for a change', () => {
    const { added, modified } = compareValues(
      mergeTypeOfKind('v1', 'ConfigMap')!,
      { metadata: { name: 'x' } },
      { metadata: { name: 'x', creationTimestamp: null } },
    );
    expect([added.isEmpty, modified.isEmpty]).toEqual([true, true]);
  });

  it('knows the fields of kinds and the types of their values', () => {
    expect(
      schemaErrors(pod, {
        apiVersion: 'v1',
        kind: 'Pod',
        spec: { containers: [{ name: 'x', ports: [{ containerPort: '80' }], image: 1 }], hostNetwork: 'yes', nope: {} },
      }),
    ).toEqual([
      '.spec.containers[name="x"].image: expected string, got &value.valueUnstructured{Value:1}',
      '.spec.containers[name="x"].ports[containerPort="80",protocol="TCP"].containerPort: expected numeric (int or float), got string',
      '.spec.hostNetwork: expected boolean, got &{yes}',
      '.spec.nope: field not declared in schema',
    ]);
    expect(
      schemaErrors(mergeTypeOfKind('v1', 'Service')!, {
        spec: {
          ports: [
            { port: 80, targetPort: 'http' },
            { port: 81, targetPort: 8080 },
          ],
        },
      }),
    ).toEqual([]);
    expect(
      schemaErrors(pod, { spec: { containers: [{ name: 'x', resources: { limits: { cpu: 1, memory: '1Gi' } } }] } }),
    ).toEqual([]);
  });
});

describe('merge types of custom kinds', () => {
  it('follow the schema, and metadata is that of every kind', () => {
    const type = structuralMergeType({
      type: 'object',
      properties: {
        spec: {
          type: 'object',
          properties: {
            any: { 'x-kubernetes-int-or-string': true },
            list: { type: 'array', items: { type: 'string' } },
          },
        },
      },
    });
    expect(
      encodeFieldsV1(fieldSetOf(type, { metadata: { finalizers: ['a/b'] }, spec: { any: 1, list: ['x'] } })),
    ).toEqual({ 'f:metadata': { 'f:finalizers': { 'v:"a/b"': {} } }, 'f:spec': { 'f:any': {}, 'f:list': {} } });
    expect(schemaErrors(type, { spec: { nope: 1 } })).toEqual(['.spec.nope: field not declared in schema']);
    expect(schemaErrors(structuralMergeType(undefined), { spec: { nope: 1 } })).toEqual([]);
  });

  it('keep what they are told to preserve, and whole resources', () => {
    const type = structuralMergeType({
      type: 'object',
      properties: {
        free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
        pod: { type: 'object', 'x-kubernetes-embedded-resource': true, properties: { spec: { type: 'object' } } },
      },
    });
    expect(
      schemaErrors(type, {
        free: { deep: [1, { a: 1 }] },
        pod: { apiVersion: 'v1', kind: 'Pod', metadata: { labels: { a: 'b' } }, spec: { x: 1 } },
      }),
    ).toEqual([]);
  });
});
