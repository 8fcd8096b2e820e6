import { join } from 'node:path';
import type { Plugin } from 'vite';
import { CONTENTS, readManual } from './pages.ts';
import { webpOf } from './webp.ts';

const root = join(import.meta.dirname, '..', '..');

/** The path of an image, in HTML that is inside a JSON string. The group makes `split` keep it. */
const IMAGE_PATH = /(?<=<img [^>]*src=\\")([^\\]+)/;

/** Lets src/manual import the manual's pages. Their images become assets of the build. */
export const manual: Plugin = {
  name: 'kubeglass:manual',
  enforce: 'pre',
  async load(id) {
    if (!id.endsWith(`/${CONTENTS}?manual`)) return undefined;
    const pages = readManual(root);
    for (const { file } of pages) this.addWatchFile(join(root, file));
    const pieces = JSON.stringify(pages).split(IMAGE_PATH);
    const imports: string[] = [];
    for (let at = 1; at < pieces.length; at += 2) {
      imports.push(`import image${at} from ${JSON.stringify(await webpOf(join(root, pieces[at]!)))};`);
      pieces[at] = `" + image${at} + "`;
    }
    return `${imports.join('\n')}\nexport default ${pieces.join('')};`;
  },
};
