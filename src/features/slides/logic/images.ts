import { type Images, imageUrlOf, type TextBlock } from '../../lesson/logic/index.ts';
import { isSlideImage } from '../../../protocol/teaching/slide-file.ts';

/** Returns the images that a slide's blocks show. One that is written as a data URL gets a name in the blocks. */
export function carryImages(
  text: readonly TextBlock[],
  all: Images,
): { blocks: TextBlock[]; images: Images | undefined } {
  const images: Record<string, string> = {};
  const blocks = text.map((block, at) => {
    if (block.kind !== 'image') return block;
    const url = imageUrlOf(block.name, all);
    const name = block.name.startsWith('data:') ? `image-${at + 1}.png` : block.name;
    if (url !== undefined && isSlideImage(url)) images[name] = url;
    return { ...block, name };
  });
  return { blocks, images: Object.keys(images).length > 0 ? images : undefined };
}
