import { expect, test } from 'vitest';
import { threeTier } from '../../../../../tests/harness/three-tier.ts';
import '../../../../session/preload.ts';
import { planImport } from '../plan.ts';
import { readObjects } from '../read.ts';

const plan = (text: string) => planImport([{ path: 'a.yaml', text }], { runsApp: true, asWritten: true });

test('an app with any value replaced or missing is planned without an exception', () => {
  const items = readObjects({ path: '', text: threeTier('dns') }, []).map(({ object }) => object);
  const vary = (parent: object): void => {
    for (const [key, value] of Object.entries(parent)) {
      for (const other of [undefined, null, {}, value]) {
        Reflect.set(parent, key, other);
        if (other !== value) expect(plan(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))).toBeDefined();
      }
      if (typeof value === 'object' && value) vary(value);
    }
  };
  vary(items);
});
