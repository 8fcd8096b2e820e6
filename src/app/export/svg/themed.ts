import tokens from '../../ui/tokens.css?raw';
import { Drawing } from './markup.ts';

const COLOR = /(?<= (?:fill|stroke|stop-color)=")#\w{6}/g;
const COLOR_TOKENS = [...new Set(tokens.match(/--[\w-]+(?=: #)/g))];

/** Switches the page's theme at once, without the transitions that would still show the other one. */
function setTheme(theme: string): void {
  document.documentElement.dataset['theme'] = theme;
  for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
}

function drawIn(theme: string, draw: () => string) {
  setTheme(theme);
  const [style, drawing] = [getComputedStyle(document.documentElement), new Drawing()];
  const colors = COLOR_TOKENS.map((name) => drawing.color(style.getPropertyValue(name)).hex);
  return { svg: draw(), colors };
}

/**
 * Draws an SVG whose colors and fonts are the page's CSS variables, so that it follows the theme of the document that
 * contains it. Without the variables, it's light. Computed styles don't tell which variable a color came from, so `draw`
 * runs in both themes, and each pair of colors is looked up.
 */
export function themed(draw: () => string): string {
  const { theme = 'light' } = document.documentElement.dataset;
  const [light, dark] = [drawIn('light', draw), drawIn('dark', draw)];
  setTheme(theme);
  const darkColors = dark.svg.match(COLOR) ?? [];
  if (darkColors.length !== (light.svg.match(COLOR) ?? []).length)
    throw new Error('The light and dark themes draw different shapes.');
  const variableFor = (color: string): string => {
    const other = darkColors.shift()!;
    if (other === color) return color;
    const name = COLOR_TOKENS.find((_, at) => light.colors[at] === color && dark.colors[at] === other);
    // A tint, which the page mixes from two variables.
    return name ? `var(${name},${color})` : `light-dark(${color},${other})`;
  };
  return light.svg
    .replace(COLOR, variableFor)
    .replace(/ font-family="Inter[^"]*"/g, '')
    .replace(/ font-family="'JetBrains[^"]*"/g, ' font-family="var(--font-mono,monospace)"')
    .replace('<svg', '<svg font-family="var(--font-sans,sans-serif)"');
}
