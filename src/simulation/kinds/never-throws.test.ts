import fc from 'fast-check';
import { expect, test } from 'vitest';
import { RandomObject } from '../../../tests/harness/random-object.ts';
import type { KubeObject } from '../apimachinery/meta.ts';
import type { Kind } from './kind.ts';
import { kinds } from './registry.ts';
import { decodeBody } from './schema/decode-body.ts';
import { kindSchema } from './schema/structure.ts';

const context = { nowUs: 0, randomInt: () => 0 };
const modelled = kinds.filter((kind) => kindSchema(versionOf(kind), kind.kind) !== undefined);

function versionOf({ group, version }: Kind): string {
  return group === '' ? version : `${group}/${version}`;
}

function anObject(kind: Kind, seed: number): KubeObject {
  const random = new RandomObject(seed);
  const made = random.struct(kindSchema(versionOf(kind), kind.kind)!);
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
  );
  return 'object' in decoded
    ? kind.default(decoded.object as KubeObject)
    : kind.default({ apiVersion: versionOf(kind), kind: kind.kind, metadata });
}

/**
 * Runs all of a kind's hooks on an object and on an update to it. Invalid objects aren't checked for warnings or
 * printed.
 */
function everything(kind: Kind, before: KubeObject, after: KubeObject): unknown[] {
  const { strategy } = kind;
  const [old, next] = [strategy.prepareForCreate(before, context), strategy.prepareForUpdate(after, before, context)];
  const status = strategy.prepareForStatusUpdate?.(after, before, context);
  const errors = strategy.validate(old);
  const said = [errors, strategy.validateUpdate(next, old), status && strategy.validateStatusUpdate?.(status, old)];
  return errors.length > 0
    ? said
    : [...said, strategy.warningsOnCreate?.(old), strategy.selectableFields?.(old), kind.printer.row(old, 0)];
}

test.each(modelled.map((kind) => [kind.kind, versionOf(kind), kind] as const))(
  'no %s of %s is too odd to be judged and printed',
  (_name, _version, kind) => {
    fc.assert(
      fc.property(fc.nat(), fc.nat(), (one, other) => {
        expect(everything(kind, anObject(kind, one), anObject(kind, other))).not.toHaveLength(0);
      }),
      { numRuns: 150 },
    );
  },
);
