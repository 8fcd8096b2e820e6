import { readFileSync } from 'node:fs';
import {
  MAX_ZOOM_FOR_FEW,
  NATURAL_FOR_FEW,
  TOP_MARGIN,
  viewportOf,
  type Viewport,
} from '../../src/app/stage/layout/viewport.ts';
import type { Size } from '../../src/app/stage/layout/geometry.ts';
import { screens, type Screen } from './screens.ts';

/** How the demo shop divides a stage. */
export const shopViewport = (stage: Size): Viewport => viewportOf(stage, undefined, false, true);

const read = (path: string): string =>
  readFileSync(new URL(path, import.meta.url), 'utf8')
    .replace(/\/\*[^]*?\*\//g, '')
    .replace(/\s+/g, ' ');

/** Shows a screen in its kind of window, and computes what `viewportOf` does. */
function screenStyles({ name, media, stage, fits }: Screen): string {
  const { margin, size } = shopViewport(stage);
  const screen = `#first-picture [data-screen=${name}]`;
  const fitted = `min(var(--stage-w)/${NATURAL_FOR_FEW.width},var(--stage-h)/${NATURAL_FOR_FEW.height})`;
  return (
    `@media ${media}{${screen}{display:block}}` +
    `@supports (scale:round(1,1)){@container ${fits}{${screen} .stage__graph{display:block}}}` +
    `${screen} .react-flow__viewport{--fit-zoom:clamp(1,${fitted},${MAX_ZOOM_FOR_FEW});` +
    `--fit-w:round(down,(var(--stage-w) - ${stage.width - size.width})/var(--fit-zoom) + .01,1);` +
    `--fit-h:round(down,(var(--stage-h) - ${stage.height - size.height})/var(--fit-zoom) + .01,1);` +
    `transform:translate(${margin}px,${TOP_MARGIN}px) scale(var(--fit-zoom))}`
  );
}

/** The picture's styles, apart from those of its elements. */
export function pictureStyles(): string {
  // Without JavaScript, nothing sets the theme.
  const [, dark] = /\[data-theme='dark'\] (\{.*?\})/.exec(read('../../src/app/ui/tokens.css'))!;
  const systemTheme = `@media (prefers-color-scheme:dark){:root:not([data-theme])${dark}}`;
  return read('picture.css') + systemTheme + screens.map(screenStyles).join('');
}
