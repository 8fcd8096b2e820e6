import { toBase64 } from '@exodus/bytes/base64.js';
import { utf8fromStringLoose } from '@exodus/bytes/utf8.js';
import type { Behavior } from '../../protocol/behaviors/behavior.ts';
import type { LoggedCommand, SessionFile, SimulationCommand } from '../../protocol/index.ts';
import { LAST_APPLIED } from '../../read-cluster/objects.ts';
import { splitDocuments, toYaml, tryYaml } from '../../yaml/index.ts';
import { callsOf } from '../../protocol/behaviors/behavior-fields.ts';

type Fields = Record<string, unknown>;
type Log = { readonly commands: readonly LoggedCommand[] };
export type Logs = Pick<SessionFile, 'commands' | 'futures' | 'bookmarks'>;
/** Gets a value and a key that says where it's used. Returns what replaces it. */
type Replace = (key: string, value: string) => string;

export const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {});

/** Every map and list in a value, including the value itself. */
function nested(value: unknown, found: Fields[] = []): Fields[] {
  if (!isFields(value)) return found;
  found.push(value);
  for (const child of Object.values(value)) nested(child, found);
  return found;
}

/** A session file can hold any text where JSON belongs. */
export function parse(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

/** An object's `namespace/name`. */
export function keyOf(object: Fields, name?: unknown): string {
  const metadata = fieldsOf(object['metadata']);
  return [metadata['namespace'] ?? 'default', name ?? metadata['name']].join('/');
}

/** A link also contains undone commands, as other history branches, and the clusters of slides. */
export const logsOf = ({ commands, futures = [], bookmarks = [] }: Logs): Log[] => [
  { commands },
  ...futures,
  ...bookmarks.flatMap(({ cluster }) => cluster ?? []),
];

/** What the imports in a session created, and how to leave their environment values out of a link. */
export class ImportedValues {
  /** The Secrets, as `namespace/name`. The import replaced their values. */
  readonly secrets = new Set<string>();
  /** The ConfigMaps that containers read environment variables from, as `namespace/name`. */
  private readonly configMaps = new Set<string>();
  /** A placeholder for each use of a value. They differ, so that a rollout's two templates stay different. */
  private readonly placeholders = new Map<string, string>();
  /** The manifest of each import, without the values. */
  private readonly manifests = new Map<string, string>();

  constructor(session: Logs) {
    for (const { command } of logsOf(session).flatMap(({ commands }) => commands))
      if (command.type === 'import' && !this.manifests.has(command.manifest)) this.read(command.manifest);
  }

  get hasValues(): boolean {
    return this.placeholders.size > 0;
  }

  /** Whether any value is more than a placeholder from an earlier link. */
  get hasOriginalValues(): boolean {
    return [...this.placeholders.keys()].some((use) => !/=hidden-\d+$/.test(use));
  }

  /** The session with placeholders for the values. It has no state hash or exit codes, because its objects differ. */
  hideIn(session: SessionFile): SessionFile {
    if (!this.hasValues) return session;
    const hide = <Run extends Log>(run: Run): Run => ({
      ...run,
      commands: run.commands.map(({ atUs, command }) => ({ atUs, command: this.hideInCommand(command) })),
    });
    return {
      ...hide(session),
      arrivesAt: undefined,
      futures: session.futures?.map(hide),
      bookmarks: session.bookmarks?.map((slide) =>
        slide.cluster ? { ...slide, cluster: hide(slide.cluster) } : slide,
      ),
    };
  }

  /** Replaces the imported values in YAML, such as an object that was edited later. Other values stay. */
  hideInYaml(text: string): string {
    if (!this.hasValues) return text;
    const documents = splitDocuments(text).map((document) => {
      const read = tryYaml(document.text);
      const value: unknown = 'value' in read ? read.value : undefined;
      const before = JSON.stringify(value);
      this.replaceIn(value, (key, old) => this.placeholders.get(`${key}=${old}`) ?? old);
      return JSON.stringify(value) === before ? document : { text: toYaml(value), isChanged: true };
    });
    return documents.some((one) => 'isChanged' in one) ? documents.map((one) => one.text).join('\n---\n') : text;
  }

  private hideInCommand(command: SimulationCommand): SimulationCommand {
    if (command.type === 'import') return { ...command, manifest: this.manifests.get(command.manifest)! };
    if (command.type === 'behavior')
      return { ...command, behaviors: command.behaviors.map((one) => this.withoutHiddenCalls(one)) };
    if (command.type === 'apply' || command.type === 'delete-manifest')
      return { ...command, manifest: this.hideInYaml(command.manifest) };
    return command.type === 'editor' && command.text ? { ...command, text: this.hideInYaml(command.text) } : command;
  }

  /** A call that reads a hidden variable would go to a host that doesn't exist. */
  private withoutHiddenCalls(behavior: Behavior): Behavior {
    const variables = [...this.placeholders.keys()].map((use) => `$(${use.split('=')[0]})`);
    const isHidden = callsOf(behavior).map(({ address, guessedFrom }) =>
      guessedFrom ? address.includes('$(') : variables.some((variable) => address.includes(variable)),
    );
    return { ...behavior, calls: behavior.calls?.filter((_, index) => !isHidden[index]) };
  }

  private read(manifest: string): void {
    const parsed = parse(manifest);
    const objects = Array.isArray(parsed) ? parsed.filter(isFields) : [];
    for (const object of objects) {
      if (object['kind'] === 'Secret') this.secrets.add(keyOf(object));
      for (const { configMapRef, configMapKeyRef } of nested(object)) {
        const reference = configMapRef ?? configMapKeyRef;
        if (isFields(reference)) this.configMaps.add(keyOf(object, reference['name']));
      }
    }
    this.replaceIn(objects, (key, value) => {
      const use = `${key}=${value}`;
      if (!this.placeholders.has(use)) this.placeholders.set(use, `hidden-${this.placeholders.size + 1}`);
      return this.placeholders.get(use)!;
    });
    this.manifests.set(manifest, JSON.stringify(objects));
  }

  private replaceIn(root: unknown, replace: Replace): void {
    const change = (fields: Fields, field: string, key: string, encode = (text: string) => text): void => {
      const value = fields[field];
      if (value === '' || (typeof value !== 'string' && typeof value !== 'number')) return;
      const replacement = replace(key, String(value));
      if (replacement !== String(value)) fields[field] = encode(replacement);
    };
    for (const fields of nested(root)) {
      const { env, kind, data, binaryData, [LAST_APPLIED]: applied } = fields;
      if (Array.isArray(env)) for (const one of env.filter(isFields)) change(one, 'value', String(one['name']));
      if (kind === 'ConfigMap' && this.configMaps.has(keyOf(fields))) {
        for (const key of Object.keys(fieldsOf(data))) change(data as Fields, key, key);
        for (const key of Object.keys(fieldsOf(binaryData)))
          change(binaryData as Fields, key, key, (text) => toBase64(utf8fromStringLoose(text)));
      }
      const copy = typeof applied === 'string' ? parse(applied) : undefined;
      if (copy === undefined) continue;
      const before = JSON.stringify(copy);
      this.replaceIn(copy, replace);
      if (JSON.stringify(copy) !== before) fields[LAST_APPLIED] = `${JSON.stringify(copy)}\n`;
    }
  }
}
