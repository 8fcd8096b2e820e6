import { expect, test } from 'vitest';
import { slipBehind } from './slips.ts';

test.each([
  ['kind not set', 'apiVersion: v1\nKind: Pod', { line: 2, meant: 'kind' }],
  ['json: cannot unmarshal string into Go struct field', 'metadata:\n  name:hello', { line: 2, meant: 'name: hello' }],
  ['error converting YAML to JSON', '  - image:nginx:1.27', { line: 1, meant: 'image: nginx:1.27' }],
  ['cannot unmarshal array into metadata.labels', 'labels:\n- tier=web', { line: 2, meant: 'tier: web' }],
  ['is forbidden', 'args:\n- name:hello', undefined],
])('%s', (stderr, text, slip) => expect(slipBehind(stderr, text)).toEqual(slip));
