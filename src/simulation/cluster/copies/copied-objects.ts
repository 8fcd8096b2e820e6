import type { CopySource, SimulationCommand } from '../../../protocol/commands/commands.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { CommitListener, MvccStore } from '../../components/etcd/index.ts';
import { kinds } from '../../kinds/registry.ts';
import type { Terminals } from '../terminal/terminals.ts';
import { textsOf, withTexts } from './command-texts.ts';
import { copiesIn, copiesInManifest, type Copy, fieldOf, type GeneratedField } from './find-copies.ts';
import { inferSource, type Source, type Version } from './infer-source.ts';

interface SourceCluster {
  readonly nowUs: number;
  readonly store: MvccStore;
  readonly terminals: Terminals;
  objects(resource: string): KubeObject[];
  onCommit(listener: CommitListener): unknown;
}

/** The terminal from which the page sends a role's moves. */
const ROLE_TERMINAL = 'role';
/** How far the page can be behind the simulation while a role is played. */
const PAGE_LAG_US = 200_000;
const MAX_FOLLOWED_VERSIONS = 1_000;

const identityOf = ({ type, namespace, name }: Copy): string => `${type}/${namespace}/${name}`;
const isCopyOf = ({ fields }: Copy, source: Source | undefined): boolean =>
  fields.every(({ name, value }) => source?.[name] === value);

/**
 * Makes replays independent of generated values. A command can contain a copy of an object, with the resourceVersion,
 * uid and creationTimestamp that it had then. The log records which version was copied, and a replay fills in that
 * version's values. A copy that was stale stays stale, so its conflict happens again.
 */
export class CopiedObjects {
  private readonly cluster: SourceCluster;
  private readonly followedNames = new Set<string>();
  /** By etcd key. */
  private readonly followed = new Map<string, Version[]>();
  private drift = 0;

  constructor(cluster: SourceCluster) {
    this.cluster = cluster;
  }

  /** Returns a new command as it's logged: with `copiedFrom`, if it contains copies. */
  recorded(command: SimulationCommand): SimulationCommand {
    const opened = this.openedBy(command);
    const copiedFrom = copiesIn(command)
      .flat()
      .map((copy): CopySource => {
        if (isCopyOf(copy, opened.get(identityOf(copy)))) return 'editor';
        const newestFirst = this.storedVersions(copy).reverse();
        const writesAgo = newestFirst.findIndex(({ metadata }) => isCopyOf(copy, metadata));
        return writesAgo < 0 ? null : writesAgo;
      });
    return copiedFrom.length === 0 ? command : ({ ...command, copiedFrom } as SimulationCommand);
  }

  /** Returns a logged command as it's executed: with the generated values of this run. */
  replayed(command: SimulationCommand): SimulationCommand {
    const opened = this.openedBy(command);
    const sources = 'copiedFrom' in command ? command.copiedFrom?.values() : undefined;
    const sourceOf = (copy: Copy): Source | undefined => {
      if (!sources) return this.infer(command, copy, opened.get(identityOf(copy)));
      const from = sources.next().value;
      if (from === 'editor') return opened.get(identityOf(copy));
      return typeof from === 'number' ? this.storedVersions(copy).at(-1 - from)?.metadata : undefined;
    };
    const copies = copiesIn(command);
    const texts = textsOf(command).map((text, i) => filledIn(text, copies[i], sourceOf));
    return withTexts(command, texts);
  }

  /** Starts to keep the versions that these logged commands may have copied, because etcd compacts them. */
  follow(commands: readonly SimulationCommand[]): void {
    const { followedNames: names, followed } = this;
    const wasFollowing = names.size > 0;
    for (const { name } of commands.flatMap(copiesIn).flat()) names.add(name);
    if (wasFollowing || names.size === 0) return;
    this.cluster.onCommit(({ kv }, _, atUs) => {
      const object = kv.value as KubeObject | null;
      if (!object?.metadata?.name || !names.has(object.metadata.name)) return;
      if (!followed.has(kv.key)) followed.set(kv.key, []);
      if (followed.get(kv.key)!.push({ object, atUs }) > MAX_FOLLOWED_VERSIONS) followed.get(kv.key)!.shift();
    });
  }

  private infer(command: SimulationCommand, copy: Copy, opened: Source | undefined): Source | undefined {
    const versions =
      this.followed.get(this.keyOf(copy)) ?? this.storedVersions(copy).map((object) => ({ object, atUs: 0 }));
    const isMove = command.type === 'terminal' && command.terminal === ROLE_TERMINAL;
    const shownSinceUs = isMove ? this.cluster.nowUs - PAGE_LAG_US : undefined;
    const source = inferSource(copy, { opened, versions, shownSinceUs, drift: this.drift });
    const drift = Number(source?.resourceVersion) - Number(fieldOf(copy, 'resourceVersion'));
    if (!Number.isNaN(drift)) this.drift = drift;
    return source;
  }

  /** The generated values in the text that a save's editor opened, by `identityOf`. */
  private openedBy(command: SimulationCommand): Map<string, Source> {
    const opened = new Map<string, Source>();
    if (command.type !== 'editor') return opened;
    for (const copy of copiesInManifest(this.cluster.terminals.of(command.as).openedText(command.terminal))) {
      const values = Object.fromEntries(copy.fields.map(({ name, value }) => [name, value]));
      opened.set(identityOf(copy), { ...opened.get(identityOf(copy)), ...values });
    }
    return opened;
  }

  /** The versions that etcd hasn't compacted, oldest first. */
  private storedVersions(copy: Copy): KubeObject[] {
    const history = this.cluster.store.historyOf(this.keyOf(copy));
    return history.map(({ value }) => value as KubeObject).filter((object) => object?.metadata !== undefined);
  }

  private keyOf({ type, namespace, name }: Copy): string {
    const key = (prefix: string, isNamespaced: boolean): string =>
      `/registry/${prefix}/${isNamespaced ? `${namespace}/` : ''}${name}`;
    const builtIn = kinds.find(({ kind, resource }) => kind === type || resource === type);
    if (builtIn) return key(builtIn.etcdPrefix, builtIn.namespaced);
    const custom = this.cluster
      .objects('customresourcedefinitions')
      .find(({ spec }) => spec.names.kind === type || spec.names.plural === type)?.spec;
    return custom ? key(`${custom.group}/${custom.names.plural}`, custom.scope === 'Namespaced') : '';
  }
}

/** Replaces only the generated values, so that comments and layout stay. */
function filledIn(text: string, copies: readonly Copy[], sourceOf: (copy: Copy) => Source | undefined): string {
  const changes = copies.flatMap((copy): [GeneratedField, string][] => {
    const source = sourceOf(copy);
    return copy.fields.map((field) => [field, source?.[field.name] ?? field.value]);
  });
  let [result, end] = ['', 0];
  for (const [{ offset, value }, now] of changes.sort(([a], [b]) => a.offset - b.offset)) {
    result += text.slice(end, offset) + now;
    end = offset + value.length;
  }
  return result + text.slice(end);
}
