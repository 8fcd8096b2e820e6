import type { ComponentType } from 'react';
import type { components } from '../../i18n/en/components.ts';

/** The text on a component's card. */
export interface ComponentText {
  /** Shown instead of the component's id. */
  readonly title?: string;
  /** A short name for narrow cards. Defaults to the id. */
  readonly short?: string;
  readonly role: string;
  /** The role on a card that has no room for all of it. */
  readonly shortRole?: string;
}

export interface InsideProps {
  /** The component's actor ID. Pass it to `useInspection` for its state, or to `useDetails` for on-demand details. */
  readonly actor: string;
}

/**
 * Describes a component on the stage. To add one, create its file and list it in `index.ts`. The layout, wires,
 * keyboard navigation, text view, legend, command palette and inspector all read that list.
 */
export interface ComponentDescriptor {
  /** The component's name in the simulation. */
  readonly id: string;
  /**
   * Where it is drawn. `above`: above the API server, with a wire to it. `door`: it is the API server. `node`: as a
   * daemon on each node. `outside`: outside the cluster, under the nodes. `own`: in a custom position.
   */
  readonly place: 'above' | 'door' | 'node' | 'outside' | 'own';
  /** Its key in the `components` and `componentHelp` text namespaces. */
  readonly textKey: keyof typeof components;
  /** Whether the stage's legend introduces it. Set only for the few components that beginners see first. */
  readonly introduced?: boolean;
  /** Whether it is shown even without a process of that name, as kubectl is. */
  readonly always?: boolean;
  /** Renders its current activity in place of its role, or the given role when it is idle. */
  readonly Now?: ComponentType<NowProps>;
  /** Rendered next to its name. */
  readonly Aside?: ComponentType<{ readonly actor: string }>;
  /** A custom inspector view, for state that a list of names and values doesn't show well. */
  readonly Inside?: ComponentType<InsideProps>;
  /** Whether it can't be frozen, crashed or stopped. `outside` components must set this to false to allow faults. */
  readonly unbreakable?: boolean;
}

export interface NowProps {
  readonly actor: string;
  readonly role: string;
}
