import { notSimulatedNote } from '../../contracts/support.ts';
import type { Actor, Engine } from '../../engine/index.ts';

/**
 * Notes about settings that a component has started with, but that aren't simulated. A component starts some time after
 * its file was edited, so a terminal prints them when its next command ends. Each note is printed once.
 */
class SettingNotes {
  private readonly known = new Set<string>();
  private readonly pending: string[] = [];

  add(note: string): void {
    if (!this.known.has(note)) this.pending.push(note);
    this.known.add(note);
  }

  take(): string[] {
    return this.pending.splice(0);
  }
}

const byEngine = new WeakMap<Engine, SettingNotes>();

export function settingNotesOf(engine: Engine): SettingNotes {
  if (!byEngine.has(engine)) byEngine.set(engine, new SettingNotes());
  return byEngine.get(engine)!;
}

/** Tells the terminal that a component ignores a setting, such as `--profiling=false`. Returns the line for its log. */
export function reportIgnored({ engine, component }: Actor, setting: string): string {
  settingNotesOf(engine).add(notSimulatedNote(`${component}'s ${setting}`));
  return `Kubeglass doesn't simulate ${setting}, so it has no effect.`;
}
