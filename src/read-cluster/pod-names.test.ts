import { expect, test } from 'vitest';
import { briefNameOf } from './pod-names.ts';

test.each([
  ['shop-66d4c6d7b5-rn8wm', 'rn8wm'],
  ['db-1', 'db-1'],
  ['my-cache', 'my-cache'],
  ['solo', 'solo'],
])('%s is briefly %s', (name, brief) => expect(briefNameOf(`pods/default/${name}`)).toBe(brief));
