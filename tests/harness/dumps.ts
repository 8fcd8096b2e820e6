import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

// The path is relative to the repository, because the benchmarks run this file from a bundle.
const dump = (folder: string, name: string) => ({
  path: name,
  text: gunzipSync(readFileSync(`tests/fixtures/${folder}/${name}.gz`)).toString(),
});

/** A dump of the cluster in `tests/fixtures/six-nodes`, such as `short.yaml`. */
export const sixNodes = (name: string) => dump('six-nodes', name);
export const eightNodes = () => dump('eight-nodes', 'short.yaml');
