import type { ITheme } from '@xterm/xterm';

/** Maps the 16 ANSI colors to theme variables by their usual meaning, so that they work in both themes. */
const roles: Readonly<Record<keyof ITheme & string, string>> = {
  background: '--card',
  foreground: '--ink',
  cursor: '--accent',
  cursorAccent: '--card',
  selectionBackground: '--accent-soft',
  selectionInactiveBackground: '--well',
  black: '--ink',
  red: '--bad',
  green: '--ok',
  yellow: '--wait',
  blue: '--accent',
  magenta: '--message-raft',
  cyan: '--message-watch',
  white: '--ink-soft',
  brightBlack: '--ink-faint',
  brightRed: '--bad',
  brightGreen: '--ok',
  brightYellow: '--wait',
  brightBlue: '--accent',
  brightMagenta: '--message-raft',
  brightCyan: '--message-watch',
  brightWhite: '--ink',
} as Readonly<Record<keyof ITheme & string, string>>;

/** Returns the xterm colors for the page's current theme. */
export function colours(): ITheme {
  const style = getComputedStyle(document.documentElement);
  return Object.fromEntries(Object.entries(roles).map(([name, role]) => [name, style.getPropertyValue(role).trim()]));
}

/** Returns the monospace font family and the container's font size, in CSS pixels. */
export function font(place: Element): { readonly family: string; readonly size: number } {
  const style = getComputedStyle(place);
  return {
    family: style.getPropertyValue('--font-mono').trim(),
    size: Math.round(parseFloat(style.fontSize)),
  };
}
