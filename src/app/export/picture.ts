import { svgOf } from './svg/svg-of.ts';
import { withTypefaces } from './svg/typefaces.ts';

const PNG_SCALE = 2;

/** The stage, or the Explore view or the comparison of platforms if that is shown instead. */
export const stageElement = (): HTMLElement => document.querySelector<HTMLElement>('.stage, .explore, .ways')!;

/** What each of an action's numbers on the stage stands for. A picture has no guide beside it. */
export function keyOfStage(): string[] {
  const lines = [...stageElement().querySelectorAll('.step-number[aria-description]')].map(
    (number) => `${number.textContent}. ${number.getAttribute('aria-description')}`,
  );
  // A step that happens on several nodes has its number on each.
  return [...new Set(lines)].sort((a, b) => parseInt(a) - parseInt(b));
}

/** The text on the stage and in its key. Unlike in `textContent`, the words of neighboring elements don't run together. */
export function textOfStage(): string {
  const walker = document.createTreeWalker(stageElement(), NodeFilter.SHOW_TEXT);
  const texts = keyOfStage();
  while (walker.nextNode()) texts.push(walker.currentNode.textContent!);
  return texts.join(' ');
}

/** What an element shows now, as an image that can be drawn on a canvas at any size. */
export async function imageOf(...subject: Parameters<typeof svgOf>): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(await withTypefaces(svgOf(...subject)))}`;
  await image.decode();
  return image;
}

export async function pngOf(...subject: Parameters<typeof svgOf>): Promise<Blob> {
  const image = await imageOf(...subject);
  const canvas = new OffscreenCanvas(image.width * PNG_SCALE, image.height * PNG_SCALE);
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}
