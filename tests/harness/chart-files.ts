import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

export const CHARTS = new URL('../conformance/charts', import.meta.url).pathname;

/** The files of the test charts, with paths that start with the chart's name. */
export const chartFiles = () =>
  readdirSync(CHARTS, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(CHARTS, path)).isFile())
    .map((path) => ({ path, text: readFileSync(join(CHARTS, path), 'utf8') }));
