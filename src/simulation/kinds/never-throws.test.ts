import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RandomObject } from '../../../tests/harness/random-object.ts';
import type { KubeObject } from '../apimachinery/meta.ts';
import { LATEST_VERSION, type Release, releaseOf } from '../versions/index.ts';
import type { Kind } from './kind.ts';
import { kinds } from './registry.ts';
import { decodeBody } from './schema/decode-body.ts';
import { kindSchema } from './schema/structure.ts';

const modelled = kinds.filter((kind) => kindSchema(versionOf(kind), kind.kind) !== undefined);

function versionOf({ group, version }: Kind): string {
  return group === '' ? version : `${group}/${version}`;
}

function anObject(kind: Kind, seed: number, release: Release): KubeObject {
  const random = new RandomObject(seed);
  const made = random.struct(kindSchema(versionOf(kind), kind.kind, release)!);
  const metadata = {
    ...(kind.namespaced ? { namespace: 'page' } : {}),
    uid: 'u',
    name: random.below(8) === 0 ? 'Not OK' : 'n',
    labels: { a: 'b' },
  };
  const decoded = decodeBody(
    { group: kind.group, version: kind.version, kind: kind.kind },
    { ...made, apiVersion: versionOf(kind), kind: kind.kind, metadata },
    'Ignore',
    release,
  );
  return 'object' in decoded
    ? kind.default(decoded.object as KubeObject, release)
    : kind.default({ apiVersion: versionOf(kind), kind: kind.kind, metadata }, release);
}

/**
 * Runs all of a kind's hooks on an object and on an update to it. Invalid objects aren't checked for warnings or
 * printed.
 */
function everything(kind: Kind, before: KubeObject, after: KubeObject, release: Release): unknown[] {
  const context = { nowUs: 0, randomInt: () => 0, release };
  const { strategy } = kind;
  const [old, next] = [strategy.prepareForCreate(before, context), strategy.prepareForUpdate(after, before, context)];
  const status = strategy.prepareForStatusUpdate?.(after, before, context);
  const errors = strategy.validate(old, release);
  const said = [
    errors,
    strategy.validateUpdate(next, old, release),
    status && strategy.validateStatusUpdate?.(status, old),
  ];
  return errors.length > 0
    ? said
    : [...said, strategy.warningsOnCreate?.(old), strategy.selectableFields?.(old), kind.printer.row(old, 0)];
}

const withNewerFields = modelled.filter(({ kind }) =>
  /^(Pod|StatefulSet|HorizontalPodAutoscaler|EndpointSlice)$/.test(kind),
);

test.each([
  ...modelled.map((kind) => [kind.kind, versionOf(kind), kind, releaseOf()] as const),
  ...withNewerFields.map((kind) => [kind.kind, LATEST_VERSION, kind, releaseOf(LATEST_VERSION)] as const),
])('no %s of %s is too odd to be judged and printed', async (_name, _version, kind, release) => {
  await fc.assert(
    fc.property(fc.nat(), fc.nat(), (one, other) => {
      expect(everything(kind, anObject(kind, one, release), anObject(kind, other, release), release)).not.toHaveLength(
        0,
      );
    }),
    { numRuns: 150 },
  );
});
