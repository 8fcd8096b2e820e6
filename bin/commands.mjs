import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const SUFFIX = '.usage.txt';

const namesIn = (folder) => (existsSync(folder) ? readdirSync(folder) : []);

/** The help text of each feature's command, by its name. The package has copies of these files in server/. */
export function commandUsages() {
  const features = join(root, 'src', 'features');
  const folders = existsSync(features)
    ? namesIn(features).map((name) => join(features, name, 'command'))
    : [join(root, 'server')];
  const usages = folders.flatMap((folder) =>
    namesIn(folder)
      .filter((file) => file.endsWith(SUFFIX))
      .map((file) => [file.slice(0, -SUFFIX.length), readFileSync(join(folder, file), 'utf8').trimEnd()]),
  );
  return new Map(usages.sort(([a], [b]) => (a < b ? -1 : 1)));
}
