// A view offers a `Figure`, `fit` turns it into a `Drawing`, which is plain data, and `Picture` renders that.
// Coordinates are CSS pixels at zoom 1, from the view's top left corner.
import type { LucideIcon } from 'lucide-react';
import type { Point, Rect } from '../../kit/look/geometry.ts';
import type { Target } from '../../state/index.ts';
import type { Tone } from '../../ui/index.ts';
import { type StagePart } from '../../../protocol/teaching/stage-names.ts';

export type { Point, Rect };

/** A color token from tokens.css, or the color of a workload's version (`versionOf`). Tones are only for states. */
export type Paint =
  | Tone
  | `${Tone}-${'fill' | 'soft'}`
  | `ink${'' | '-soft' | '-faint'}`
  | `accent${'' | '-soft' | '-edge'}`
  | `edge${'' | '-strong'}`
  | `on-${'accent' | 'color' | 'wait-fill'}`
  /** Hatching, only for the fill of a box or a pill. */
  | 'no-power'
  | 'ground'
  | 'card'
  | 'well'
  | 'wire'
  | `workload:${string}`
  /** A version's paler color, for charts. */
  | `tint:${string}`;

export interface Font {
  /** Default: 13. */
  readonly size?: 12 | 13 | 15 | 18;
  readonly bold?: boolean;
  /** For whatever Kubernetes would print. */
  readonly mono?: boolean;
}

/** The width of a line of text. */
export type Measure = (text: string, font: Font) => number;

/** The space that a view has. A drawing is never wider. If it is taller, it doesn't fit. */
export interface Room {
  readonly width: number;
  readonly height: number;
  readonly measure: Measure;
}

export interface Style {
  readonly fill?: Paint;
  readonly stroke?: Paint;
  /** Default: 1.5. */
  readonly strokeWidth?: number;
  readonly dashed?: boolean;
  readonly opacity?: number;
}

/**
 * A `document` is an API object that only describes something, such as an Ingress or a ConfigMap. A dashed `pill` is a
 * Service, a `disk` is a disk or etcd, a `folder` is a volume, and a `pointer` is a load balancer.
 */
export type Outline = 'box' | 'pill' | 'document' | 'disk' | 'folder' | 'pointer';

export interface ShapeItem extends Rect, Style {
  readonly kind: 'shape';
  readonly outline: Outline;
  /** For a box. Default: 10. */
  readonly radius?: number;
}

export interface LineStyle extends Style {
  /** Joins the points with S-curves that leave and arrive along this axis. */
  readonly curve?: 'x' | 'y';
  /** Rounds its corners, so that a branch looks different from a crossing. */
  readonly isRounded?: boolean;
  readonly arrow?: boolean;
  /** Moves its dashes toward its end while the clock runs. */
  readonly flows?: boolean;
  /** A chart's axis, cursor or grid line, which connects nothing and may cross pods. */
  readonly isGuide?: boolean;
  /** Extends the thing that it is in along a line. It is visible only while that has the pointer or the focus. */
  readonly isHalo?: boolean;
}

/** With `fill`, the points enclose an area. */
export interface LineItem extends LineStyle {
  readonly kind: 'line';
  readonly points: readonly Point[];
}

export interface TextItem extends Rect, Font {
  readonly kind: 'text';
  readonly text: string;
  readonly paint?: Paint;
  readonly struck?: boolean;
}

export interface IconItem extends Rect {
  readonly kind: 'icon';
  readonly icon: LucideIcon;
  readonly paint?: Paint;
}

/** Something that takes the focus, and explains itself on hover and focus. With `onPress` it is a button. */
export interface Thing extends Rect {
  /** Its accessible name, such as "Service shop". */
  readonly name: string;
  readonly description?: string;
  /** What a click selects, and what its context menu acts on. */
  readonly target?: Target;
  /** What a lesson's choice calls it, if it's neither an object nor a component. */
  readonly part?: StagePart;
  readonly onPress?: (event: { readonly currentTarget: Element }) => void;
  /** False if the drawing itself shows the description while the thing has the pointer or the focus. */
  readonly hasTooltip?: boolean;
  /** For a button that toggles. */
  readonly isPressed?: boolean;
  /** A button that shows nothing of the cluster. Figures leave it out. */
  readonly isControl?: boolean;
}

export interface ThingItem extends Thing {
  readonly kind: 'thing';
  readonly children: readonly Item[];
}

/** How a pod is filled. `dead`: its node has no power. `gone`: it has been deleted. */
export type PodState = Tone | 'unreachable' | 'dead' | 'gone';

export interface PodItem extends Rect {
  readonly kind: 'pod';
  readonly key: string;
  readonly name: string;
  readonly version: string;
  readonly state: PodState;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
  readonly description: string;
  /** Draws only its outline, for a pod with things inside it. */
  readonly isOpen: boolean;
  readonly part?: StagePart | undefined;
  readonly children: readonly Item[];
}

export type Item = ShapeItem | LineItem | TextItem | IconItem | ThingItem | PodItem;

/** What a drawing can leave out. `details` are parts of the picture that have no better name. */
export type Omission = 'nodes' | 'workloads' | 'pods' | 'containers' | 'keys' | 'files' | 'rules' | 'steps' | 'details';

export interface Drawing {
  readonly width: number;
  /** The upper edge of its highest item. */
  readonly top: number;
  /** The lower edge of its lowest item. */
  readonly height: number;
  readonly omitted: Readonly<Partial<Record<Omission, number>>>;
  /** From back to front. */
  readonly items: readonly Item[];
  /** The drawing's text equivalent, as sentences. */
  readonly sentences: readonly string[];
}

/** One way to draw a figure. It starts at the top, and may stretch to use the room's height. */
export interface Level {
  /** The width that its arrangement needs. */
  readonly minWidth?: number;
  /** For a level that can draw only the most important of its things, the subject first. */
  readonly counts?: { readonly least: number; readonly most: number };
  /** Draws `count` things, and reports whatever it leaves out with `Sheet.omit`. */
  readonly draw: (room: Room, count: number) => Drawing;
}

/** What a view offers to the fitter. */
export interface Figure {
  /** What it is about. The scale stays steady for as long as this does. */
  readonly subject: string;
  /** Richest first. The first one for any width leaves nothing out, and the last is little more than the subject. */
  readonly levels: readonly Level[];
}
