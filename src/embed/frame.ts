import type { LessonProgress, StageAsks } from './stage.ts';

/** The attributes that say what a stage shows. Of the first five one counts: the first that is there. */
export const asks = [
  'link',
  'lesson',
  'story',
  'start',
  'scenario',
  'at',
  'slide',
  'step',
  'view',
  'subject',
  'lang',
  'theme',
  'show',
] as const satisfies readonly (keyof StageAsks)[];

/** What the page in a frame tells the one around it. */
export type FrameWord =
  | { readonly kubeglass: 'ready'; readonly detail: null }
  | { readonly kubeglass: 'key'; readonly detail: string }
  | { readonly kubeglass: 'lesson'; readonly detail: LessonProgress };

/** The address that shows a stage within another page. `page`: that of Kubeglass, with anything behind it. */
export function frameAddress(page: string, { show, lang, theme, view, subject, ...opens }: Partial<StageAsks>): string {
  // A whole share link names its own view.
  const named = new URLSearchParams(view ? { view } : (/^[^#?]*\?([^#]*)#/s.exec(opens.link ?? '')?.[1] ?? ''));
  const stage = Object.entries({ view: named.get('view'), subject: subject || named.get('subject') });
  const shown = show?.split(/[\s,]+/).filter(Boolean) ?? [];
  const looks = [
    'embed=1',
    ...(shown.length > 0 ? [`show=${shown.map(encodeURIComponent).join(',')}`] : []),
    ...stage.flatMap(([name, value]) => (value ? `${name}=${encodeURIComponent(value)}` : [])),
    ...(lang ? [`lang=${encodeURIComponent(lang)}`] : []),
    ...(theme ? [`theme=${encodeURIComponent(theme)}`] : []),
  ];
  return `${page.replace(/[?#].*$/s, '')}?${looks.join('&')}${hashOf(opens)}`;
}

function hashOf({ link, lesson, story, start, scenario, at, slide, step }: Partial<StageAsks>): string {
  const name = (what: string, value: string | undefined): string | undefined =>
    value ? `${what}=${encodeURIComponent(value)}` : undefined;
  const opens =
    link?.replace(/^[^#]*#/s, '') ||
    (name('lesson', lesson) ?? name('story', story) ?? name('open', scenario) ?? name('start', start || 'shop'));
  return `#${[at && `at=${encodeURIComponent(at).replaceAll('%3A', ':')}`, name('slide', slide), name('step', step), opens].filter(Boolean).join('&')}`;
}
