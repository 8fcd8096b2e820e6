import { frameAddress } from '../../../embed/frame.ts';
import type { StageAsks } from '../../../embed/stage.ts';

/** The frame's `width` and `height` attributes for each size. */
export const frameSizes = {
  small: ['640', '420'],
  medium: ['960', '600'],
  large: ['1200', '720'],
  full: ['100%', '600'],
} as const;
export type FrameSize = keyof typeof frameSizes;

/** The optional parts of an embedded page, as named in `?show=`. */
export const frameParts = ['time', 'timeline', 'terminal'] as const;
export type FramePart = (typeof frameParts)[number];

/** An iframe works on any page. The custom element also reports the reader's actions to the host page. */
export type FrameForm = 'iframe' | 'element';

export interface FrameOptions {
  readonly form: FrameForm;
  readonly size: FrameSize;
  /** '' uses the reader's own setting. */
  readonly language: '' | 'en' | 'ko';
  readonly theme: '' | 'light' | 'dark';
  readonly parts: readonly FramePart[];
}

/**
 * Builds the HTML that embeds the stage in another page. `page` is this page's URL, `opens` is the initial content, and
 * `title` is the accessible name.
 */
export function embedSnippet(page: string, opens: Partial<StageAsks>, title: string, wishes: FrameOptions): string {
  const { form, size, language: lang, theme, parts } = wishes;
  const [width, height] = frameSizes[size];
  const looks = { show: parts.join(' '), lang, theme };
  if (form === 'iframe')
    return `<iframe${written({ src: frameAddress(page, { ...opens, ...looks }), width, height, title })} style="max-width: 100%" loading="lazy"></iframe>`;
  const script = new URL(`./stage.js`, page).href;
  return `<script src="${quoted(script)}"></script>
<kubeglass-stage${written({ ...opens, ...looks, width, height, title })}></kubeglass-stage>`;
}

/** Formats HTML attributes, omitting empty ones. */
const written = (attributes: Readonly<Record<string, string>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => (value === '' ? '' : ` ${name}="${quoted(value)}"`))
    .join('');

const quoted = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
