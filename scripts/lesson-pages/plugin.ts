import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformWithOxc, type Plugin } from 'vite';
import { browserTargets } from '../browser-targets.ts';
import { previewTags } from './addresses.ts';
import { readAnswers } from './answer-pages.ts';
import { readCourse } from './course.ts';
import { lessonPageFiles } from './pages.ts';
import { parseSiteUrl } from './site-url.ts';
import { fontCss, themeCss } from './theme.ts';

/** Writes a page for each lesson and each answer, and adds the link preview's URL and image to index.html. */
export function lessonPages(): Plugin {
  let siteUrl: string | undefined;
  let files = new Map<string, string | Uint8Array>();
  return {
    name: 'kubeglass:lesson-pages',
    apply: 'build',
    configResolved({ root }) {
      siteUrl = parseSiteUrl(process.env['KUBEGLASS_SITE_URL']);
      const course = readCourse(join(root, 'lessons'));
      files = lessonPageFiles(course, siteUrl, new Map(), readAnswers(join(root, 'answers')));
    },
    async generateBundle(_options, bundle) {
      const script = join(import.meta.dirname, 'live.ts');
      const { code } = await transformWithOxc(readFileSync(script, 'utf8'), script, { target: browserTargets });
      files.set('lessons/live.js', code);
      files.set('lessons/theme.css', fontCss(Object.keys(bundle)) + themeCss());
      for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
    },
    transformIndexHtml: (_html, { path }) =>
      path === '/index.html' ? previewTags(siteUrl, '').map((attrs) => ({ tag: 'meta', attrs, injectTo: 'head' })) : [],
  };
}
