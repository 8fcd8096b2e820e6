import { CORE_SCHEMA, load } from 'js-yaml';
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { withImagesBeside } from '../src/features/lesson/command/image-folder.ts';

const QUERY = '?catalog';
const WHOLE = '?lesson';

/**
 * Makes `import 'lesson.md?catalog'` the part of a lesson's front matter that lists and search need, so that the page
 * can show the course without downloading its lessons. `import 'lesson.md?lesson'` is the whole text, with its images.
 */
export const lessonCatalog: Plugin = {
  name: 'kubeglass:lesson-catalog',
  enforce: 'pre',
  load(id) {
    if (id.endsWith(WHOLE)) {
      const file = id.slice(0, -WHOLE.length);
      this.addWatchFile(file);
      return `export default ${JSON.stringify(withImagesBeside(readFileSync(file, 'utf8'), file).source)};`;
    }
    if (!id.endsWith(QUERY)) return undefined;
    const path = id.slice(0, -QUERY.length);
    this.addWatchFile(path);
    const [, front = ''] = readFileSync(path, 'utf8').split(/^\uFEFF?---\r?$/m);
    const {
      scenario: _,
      files: __,
      ...fields
    } = load(front, { schema: CORE_SCHEMA, filename: path }) as Record<string, unknown>;
    return `export default ${JSON.stringify(fields)};`;
  },
};
