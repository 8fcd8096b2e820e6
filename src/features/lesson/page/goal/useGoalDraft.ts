import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { HOME } from '../../../../app/state/commands/home.ts';
import { keepEdit, unsavedEdit } from '../../../../app/panels/terminal/unsaved-edits.ts';
import { isPast, store } from '../../../../app/state/index.ts';
import { Interrupted } from '../../../../app/state/session/index.ts';
import { when } from '../../../../app/state/time/waiting.ts';
import type { CommandResult, SimulationCommand } from '../../../../protocol/index.ts';
import {
  applied,
  applyCommands,
  driftOf,
  fileText,
  following,
  freshDraft,
  isPending,
  isReadable,
  objectsText,
  type Draft,
} from '../../logic/manifest/draft.ts';
import type { GoalManifest } from '../../logic/schema.ts';
import { hasMistake } from './useMistake.ts';

/** How often the text follows its source, in real time. */
const FOLLOW_MS = 300;

interface DraftState extends Draft {
  readonly isPending: boolean;
  /** See `driftOf`. */
  readonly drift: readonly string[];
}

function keptDraft(id: string): Draft {
  try {
    const { base, text, conflicts } = JSON.parse(unsavedEdit(id) ?? '{}') as Draft;
    if ([base, text, ...conflicts].every((one) => typeof one === 'string')) return { base, text, conflicts };
  } catch {
    // Nothing usable was stored.
  }
  return freshDraft('');
}

function clockMoved(): Promise<void> {
  const { nowUs } = store().playback.getState();
  return when(store(), (playback) => playback.nowUs !== nowUs);
}

/** The text in a goal's editor. Edits that aren't applied survive Back and a reload. */
class GoalDraft {
  readonly state;
  /** The source when the editor opened. */
  original = '';
  private readonly manifest: GoalManifest;
  private readonly id: string;
  private isApplying = false;
  private edits = 0;
  /** Without a stored text of its own, it must not remove one from another tab or from a backup. */
  private isKept: boolean;

  constructor(manifest: GoalManifest, id: string) {
    this.manifest = manifest;
    this.id = id;
    const draft = keptDraft(id);
    this.original = draft.base;
    this.isKept = unsavedEdit(id) !== undefined;
    this.state = createStore<DraftState>()(() => ({ ...draft, isPending: false, drift: [] }));
  }

  edit(text: string): void {
    if (text !== this.state.getState().text) this.edits++;
    this.show({ ...this.state.getState(), text });
  }

  /** Discards the learner's edits once the cluster is `rewound`, unless they have typed again meanwhile. */
  async reset(rewound?: Promise<void>): Promise<void> {
    const { edits } = this;
    await rewound;
    const source = await this.source();
    if (source !== undefined && edits === this.edits) this.show(freshDraft(source));
    // A rewind stops 1 µs before the step, when an object that the step waited for may not exist yet.
    if (rewound) await clockMoved().then(() => this.follow());
  }

  async follow(): Promise<void> {
    const source = await this.source();
    if (source === undefined || this.isApplying) return;
    this.original ||= source;
    this.show(following(this.state.getState(), source));
  }

  /** Does nothing if there is a conflict that the learner hasn't seen. `send` runs the command that has the result. */
  async apply(send: (command: SimulationCommand) => Promise<CommandResult | undefined>): Promise<void> {
    // A command would be lost with the branch that a rewind is replacing.
    if (store().playback.getState().progress) return;
    const before = this.state.getState();
    store().storyPlayer.over();
    store().toPresent();
    await this.follow();
    const { text, conflicts, drift } = this.state.getState();
    if (this.isApplying || conflicts.length + drift.length > before.conflicts.length + before.drift.length) return;
    // An invalid text hasn't followed the cluster, and kubectl would apply its valid objects.
    if (!isReadable(text)) return void (await send({ type: 'apply', manifest: text, dryRun: 'client' }));
    this.isApplying = true;
    try {
      // A mistake in one object must not leave the others applied.
      const isRisky = /^---/m.test(text) && (await hasMistake(text));
      if (isRisky && (await send({ type: 'apply', manifest: text, dryRun: 'server' }))?.exitCode !== 0) return;
      const commands = applyCommands(this.manifest, text, store().world.tables);
      for (const command of commands.slice(0, -1)) await store().act(command);
      const result = await send(commands.at(-1)!);
      // It was interrupted, and the clock may now be paused.
      if (!result) return;
      // A command's result can arrive before the frame that has its changes.
      await clockMoved();
      if (this.manifest.file !== undefined) this.show({ base: text, text: this.state.getState().text, conflicts: [] });
      else if (result.exitCode === 0 && this.state.getState().text === text)
        this.show(applied(this.manifest, store().world.tables, text));
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
    } finally {
      this.isApplying = false;
    }
  }

  /** Undefined while the page doesn't have the cluster's present. */
  private async source(): Promise<string | undefined> {
    const { playback, world, session } = store();
    if (isPast(playback.getState()) || playback.getState().progress) return undefined;
    const { file } = this.manifest;
    if (file === undefined) return objectsText(this.manifest, world.tables, this.state.getState().base);
    const answer = await session.ask({ about: 'files' }).catch(() => undefined);
    return answer && fileText(answer.files, `${HOME}/${file}`);
  }

  private show({ base, text, conflicts }: Draft): void {
    const { tables } = store().world;
    const pending = isPending(this.manifest, { base, text, conflicts }, tables);
    const draft = { base, text, conflicts: pending ? conflicts : [] };
    const next = { ...draft, isPending: pending, drift: this.manifest.file ? driftOf(text, tables) : [] };
    if (JSON.stringify(next) === JSON.stringify(this.state.getState())) return;
    this.state.setState(next);
    const isEdited = pending && text !== base;
    if (isEdited || this.isKept) keepEdit(this.id, isEdited ? JSON.stringify(draft) : undefined);
    this.isKept = isEdited;
  }
}

/** `id` identifies the goal in storage. Neither argument may change. */
export function useGoalDraft(manifest: GoalManifest, id: string): DraftState & { readonly draft: GoalDraft } {
  const [draft] = useState(() => new GoalDraft(manifest, id));
  useEffect(() => {
    void draft.follow();
    const timer = setInterval(() => void draft.follow(), FOLLOW_MS);
    return () => clearInterval(timer);
  }, [draft]);
  return { ...useStore(draft.state), draft };
}
