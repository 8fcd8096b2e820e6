import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { HOME } from '../../../../app/state/commands/home.ts';
import { keepEdit, unsavedEdit } from '../../../../app/panels/terminal/unsaved-edits.ts';
import { isPast, store } from '../../../../app/state/index.ts';
import { inTurn } from '../../../../app/state/commands/act.ts';
import { Interrupted } from '../../../../app/state/session/index.ts';
import { isLoaded, when, whenLoaded } from '../../../../app/state/time/waiting.ts';
import { memoized } from '../../../../protocol/collections.ts';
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
import type { Player } from '../player/player.ts';
import { hasMistake } from './useMistake.ts';

/** How often the text follows its source, in real time. */
const FOLLOW_MS = 300;

type Send = (command: SimulationCommand) => Promise<CommandResult | undefined>;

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

/** The text in a goal's editor. Edits that aren't applied survive Back and a reload, and all survive a rewind. */
class GoalDraft {
  readonly state;
  /** The source when the editor opened. */
  original = '';
  private readonly player: Player;
  private readonly manifest: GoalManifest;
  /** Identifies the goal in storage. */
  private readonly id: string;
  private isApplying = false;
  /** The last Apply, until it has ended. */
  private applying: { readonly text: string; readonly ended: Promise<void> } | undefined;
  /** The text as the learner last left it, without what it has taken over from the source since. */
  private typed: string | undefined;
  /** The branch of the timeline that `base` is from. */
  private branch: number | undefined;
  /** The length of the log with the last Apply. A shorter log no longer has that text. */
  private appliedLength = 0;
  /** Without a stored text of its own, it must not remove one from another tab or from a backup. */
  private isKept: boolean;

  constructor(player: Player, manifest: GoalManifest) {
    this.player = player;
    this.manifest = manifest;
    this.id = JSON.stringify([player.lesson.session.seed, player.step!.id]);
    const draft = keptDraft(this.id);
    this.original = draft.base;
    if (draft.text !== draft.base) this.typed = draft.text;
    this.isKept = unsavedEdit(this.id) !== undefined;
    this.state = createStore<DraftState>()(() => ({ ...draft, isPending: false, drift: [] }));
  }

  edit(text: string): void {
    if (text !== this.state.getState().text) this.typed = text;
    this.show({ ...this.state.getState(), text });
  }

  /** Discards the edits that aren't applied, unless the learner types again before the source arrives. */
  async reset(): Promise<void> {
    const { typed } = this;
    await whenLoaded(store());
    const source = await this.source();
    if (source === undefined || typed !== this.typed) return;
    this.typed &&= source;
    this.show(freshDraft(source));
  }

  async follow(): Promise<void> {
    const source = await this.source();
    const visit = this.player.visits.at(-1);
    if (source === undefined || !visit || this.isApplying || this.player.isRewinding) return;
    const { branch, nowUs } = store().playback.getState();
    // What was applied before the editor opened may have been typed in it.
    const { length } = store().session.file.commands;
    if (this.original === '' && visit.acted) [this.typed, this.appliedLength] = [this.typed ?? source, length];
    this.original ||= source;
    const isRewound = (!visit.acted || length < this.appliedLength) && branch !== this.branch;
    // A rewind stops 1 µs before the step, when an object that the step waited for may not exist yet.
    if (nowUs > visit.us) this.branch = branch;
    const kept = { base: source, text: this.typed ?? source, conflicts: [] };
    this.show(isRewound ? kept : following(this.state.getState(), source));
  }

  /** Does nothing if there is a conflict that the learner hasn't seen. `send` runs the command that has the result. */
  apply(send: Send): Promise<void> {
    const [{ text }, last] = [this.state.getState(), this.applying];
    if (last?.text === text) return last.ended;
    const next = last ? last.ended.then(() => this.applyInTurn(send)) : this.applyInTurn(send);
    const ended = next.finally(() => void (this.applying?.ended === ended && (this.applying = undefined)));
    return (this.applying = { text, ended }).ended;
  }

  private async applyInTurn(send: Send): Promise<void> {
    store().storyPlayer.over();
    store().toPresent();
    try {
      // The commands depend on the cluster, so they're made only when it's their turn.
      const [before, { step }] = [this.state.getState(), this.player];
      const isAtGoal = (): boolean => this.player.step === step;
      await inTurn(store(), { type: 'apply', manifest: before.text }, () => this.applyNow(before, send), isAtGoal);
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
    }
  }

  private async applyNow(before: DraftState, send: Send): Promise<void> {
    await this.follow();
    const { text, conflicts, drift } = this.state.getState();
    if (conflicts.length + drift.length > before.conflicts.length + before.drift.length) return;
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
      this.appliedLength = store().session.file.commands.length;
      // It was interrupted, and the clock may now be paused.
      if (!result) return;
      // A command's result can arrive before the frame that has its changes.
      await clockMoved();
      const latest = this.state.getState().text;
      if (this.manifest.file !== undefined) this.show({ base: text, text: latest, conflicts: [] });
      else if (result.exitCode === 0)
        this.show({ ...applied(this.manifest, store().world.tables, text), ...(latest !== text && { text: latest }) });
    } finally {
      this.isApplying = false;
    }
  }

  /** Undefined while the page doesn't have the cluster's present. */
  private async source(): Promise<string | undefined> {
    const { playback, world, session } = store();
    if (isPast(playback.getState()) || !isLoaded(store())) return undefined;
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

const drafts = memoized((_player: Player) => new Map<string, GoalDraft>());

/** A solved goal has no editor, and Undo brings it back with its text. Starting over opens another session. */
function draftOf(player: Player, manifest: GoalManifest): GoalDraft {
  const [all, key] = [drafts(player), `${store().session.saved.present} ${player.step!.id}`];
  if (!all.has(key)) all.set(key, new GoalDraft(player, manifest));
  return all.get(key)!;
}

/** The arguments must not change. */
export function useGoalDraft(player: Player, manifest: GoalManifest): DraftState & { readonly draft: GoalDraft } {
  const [draft] = useState(() => draftOf(player, manifest));
  useEffect(() => {
    void draft.follow();
    const timer = setInterval(() => void draft.follow(), FOLLOW_MS);
    return () => clearInterval(timer);
  }, [draft]);
  return { ...useStore(draft.state), draft };
}
