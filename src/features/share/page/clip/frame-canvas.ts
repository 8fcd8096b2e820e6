import type { Caption } from './frames.ts';

const MAX_WIDTH = 1_280;
const NARROW = 600;
const PADDING = 12;
const LINE = 22;

/** Draws a frame of a clip: the stage, and below it a band with the clock, the caption and a progress bar. */
export class FrameCanvas {
  private readonly context: OffscreenCanvasRenderingContext2D;
  private readonly style: CSSStyleDeclaration;
  private readonly width: number;
  private readonly stageHeight: number;
  private readonly lines: number;

  constructor(stage: HTMLElement) {
    this.style = getComputedStyle(stage);
    this.width = Math.min(MAX_WIDTH, stage.clientWidth);
    this.stageHeight = Math.round((stage.clientHeight * this.width) / stage.clientWidth);
    this.lines = this.width < NARROW ? 6 : 3;
    const scale = this.width < NARROW ? 2 : 1;
    const canvas = new OffscreenCanvas(this.width * scale, (this.stageHeight + this.bandHeight) * scale);
    this.context = canvas.getContext('2d', { willReadFrequently: true })!;
    this.context.scale(scale, scale);
  }

  private get bandHeight(): number {
    return (this.lines + 1) * LINE + 2 * PADDING;
  }

  draw(stage: HTMLImageElement, clock: string, { title, text = '' }: Caption, progress: number): ImageData {
    const { context, width, stageHeight } = this;
    this.use('--card');
    context.fillRect(0, 0, width, stageHeight + this.bandHeight);
    context.drawImage(stage, 0, 0, width, stageHeight);
    this.use('--edge');
    context.fillRect(0, stageHeight, width, 3);
    this.use('--accent', '600 14px', '--font-mono');
    context.fillRect(0, stageHeight, Math.round(width * progress), 3);
    this.write(clock, 0, 1);
    this.use('--ink', '600 17px');
    const used = this.write(title, 1, this.lines);
    this.use('--ink-soft', '15px');
    this.write(text, 1 + used, this.lines - used);
    return context.getImageData(0, 0, context.canvas.width, context.canvas.height);
  }

  private use(color: string, font = '15px', family = '--font-sans'): void {
    this.context.fillStyle = this.style.getPropertyValue(color);
    this.context.font = `${font} ${this.style.getPropertyValue(family)}`;
  }

  /** Writes wrapped text without its markup, starting at a row of the band. Returns the number of rows it took. */
  private write(text: string, row: number, maxRows: number): number {
    const room = this.width - 2 * PADDING;
    const lines: string[] = [];
    for (const word of text.replace(/`|\*\*/g, '').match(/\S+/g) ?? []) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length > 0 && this.context.measureText(longer).width <= room) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    lines.slice(0, maxRows).forEach((line, index) => {
      const isCut = index === maxRows - 1 && lines.length > maxRows;
      const y = this.stageHeight + PADDING + (row + index + 0.75) * LINE;
      this.context.fillText(isCut ? `${line}…` : line, PADDING, y, room);
    });
    return Math.min(maxRows, lines.length);
  }
}
