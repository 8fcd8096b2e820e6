import { parseScenario, type LoggedCommand, type SessionFile } from '../../../../protocol/index.ts';
import { SETUP_TERMINAL } from '../actions.ts';
import type { FrontMatter } from '../schema.ts';
import { seedOf } from '../seeds.ts';
import type { LessonProblem } from './problems.ts';
import { lineOf, problemOf, type YamlBlock } from './yaml-block.ts';

/** By default, a lesson starts this long after its scenario's last command, so that the command has taken effect. */
const SETTLING_US = 20_000_000;

/** What to type to write a file to the home directory, or to a directory below it. */
export function fileInput(path: string, text: string): string {
  const makeDirectory = path.includes('/') ? `mkdir -p ${path.slice(0, path.lastIndexOf('/'))} && ` : '';
  return `${makeDirectory}cat > ${path} <<'END_OF_LESSON_FILE'\n${text.replace(/\n$/, '')}\nEND_OF_LESSON_FILE\n`;
}

/** Writes the files to the home directory, before the scenario's own commands. */
function fileCommands(files: FrontMatter['files'] = {}): LoggedCommand[] {
  return Object.entries(files).map(([name, text]) => ({
    atUs: 0,
    command: { type: 'terminal', terminal: SETUP_TERMINAL, input: fileInput(name, text) },
  }));
}

/** The cluster at the start of a lesson. Adds to `problems` and returns undefined if the scenario is invalid. */
export function sessionOf(front: FrontMatter, block: YamlBlock, problems: LessonProblem[]): SessionFile | undefined {
  const { id, scenario = {}, startAtMs, files } = front;
  const checked = parseScenario(scenario, { seed: seedOf(id) });
  if (!checked.ok) {
    const field = `scenario.${checked.refusal.field.replace(/^(session|scenario)\.?/, '')}`.replace(/\.$/, '');
    return void problems.push(problemOf(block, front, { ...checked.refusal, field }));
  }
  const { commands, playheadUs, topology } = checked.value;
  const isSettled = 'version' in scenario || commands.length === 0;
  const startUs = startAtMs === undefined ? playheadUs + (isSettled ? 0 : SETTLING_US) : startAtMs * 1_000;
  if (startUs <= (commands.at(-1)?.atUs ?? 0) && startAtMs !== undefined) {
    const detail = "it must be later than the scenario's last command";
    problems.push({ line: lineOf(block, 'startAtMs'), field: 'startAtMs', reason: 'invalid', detail });
  }
  // Hand-ins and saved progress identify a lesson by its cluster, so the default name stays plural. The page corrects it.
  const isNamed = 'name' in scenario || 'version' in scenario;
  const name = isNamed ? topology.name : topology.name.replace(/^1 (worker|node)$/, '$&s');
  return {
    ...checked.value,
    topology: { ...topology, name },
    commands: [...fileCommands(files), ...commands],
    playheadUs: startUs,
  };
}
