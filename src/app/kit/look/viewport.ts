import type { Size } from './geometry.ts';

/** How a stage of a given size on the screen is divided. */
export interface Viewport {
  /** CSS pixels per stage pixel. It is never below 1, so text keeps at least the size that the style sheet gives it. */
  readonly zoom: number;
  /** The space on the left and right of the content, in CSS pixels. */
  readonly margin: number;
  /** The height of the strip at the bottom for the tray, the legends and the view buttons, in CSS pixels. */
  readonly toolbar: number;
  /** What is left for the content, in stage pixels. */
  readonly size: Size;
  /** Whether it's on a projector, where the nodes stay side by side however little room large text leaves. */
  readonly isProjected: boolean;
}

/** Sizes up to which the stage is drawn at zoom 1. A larger stage is magnified, more so for a projector. */
const NATURAL = { width: 1060, height: 790 };
/** A few nodes need less room, so a laptop draws them with 14 px text. */
export const NATURAL_FOR_FEW = { width: 790, height: 496 };
export const MAX_ZOOM_FOR_FEW = 2;
/** One node under a folded control plane. */
export const CLOSE_UP = { width: 540, height: 330 };
/** A few nodes under a folded control plane. */
export const NODES_ONLY = { width: 660, height: 400 };
/** Three control plane nodes beside etcd, above one row of worker nodes. */
export const REPLICATED = { width: 920, height: 584 };
const PRESENTED = { width: 720, height: 560 };

/** The space between the view's tabs and the content, in CSS pixels. */
export const TOP_MARGIN = 3;

/** The size of the stage's smallest text at zoom 1, in CSS pixels. */
const STAGE_TEXT = 12;

/**
 * The smallest text of a presentation in a window of this size, in CSS pixels: 16 at 768p and 20 at 1080p. A window
 * narrower than 1024 px isn't on a projector, so it gets less.
 */
export const presentedTextSize = ({ width, height }: Size): number =>
  Math.max(STAGE_TEXT, Math.min(width / 64, Math.max(16, height / 54, Math.min(20, width / 96))));

/** The least zoom, which gives the smallest text the size `minText`. */
export const leastZoom = (minText = STAGE_TEXT): number => Math.ceil((100 * minText) / STAGE_TEXT) / 100;

/** How much a room magnifies a drawing that fills it at any scale. */
export const naturalScale = ({ width, height }: Size): number => Math.max(1, Math.min(width / 930, height / 540));

/** A stage of this size has wider margins, and the closed tray beside its tabs instead of under the cluster. */
export const LARGE_STAGE = { width: 880, height: 300 };

export const isLargeStage = ({ width, height }: Size, minText?: number): boolean =>
  !minText && width >= LARGE_STAGE.width && height >= LARGE_STAGE.height;

/** The height of the bottom strip with buttons in it, and with only text, in CSS pixels. */
const STRIP = { buttons: 28, text: 16 };

/**
 * `minText` is the `presentedTextSize` while presenting. The layout then drops detail or scrolls to keep it. The
 * bottom strip is low unless it `hasButtons`. `natural` is the size that a special picture needs at zoom 1.
 */
export function viewportOf(
  { width, height }: Size,
  minText: number | undefined,
  hasButtons = true,
  hasFewNodes = false,
  natural?: Size,
): Viewport {
  const base = natural ?? (minText ? PRESENTED : hasFewNodes ? NATURAL_FOR_FEW : NATURAL);
  const zoom = Math.max(
    leastZoom(minText),
    Math.min(width / base.width, height / base.height, minText ? 3 : hasFewNodes || natural ? MAX_ZOOM_FOR_FEW : 1.5),
  );
  const margin = width < 560 ? 6 : isLargeStage({ width, height }, minText) ? 16 : 10;
  const toolbar = height < 170 ? 0 : hasButtons ? STRIP.buttons : STRIP.text;
  const size = {
    width: Math.max(280, Math.floor((width - 2 * margin) / zoom)),
    height: Math.floor((height - toolbar - TOP_MARGIN - 2) / zoom),
  };
  return { zoom, margin, toolbar, size, isProjected: minText !== undefined && minText > STAGE_TEXT };
}
