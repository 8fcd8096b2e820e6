import { readFileSync } from 'node:fs';
import {
  isLargeStage,
  LARGE_STAGE,
  MAX_ZOOM_FOR_FEW,
  NATURAL_FOR_FEW,
  TOP_MARGIN,
  viewportOf,
  type Viewport,
} from '../../src/app/kit/look/viewport.ts';
import type { Size } from '../../src/app/kit/look/geometry.ts';
import { screens, type Screen } from './screens.ts';

/** How the demo shop divides a stage. */
export const shopViewport = (stage: Size): Viewport => viewportOf(stage, undefined, !isLargeStage(stage), true);

/** What a stage that isn't magnified takes around its content. */
function frameOf(stage: Size): Size {
  const { size } = shopViewport(stage);
  return { width: stage.width - size.width, height: stage.height - size.height };
}

/** The stage whose content has `size`. It has the frame of `screen`'s own stage, or that of a large one. */
export function stageFor(size: Size, screen: Screen): Size {
  const [usual, large] = [screen.stage, LARGE_STAGE]
    .map(frameOf)
    .map(({ width, height }) => ({ width: size.width + width, height: size.height + height }));
  return usual!.width < LARGE_STAGE.width ? usual! : large!;
}

const read = (path: string): string =>
  readFileSync(new URL(path, import.meta.url), 'utf8')
    .replace(/\/\*[^]*?\*\//g, '')
    .replace(/\s+/g, ' ');

/** Computes what `viewportOf` does for stages with the same frame as `stage`. */
function viewportStyles(stage: Size): string {
  const { width, height } = frameOf(stage);
  const fitted = `min(var(--stage-w)/${NATURAL_FOR_FEW.width},var(--stage-h)/${NATURAL_FOR_FEW.height})`;
  return (
    `.react-flow__viewport{--fit-zoom:clamp(1,${fitted},${MAX_ZOOM_FOR_FEW});` +
    `--fit-w:round(down,(var(--stage-w) - ${width})/var(--fit-zoom) + .01,1);` +
    `--fit-h:round(down,(var(--stage-h) - ${height})/var(--fit-zoom) + .01,1);` +
    `transform:translate(${width / 2}px,${TOP_MARGIN}px) scale(var(--fit-zoom))}`
  );
}

/** Shows a screen in its kind of window. */
function screenStyles({ name, media, stage, fits }: Screen): string {
  const screen = `#first-picture [data-screen=${name}]`;
  return (
    `@media ${media}{${screen}{display:block}}` +
    `@supports (scale:round(1,1)){@container ${fits}{${screen} .stage__graph{display:block}}}` +
    `${screen} ${viewportStyles(stage)}` +
    `@container (width >= ${LARGE_STAGE.width}px){${screen} ${viewportStyles(LARGE_STAGE)}}`
  );
}

/** The picture's styles, apart from those of its elements. */
export function pictureStyles(): string {
  // Without JavaScript, nothing sets the theme.
  const [, dark] = /\[data-theme='dark'\] (\{.*?\})/.exec(read('../../src/app/ui/tokens.css'))!;
  const systemTheme = `@media (prefers-color-scheme:dark){:root:not([data-theme])${dark}}`;
  return read('picture.css') + systemTheme + screens.map(screenStyles).join('');
}
