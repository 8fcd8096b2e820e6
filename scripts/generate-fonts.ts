// Writes src/app/ui/fonts/ from the @fontsource packages. Run it after you update them, or change what is kept here.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import subsetFont from 'subset-font';

const root = join(import.meta.dirname, '..');
const folder = join(root, 'src/app/ui/fonts');

const between = (first: number, last: number): string =>
  String.fromCodePoint(...Array.from({ length: last - first + 1 }, (_, index) => first + index));

/** `basic` has what the page's own text needs. `full` adds the `unicode-range` of fonts.css: mostly accented letters. */
const characters = {
  basic: `${between(0x20, 0xa0)}§°±µ·×÷${between(0x2000, 0x22ff)}\ufeff`,
  full: `${between(0x20, 0x22ff)}\ufeff`,
};

/** The weights and OpenType features that the style sheets use. They turn off contextual ligatures (`calt`). */
const options = {
  targetFormat: 'woff2' as const,
  variationAxes: { wght: { min: 400, max: 700 } },
  keepFeatures: ['ccmp', 'kern', 'mark', 'mkmk', 'tnum'],
};

mkdirSync(folder, { recursive: true });
for (const name of ['inter', 'jetbrains-mono']) {
  const source = join(root, 'node_modules/@fontsource-variable', name);
  const font = readFileSync(join(source, `files/${name}-latin-wght-normal.woff2`));
  for (const [subset, text] of Object.entries(characters))
    writeFileSync(join(folder, `${name}-${subset}.woff2`), await subsetFont(font, text, options));
  writeFileSync(join(folder, `${name}-license.txt`), readFileSync(join(source, 'LICENSE')));
}
