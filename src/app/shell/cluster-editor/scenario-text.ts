import { groupsOf, scenarioOf, type Topology } from '../../../protocol/index.ts';
import { readScenarioText, type ScenarioReading } from '../../../protocol/scenarios/scenario-text.ts';
import { editYaml, type Path } from './yaml-edit.ts';
import { block } from './yaml-text.ts';

export type { Path };

/** Parses a scenario as `serve --scenario` does. `seed` is used if the scenario has none. */
export const read = (text: string, seed: string): ScenarioReading => readScenarioText(text, { seed });

/** Changes one field and preserves comments. Undefined removes the field and any parents left empty. */
export const change = (text: string, path: Path, value: unknown): string =>
  editYaml(path[0] === 'nodes' ? withNodeList(text) : text, path, value);

/** Converts `nodes: 3` and its related fields to a list of groups, so that groups can differ. */
function withNodeList(text: string): string {
  const { value, session } = readScenarioText(text);
  if (Array.isArray((value as { readonly nodes?: unknown } | null | undefined)?.nodes)) return text;
  const listed = editYaml(text, ['nodes'], session ? groupsOf(session.topology.nodes) : [{ name: 'node', count: 3 }]);
  return ['zones', 'cpu', 'memory', 'pods'].reduce((rest, name) => editYaml(rest, [name], undefined), listed);
}

/** Serializes a topology as editable scenario text. */
export const textOf = (topology: Topology): string => `${block(scenarioOf(topology), 0)}\n`;
