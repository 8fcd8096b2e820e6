import { svgOf } from './svg/svg-of.ts';
import { withTypefaces } from './svg/typefaces.ts';

const [PNG_SCALE, DIAGRAM_MARGIN] = [2, 16];

/** The stage, or the Explore view if that is shown instead. */
export const stageElement = (): HTMLElement => document.querySelector<HTMLElement>('.stage, .explore')!;

/** What each of an action's numbers on the stage stands for. A picture has no guide beside it. */
const keyOfStage = (): string[] =>
  [...stageElement().querySelectorAll('.step-number[aria-description]')].map(
    (number) => `${number.textContent}. ${number.getAttribute('aria-description')}`,
  );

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

/** What the stage shows now, as a file. An application's diagram comes without the tabs and the users' strip. */
export async function pictureOfStage(format: 'png' | 'svg'): Promise<Blob> {
  const diagram = stageElement().querySelector<HTMLElement>('.diagram');
  const subject = [diagram ?? stageElement(), keyOfStage(), diagram ? DIAGRAM_MARGIN : 0] as const;
  if (format === 'png') return pngOf(...subject);
  return new Blob([await withTypefaces(svgOf(...subject))], { type: 'image/svg+xml' });
}
