import { createStore } from 'zustand/vanilla';
import type { Rect } from '../../kit/look/geometry.ts';

/** A node in the grid, and optionally the slot of a pod on it. */
export interface Spot {
  readonly node: string;
  readonly pod?: number;
}

/** The interaction state of a large cluster. Nodes are identified by name. */
export interface LargeClusterView {
  readonly hovered: Spot | null;
  /** What has the keyboard focus. */
  readonly focused: Spot | null;
  /** The nodes that are selected to be dragged or powered off together. */
  readonly picked: ReadonlySet<string>;
  /** The selection rectangle while it is being dragged, in stage pixels. */
  readonly frame: Rect | null;
  /** The visible nodes, while the view is zoomed in and the camera is idle. */
  readonly near: readonly string[];
  /** The zoom when the camera was last idle. */
  readonly zoom: number;
}

export const createLargeClusterView = () =>
  createStore<LargeClusterView>()(() => ({
    hovered: null,
    focused: null,
    picked: new Set(),
    frame: null,
    near: [],
    zoom: 1,
  }));
export type LargeClusterViewStore = ReturnType<typeof createLargeClusterView>;

export const sameSpot = (a: Spot | null, b: Spot | null): boolean => a?.node === b?.node && a?.pod === b?.pod;
