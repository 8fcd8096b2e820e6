import { podCodes } from '../../../protocol/index.ts';
import type { NodeMood } from '../../state/large-cluster/node-mood.ts';
import type { Tone } from '../../ui/index.ts';

/** The tone of each `PodCode`. */
export const toneOfCode: readonly Tone[] = Object.entries(podCodes).reduce<Tone[]>((tones, [name, code]) => {
  tones[code] =
    ({ ready: 'ok', failing: 'bad', failed: 'bad', succeeded: 'done', terminating: 'done' }[name] as
      Tone | undefined) ?? 'wait';
  return tones;
}, []);

type Rgb = readonly [number, number, number];
const tones: readonly Tone[] = ['ok', 'wait', 'bad', 'lost', 'done'];
export const SHADES = 24;
export const BLENDS = 12;

/** The current theme's colors, as CSS strings and as packed pixels. */
export interface Colours {
  readonly css: Readonly<Record<string, string>>;
  /** Pod colors, indexed by `code`, or by `16 + code` on a lost node. */
  readonly pods: Uint32Array;
  readonly edge: number;
  /** The fill and hatch colors for each node state. */
  readonly bodies: Readonly<Record<NodeMood, readonly [number, number]>>;
  /** Node colors by the share of its resources that is requested, from none to all. */
  readonly shades: Uint32Array;
  /** The background of a healthy node, from zoomed out to zoomed in. */
  readonly blends: Uint32Array;
  readonly bad: number;
}

const names = [
  'card',
  'well',
  'ground',
  'edge',
  'edge-strong',
  'ink',
  'ink-soft',
  'ink-faint',
  'accent',
  'accent-soft',
  'font-mono',
  'font-sans',
  ...tones.flatMap((tone) => [tone, `${tone}-fill`, `${tone}-soft`]),
  ...Array.from({ length: 8 }, (_, index) => `owner-${index}`),
];

export function readColours(element: Element): Colours {
  const style = getComputedStyle(element);
  const css = Object.fromEntries(names.map((name) => [name, style.getPropertyValue(`--${name}`).trim()]));
  const of = (name: string): Rgb => rgbOf(css[name]!);
  const card = of('card');
  const pods = new Uint32Array(32);
  for (const [code, tone] of toneOfCode.entries()) {
    // Most pods are healthy, so their color is muted to make problems stand out.
    pods[code] = packed(tone === 'ok' ? mix(of('ok-fill'), card, 0.3) : of(`${tone}-fill`));
    pods[16 + code] = packed(tone === 'bad' ? of('bad-fill') : mix(of('lost-fill'), card, 0.25));
  }
  const hatched = (tone: Tone, share: number): readonly [number, number] => [
    packed(of(`${tone}-soft`)),
    packed(mix(of(tone), of(`${tone}-soft`), share)),
  ];
  return {
    css,
    pods,
    edge: packed(of('edge')),
    bodies: {
      well: [packed(card), packed(card)],
      joining: hatched('done', 0.55),
      cordoned: hatched('wait', 0.35),
      notReady: hatched('bad', 0.2),
      lost: hatched('lost', 0.2),
    },
    shades: Uint32Array.from({ length: SHADES }, (_, index) =>
      packed(mix(of('ok-fill'), card, 0.86 - (0.72 * index) / (SHADES - 1))),
    ),
    blends: Uint32Array.from({ length: BLENDS }, (_, index) => packed(mix(of('ok-soft'), card, index / (BLENDS - 1)))),
    bad: packed(of('bad-fill')),
  };
}

/** Parses `#rrggbb`, or `#rgb` as the minifier writes it. */
function rgbOf(hex: string): Rgb {
  const value = parseInt(hex.length === 4 ? hex.replace(/\w/g, '$&$&').slice(1) : hex.slice(1), 16);
  return [value >> 16, (value >> 8) & 255, value & 255];
}

/** Blends two colors. `share` is the weight of `b`. */
const mix = (a: Rgb, b: Rgb, share: number): Rgb =>
  [0, 1, 2].map((index) => Math.round(a[index]! * (1 - share) + b[index]! * share)) as unknown as Rgb;

/** Packs a color for `ImageData` on a little-endian CPU, with red in the lowest byte. */
const packed = ([red, green, blue]: Rgb): number => (0xff000000 | (blue << 16) | (green << 8) | red) >>> 0;
