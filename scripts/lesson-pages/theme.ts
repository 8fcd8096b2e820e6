import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const uiFile = (name: string): string => readFileSync(join(import.meta.dirname, '../../src/app/ui', name), 'utf8');

/** The app's design tokens. The dark ones follow the system's setting, since that needs no script. Paper is light. */
export const themeCss = (): string =>
  uiFile('tokens.css')
    .replace(/\/\*.*?\*\//gs, '')
    .replace(/:root\[data-theme='dark'\]( \{.*?\})/s, '@media screen and (prefers-color-scheme: dark) {:root$1}')
    .replace(/\s+/g, ' ');

/** The app's `@font-face` rules for a style sheet in `lessons/`, given the paths of the built files. */
export const fontCss = (files: readonly string[]): string =>
  uiFile('fonts.css').replace(
    /\.\/fonts\/(.+)\.woff2/g,
    (_, name: string) => `../${files.find((file) => file.includes(name))}`,
  );
