import { dump } from 'js-yaml';
import { MAX_LESSON_BYTES } from '../../logic/format/problems.ts';
import { parseCommand } from '../../../../protocol/commands/commands.ts';
import { scenarioOf, type SessionFile } from '../../../../protocol/index.ts';
import { isPageTerminal, TERMINAL, viewUs, type Store } from '../../../../app/state/index.ts';
import { manifestsOf } from '../../../../app/export/manifests.ts';
import { ImportedValues } from '../../../../app/export/imported-values.ts';
import { secretsIn } from '../../../../app/export/private-data.ts';

/** The range of the front matter's `startAtMs`. */
const [MIN_START_MS, MAX_START_MS] = [1_000, 3_600_000];
/** The author's commands run in a terminal that the learner doesn't see. */
const AUTHOR_TERMINAL = 'author';

export interface ClusterFields {
  /** Fields for the front matter. */
  readonly yaml: string;
  /** `history` replays the session's commands. The others only apply its objects, and name the reason. */
  readonly content: 'history' | 'secrets' | 'objects';
}

const yamlOf = (fields: object): string =>
  dump(fields, { lineWidth: -1, noRefs: true, skipInvalid: true, seqNoIndent: true });

function clusterOf({ topology: { storm: _, ...topology }, seed, naming, revision }: SessionFile): object {
  return { ...scenarioOf(topology, seed), ...(naming === 'drawn' && { naming }), revision };
}

/** Fields in the form that people write. Returns undefined if that form can't express the session. */
function scenarioFields(session: SessionFile): object | undefined {
  const commands = session.commands.map(({ atUs, command }) => ({ atMs: Math.ceil(atUs / 1_000), ...command }));
  const startAtMs = Math.max(MIN_START_MS, Math.ceil(session.playheadUs / 1_000));
  if (startAtMs > MAX_START_MS || !session.commands.every(({ command }) => parseCommand(command).ok)) return undefined;
  return { startAtMs, scenario: { ...clusterOf(session), ...(commands.length > 0 && { commands }) } };
}

/** The session up to `nowUs`, without its slides and other branches. Returns undefined if it is too long. */
function historyOf(file: SessionFile, nowUs: number): string | undefined {
  const { version, seed, naming, revision } = file;
  const { storm: _, ...topology } = file.topology;
  const commands = file.commands
    .filter(({ atUs }) => atUs <= nowUs)
    .map(({ atUs, command }) => ({
      atUs,
      command:
        'terminal' in command && isPageTerminal(command.terminal)
          ? { ...command, terminal: command.terminal.replace(TERMINAL, AUTHOR_TERMINAL) }
          : command,
    }));
  // A lesson that started exactly now would take over the author's paused cluster instead of starting a copy.
  const session = { version, seed, naming, revision, topology, commands, playheadUs: nowUs + 1 };
  // A saved session can also hold API requests, such as those of a real kubectl or the demo shop.
  const yaml = yamlOf(scenarioFields(session) ?? { scenario: session });
  // Leave room for the lesson's text.
  return new Blob([yaml]).size <= MAX_LESSON_BYTES * 0.75 ? yaml : undefined;
}

/**
 * The cluster on the stage as a lesson's starting point. Any command can hold a Secret's values in any encoding, so
 * a session that ever had a Secret is written as its other objects, without its commands.
 */
export async function currentCluster({ session, playback, world }: Store): Promise<ClusterFields> {
  const { withheld: isWithheld } = await session.ask({ about: 'secrets' });
  const file = isWithheld ? session.file : await session.whole();
  // Asked after the session, so that the answer covers all of it.
  const { names, withheld } = await session.ask({ about: 'secrets' });
  const imported = new ImportedValues(file);
  const hasSecrets = withheld || secretsIn({ ...file, futures: [] }, names, imported) !== undefined;
  const history = hasSecrets ? undefined : historyOf(imported.hideIn(file), viewUs(playback.getState()));
  if (history !== undefined) return { yaml: history, content: 'history' };
  const manifests = imported.hideInYaml(
    manifestsOf(new Map([...world.tables.objects].filter(([, { resource }]) => resource !== 'secrets'))),
  );
  const yaml = yamlOf({ scenario: { ...clusterOf(file), ...(manifests !== '' && { manifests }) } });
  return { yaml, content: hasSecrets ? 'secrets' : 'objects' };
}

/** Replaces `scenario` and `startAtMs` in a lesson's front matter. Returns undefined if it has no front matter. */
export function withCluster(source: string, yaml: string): string | undefined {
  const lines = source.split('\n');
  const start = lines.findIndex((line) => line.trim() !== '');
  const end = lines.findIndex((line, index) => index > start && line.trimEnd() === '---');
  if (lines[start]?.trimEnd() !== '---' || end < 0) return undefined;
  let isReplaced = false;
  const kept = lines.slice(0, end).filter((line) => {
    if (/^[^\s#]/.test(line)) isReplaced = /^(scenario|startAtMs)\s*:/.test(line);
    return !isReplaced || line.startsWith('#');
  });
  return `${kept.join('\n')}\n${yaml}${lines.slice(end).join('\n')}`;
}
