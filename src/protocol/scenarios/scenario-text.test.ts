import { expect, test } from 'vitest';
import { contentOf, readScenarioText } from './scenario-text.ts';

test.each([
  ['', 'nothing'],
  ['# only a thought\n', 'nothing'],
  ['---\n', 'nothing'],
  ['---\n# Source: web/templates/ingress.yaml\n---\nkind: Pod\n', 'objects'],
  ['nodes: 3', 'cluster'],
  ['{"version":1,"seed":"1"}', 'cluster'],
  ['apiVersion: v1\nkind: Pod\n---\nkind: Pod\n', 'objects'],
  ['{"apiVersion":"v1"}\n{"apiVersion":"v1"}', 'objects'],
  ['metadata: {name: x}', 'objects'],
  ['a: [', 'unknown'],
  ['- a', 'unknown'],
])('%j is %s', (text, content) => expect(contentOf(text)).toBe(content));

test.each([
  ['```yaml\nnodes: 3\n```\n', 'line 1 is a Markdown code fence'],
  ['nodes: 3\n```\n', 'line 2 is a Markdown code fence'],
  ['nodes:\u00a03\n', 'line 1 has a no-break space'],
  ['name: a\nnodes:\n- name: a\n\u00a0\u00a0cpu: 2\n', 'line 4 has a no-break space'],
])('the pasted scenario %j names its cause', (text, cause) => expect(readScenarioText(text).broken).toContain(cause));

test.each(['900Ti', '2P', '.5Gi', '129e6', '134217728'])('%s is an amount of memory', (memory) => {
  const text = `memory: '${memory}'\nbehaviors: [{image: a, memory: '${memory}'}]`;
  expect(readScenarioText(text).session).toBeDefined();
});

test.each([
  ['nodes: 1', '1 worker'],
  ['nodes: [{name: a}]', '1 node'],
])('"%s" is named "%s"', (text, name) => expect(readScenarioText(text).session!.topology.name).toBe(name));
