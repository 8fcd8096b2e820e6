import { type PodFamily, podCodes } from '../../../protocol/index.ts';
import { parseTime, SECOND_US } from '../../../protocol/time.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { viewUs, type Store } from '../../state/index.ts';
import { isLostState, moodOf, type NodeMood, toneOfMood } from '../../state/large-cluster/node-mood.ts';
import { daemonsOf } from '../layout/route.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { shorten } from '../../kit/names/short-names.ts';
import { HUES } from '../../kit/look/workload-colors.ts';
import { visitCells, type Camera, type Scene } from './camera.ts';
import { toneOfCode } from './colours.ts';
import { lettersOn, type CellLook } from './levels.ts';

/** The sizes, in screen pixels, from which a pod shows its name and its status text. */
const NAMED_POD = 54;
const TALL_POD = 34;
const WORDY_POD = 76;
/** From this width, in screen pixels, a node lists its daemons. */
const WIDE_CELL = 400;

/** The status text for a pod whose full object isn't loaded. */
const codeWords: Readonly<Record<number, string>> = {
  [podCodes.pending]: 'Pending',
  [podCodes.creating]: 'ContainerCreating',
  [podCodes.notReady]: 'Running',
  [podCodes.ready]: 'Running',
  [podCodes.failing]: 'Error',
  [podCodes.succeeded]: 'Completed',
  [podCodes.terminating]: 'Terminating',
  [podCodes.failed]: 'Error',
};

/** When space is tight, keep the end of a name, which is the part that differs. */
const nameFor = (name: string, most: number): string =>
  most < 10 ? name.slice(-Math.min(most, 5)) : shorten(shortPodName(name), (text) => text.length <= most, 1 - 6 / most);

/** The label for each node state. */
export type MoodWords = Readonly<Record<NodeMood, string>>;
type Css = Readonly<Record<string, string>>;

/** Draws the text of a large cluster when zoomed in, on top of the shapes from `Pixels`. */
export class Cards {
  private readonly store: Store;
  words: MoodWords;
  /** While presenting, the smallest text in screen pixels. What doesn't fit at that size is left out. */
  minText = 0;

  constructor(store: Store, words: MoodWords) {
    this.store = store;
    this.words = words;
  }

  paint(context: CanvasRenderingContext2D, scene: Scene, camera: Camera, look: CellLook): void {
    const { ratio } = camera;
    context.textBaseline = 'alphabetic';
    visitCells(scene, camera, look, (node, left, top, right, bottom) => {
      const [width, height] = [(right - left) / ratio, (bottom - top) / ratio];
      context.setTransform(ratio, 0, 0, ratio, left, top);
      const mood = moodOf(scene.largeCluster.state[node]!);
      if (mood !== 'well' && mood !== 'joining') this.frame(context, scene.colours.css, mood, width, height);
      context.globalAlpha = look.letters;
      this.head(context, scene, node, mood, width, look);
      context.globalAlpha = 1;
      if (look.podWidth >= NAMED_POD) this.pods(context, scene, node, look);
    });
  }

  private frame(context: CanvasRenderingContext2D, css: Css, mood: NodeMood, width: number, height: number): void {
    context.beginPath();
    context.roundRect(1, 1, width - 2, height - 2, Math.min(12, width * 0.05));
    context.lineWidth = 2;
    context.setLineDash(mood === 'lost' ? [6, 4] : []);
    context.strokeStyle = css[`${toneOfMood[mood]}-fill`]!;
    context.stroke();
    context.setLineDash([]);
  }

  /** Draws a node's name, status and resource requests. */
  private head(
    context: CanvasRenderingContext2D,
    { largeCluster, colours: { css } }: Scene,
    node: number,
    mood: NodeMood,
    width: number,
    { pad, head }: CellLook,
  ): void {
    const { name, cpu, memory } = largeCluster.nodeNow(node);
    const { minText } = this;
    const size = Math.max(minText, Math.min(14, 8 + width * 0.016));
    const [left, baseline] = [pad + 3, pad + size];
    context.fillStyle = css['ink']!;
    context.font = `600 ${size}px ${css['font-mono']}`;
    const room = width - 2 * left - context.measureText(name).width;
    if ((minText > 0 && room < 0) || head < minText) return;
    context.fillText(name, left, baseline);
    const tone = toneOfMood[mood];
    context.fillStyle = css[tone]!;
    context.font = `600 ${Math.max(minText, size - 2)}px ${css['font-sans']}`;
    context.textAlign = 'right';
    if (context.measureText(this.words[mood]).width + 6 < room)
      context.fillText(this.words[mood], width - left, baseline);
    context.textAlign = 'left';
    if (minText) return;
    const barWidth = (width - 2 * left - 10) / 2;
    if (head > 30)
      for (const [index, share] of [cpu, memory].entries())
        bar(
          context,
          css,
          [left + index * (barWidth + 10), baseline + 9, barWidth],
          index === 0 ? 'cpu' : 'mem',
          share,
          tone,
        );
    if (width >= WIDE_CELL) this.daemons(context, css, name, left, baseline + 29, width);
  }

  /** Draws a node's daemons and the age of its Lease, if their records are loaded. */
  private daemons(
    context: CanvasRenderingContext2D,
    css: Css,
    node: string,
    left: number,
    baseline: number,
    width: number,
  ): void {
    const { world, playback } = this.store;
    let x = left;
    context.font = `10.5px ${css['font-mono']}`;
    for (const component of daemonsOf(world.get('machines', node))) {
      const state = world.get('actors', `${node}/${component}`)?.state;
      if (state === undefined) return;
      const text = `${{ running: '●', frozen: '❄', stopped: '✕' }[state]} ${component}`;
      context.fillStyle = css[{ running: 'ink-soft', frozen: 'accent', stopped: 'lost' }[state]]!;
      context.fillText(text, x, baseline);
      x += context.measureText(text).width + 14;
    }
    const ageUs =
      viewUs(playback.getState()) -
      parseTime(world.object(`leases/kube-node-lease/${node}`)?.object['spec']?.renewTime);
    if (Number.isNaN(ageUs)) return;
    context.fillStyle = css[ageUs > 14_000_000 ? 'lost' : 'ink-soft']!;
    context.textAlign = 'right';
    context.fillText(`Lease ${Math.max(0, Math.floor(ageUs / SECOND_US))} s`, width - left, baseline);
    context.textAlign = 'left';
  }

  private pods(
    context: CanvasRenderingContext2D,
    { largeCluster, colours: { css } }: Scene,
    node: number,
    look: CellLook,
  ): void {
    const { stride, slots } = largeCluster.seats;
    const lost = isLostState(largeCluster.state[node]!);
    const least = Math.max(1, this.minText / 10.5);
    const letters = Math.max(least, lettersOn(look.podHeight));
    const isNamed = look.podWidth >= NAMED_POD * least && look.podHeight >= this.minText * 1.7;
    for (let place = 0, at = node * stride; place < stride; place++, at++) {
      const slot = slots[at]! - 1;
      if (slot < 0) continue;
      const x = look.pad + (place % look.columns) * look.podWidth;
      const y = look.pad + look.head + Math.floor(place / look.columns) * look.podHeight;
      const stripe = stripeOfFamily(largeCluster.familyOf(slot));
      if (stripe !== undefined) {
        context.fillStyle = css[`owner-${stripe}`]!;
        context.fillRect(x + 1, y + 4, 3, look.podHeight - 12);
      }
      if (!isNamed) continue;
      context.globalAlpha = Math.min(1, (look.podWidth - NAMED_POD) / 10);
      const key = largeCluster.podKey(slot);
      context.fillStyle = css['ink']!;
      context.font = `600 ${10.5 * letters}px ${css['font-mono']}`;
      context.fillText(
        nameFor(key.slice(key.lastIndexOf('/') + 1), Math.floor((look.podWidth - 23) / (6.4 * letters))),
        x + 9,
        y + 15 * letters,
      );
      if (look.podHeight >= TALL_POD * least && look.podWidth >= WORDY_POD * least) {
        const record = this.store.world.object(key);
        const code = largeCluster.codeOf(slot);
        context.fillStyle = css[lost ? 'lost' : toneOfCode[code]!]!;
        context.font = `600 ${10.5 * letters}px ${css['font-sans']}`;
        context.fillText(
          record ? podStatusOf(record).status : codeWords[code]!,
          x + 13 + 10 * letters,
          y + 31 * letters,
          look.podWidth - 30,
        );
      }
      context.globalAlpha = 1;
    }
  }
}

function bar(
  context: CanvasRenderingContext2D,
  css: Css,
  [x, y, width]: readonly [number, number, number],
  name: string,
  share: number,
  tone: string,
): void {
  const named = width > 90 ? 28 : 0;
  context.fillStyle = css['well']!;
  context.fillRect(x + named, y, width - named, 5);
  context.fillStyle = css[`${tone}-fill`]!;
  context.fillRect(x + named, y, (width - named) * Math.min(1, share), 5);
  if (named === 0) return;
  context.fillStyle = css['ink-soft']!;
  context.font = `10px ${css['font-sans']}`;
  context.fillText(name, x, y + 6);
}

/** The color index of a pod in a large cluster, where only its family is known. */
const stripeOfFamily = (family: PodFamily | undefined): number | undefined =>
  family === undefined || family.root === '' ? undefined : hash(family.root) % HUES;

function hash(text: string): number {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  return (value ^ (value >>> 15)) >>> 0;
}
