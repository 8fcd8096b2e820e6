import { createStore } from 'zustand/vanilla';
import { stormDayOf } from '../../../protocol/index.ts';
import type { OpenCluster } from './activity-switch.ts';
import { SCRIPTED } from '../navigation/navigation.ts';
import type { Store } from '../store.ts';

/** The fields of each kind of activity. A feature adds its kind by augmenting this interface. */
export interface ActivityKinds {
  /** The user works freely in the open cluster. */
  sandbox: object;
  /** The open session is the storm of a day, such as `2026-12-22`. A storm is part of the session format. */
  storm: { readonly day: string };
}

/** What the user is doing. */
export type Activity<Kind extends keyof ActivityKinds = keyof ActivityKinds> = {
  [K in Kind]: ActivityKinds[K] & {
    readonly kind: K;
    /** The key of the lesson that the guide shows, whatever the kind. */
    readonly lesson?: string;
  };
}[Kind];

/** An activity that the user has entered. */
export interface Entry {
  readonly activity: Activity;
  /** Whether the activity's cluster is still the open one. Without this, the activity lasts until it's ended. */
  readonly isOpen?: () => boolean;
  /** For a nested activity, what leaving it returns to. */
  readonly outer?: { readonly cluster: OpenCluster; readonly entry: Entry | undefined };
}

/** Tracks the current activity. The functions that also switch clusters are in `activity-switch.ts`. */
export class Activities {
  readonly state = createStore<Activity>()(() => ({ kind: 'sandbox' }));
  /** The last one is current. An earlier one remains only while a lesson has yet to replace its cluster. */
  private entries: readonly Entry[] = [];
  private readonly store: Store;

  constructor(store: Store) {
    this.store = store;
  }

  get current(): Activity {
    return this.state.getState();
  }

  /** Undefined if the user has entered no activity. */
  get entry(): Entry | undefined {
    return this.entries.at(-1);
  }

  /** Makes an activity the current one without changing the cluster. It replaces any lesson. */
  enter(entry: Entry): void {
    this.update([...this.withoutLesson(), entry]);
  }

  /** Ends the current activity if it shows a lesson. The cluster stays open. */
  endLesson(): void {
    this.update(this.withoutLesson());
  }

  /** Ends activities whose cluster was replaced. If none is left, the open session determines the activity. */
  update(entries = this.entries): void {
    this.entries = entries.filter(({ isOpen }) => isOpen?.() ?? true);
    const { seed, topology } = this.store.playback.getState();
    const day = topology && stormDayOf({ seed, topology });
    const hadLesson = hasLesson(this.current);
    this.state.setState(this.entry?.activity ?? (day ? { kind: 'storm', day } : this.state.getInitialState()), true);
    // The view belonged to the lesson's step.
    if (hadLesson && !hasLesson(this.current)) this.store.navigate({ view: 'cluster' }, SCRIPTED);
  }

  private withoutLesson(): Entry[] {
    return this.entries.filter(({ activity }) => !hasLesson(activity));
  }
}

export const hasLesson = ({ lesson }: Activity): boolean => lesson !== undefined;
