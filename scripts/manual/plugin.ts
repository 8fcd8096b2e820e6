import { join } from 'node:path';
import type { Plugin } from 'vite';
import { readManual } from './manual.ts';
import { CONTENTS } from './markdown.ts';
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
    // The project has no fixed address, but GitHub Actions says which repository it builds.
    const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository, GITHUB_SHA: commit } = process.env;
    const built = readManual(root, server && `${server}/${repository}/tree/${commit}/`);
    for (const { file } of built.pages) this.addWatchFile(join(root, file));
    const pieces = JSON.stringify(built).split(IMAGE_PATH);
    const imports: string[] = [];
    for (let at = 1; at < pieces.length; at += 2) {
      const png = join(root, pieces[at]!);
      // Converting takes a second for each image, and `npm start` serves them to the same computer.
      const image = this.environment.config.mode === 'page' ? png : await webpOf(png);
      imports.push(`import image${at} from ${JSON.stringify(image)};`);
      pieces[at] = `" + image${at} + "`;
    }
    return `${imports.join('\n')}\nexport default ${pieces.join('')};`;
  },
};
