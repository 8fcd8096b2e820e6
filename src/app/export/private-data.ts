import { decodeBase64 } from '../../simulation/apimachinery/base64.ts';
import { readableText } from '../../simulation/apimachinery/binary.ts';
import type { LoggedCommand, SimulationCommand } from '../../protocol/index.ts';
import { holdsCredential, mentionsCredential } from '../../protocol/commands/credentials.ts';
import { mayContainSecret, mentionsSecret } from '../../protocol/commands/secret-commands.ts';
import { tryYaml } from '../../yaml/index.ts';
import { store } from '../state/index.ts';
import { ImportedValues, isFields, keyOf, logsOf, parse, type Logs } from './imported-values.ts';

/** What a link or a file would reveal. */
export interface PrivateData {
  /** The Secrets that are known by name, as `namespace/name`. Undefined if there are no Secrets or passwords. */
  readonly secrets: readonly string[] | undefined;
  /** Whether it has the environment values of imported objects. */
  readonly hasImportedValues: boolean;
}

/** A download may be the only way to save a session whose simulation has stopped responding. */
const ANSWER_TIMEOUT_MS = 2_000;
/** Shorter values, such as `true` or a port, would be found by chance. */
const MIN_VALUE_LENGTH = 6;
/** Separates YAML documents, a lesson's front matter and its code blocks. */
const SEPARATOR = /^(?:---|`{3}.*|~{3}.*)[ \t\r]*$/m;

/** Whether a command may hold a Secret's values. An import has only placeholders. */
const mentionsSecrets = (session: Logs): boolean =>
  logsOf(session).some(({ commands }) =>
    commands.some(({ command }) => command.type !== 'import' && mayContainSecret(command)),
  );

/** Which of the stored Secrets to warn about, or undefined if the session has no Secret values. */
export function secretsIn(session: Logs, stored: readonly string[], imported: ImportedValues) {
  const names = stored.filter((name) => !imported.secrets.has(name));
  return mentionsSecrets(session) ? stored : names.length > 0 ? names : undefined;
}

/** What was found in texts of any format: JSON, YAML, Markdown with YAML in it, or plain text. */
class Findings {
  readonly seeds = new Set<unknown>();
  readonly secrets = new Set<string>();
  /** The imports, the API requests and what was typed in a terminal. */
  readonly commands: LoggedCommand[] = [];
  mentionsSecret = false;

  read(text: string): void {
    const json = parse(text);
    if (isFields(json)) return this.readValue(json);
    for (const part of text.split(SEPARATOR)) {
      const [yaml, before] = [tryYaml(part), this.commands.length];
      if ('value' in yaml) this.readValue(yaml.value);
      // This covers prose, comments and invalid YAML, but would also find an import's placeholder Secrets.
      if (this.commands.slice(before).every(({ command }) => command.type === 'terminal')) this.readValue(part);
    }
  }

  private readValue(root: unknown): void {
    // A set visits each YAML alias once, and needs no recursion.
    const values = new Set([root]);
    for (const value of values) {
      if (typeof value === 'string') this.mentionsSecret ||= mentionsSecret(value.replaceAll('\\n', '\n'));
      if (!isFields(value)) continue;
      const { type, manifest, request, input, kind, seed } = value;
      const isImport = type === 'import' && typeof manifest === 'string';
      if (isImport || (type === 'api' && isFields(request)) || (type === 'terminal' && typeof input === 'string'))
        this.commands.push({ atUs: 0, command: value as unknown as SimulationCommand });
      if (kind === 'Secret' && isFields(value['metadata'])) this.secrets.add(keyOf(value));
      this.seeds.add(seed);
      if (!isImport) for (const child of Object.values(value)) values.add(child);
    }
  }
}

/** The Secrets that the open cluster ever stored. Only it knows about those that a script created. */
function storedSecrets(): Promise<readonly string[]> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve([]), ANSWER_TIMEOUT_MS);
    void store()
      .session.ask({ about: 'secrets' })
      .then(
        ({ names }) => resolve(names),
        () => resolve([]),
      )
      .finally(() => clearTimeout(timer));
  });
}

/** The open cluster's Secrets that have a value in one of the texts, such as a command line in a picture. */
function quotedSecrets(texts: readonly string[]): string[] {
  const { world } = store();
  const isQuoted = (base64: string): boolean => {
    const value = readableText(decodeBase64(base64)).trim();
    return value.length >= MIN_VALUE_LENGTH && texts.some((text) => text.includes(value) || text.includes(base64));
  };
  return world.byResource
    .keys('secrets')
    .filter((key) => Object.values((world.object(key)?.object['data'] ?? {}) as Record<string, string>).some(isQuoted))
    .map((key) => key.slice('secrets/'.length));
}

/** Checks the content of a link or a file. Resolves to undefined if it has no Secrets, passwords or imported values. */
export async function privateDataIn(texts: readonly string[]): Promise<PrivateData | undefined> {
  const found = new Findings();
  for (const text of texts) found.read(text);
  const open = store().session.file;
  const stored = found.seeds.has(open.seed) ? await storedSecrets() : [];
  const imported = new ImportedValues(found);
  const openImports = new ImportedValues(open);
  const quoted = quotedSecrets(texts).filter((name) => !openImports.secrets.has(name));
  const names = [...new Set([...found.secrets, ...(secretsIn(found, stored, imported) ?? []), ...quoted])];
  const hasPassword = texts.some(mentionsCredential) || holdsCredential(found.commands);
  const hasSecrets = names.length > 0 || found.mentionsSecret || mentionsSecrets(found) || hasPassword;
  // Manifests that were copied from the open cluster have its imported values, but no import.
  const hasImportedValues =
    imported.hasOriginalValues ||
    (openImports.hasOriginalValues && texts.some((text) => openImports.hideInYaml(text) !== text));
  return hasSecrets || hasImportedValues ? { secrets: hasSecrets ? names : undefined, hasImportedValues } : undefined;
}
