import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { ImportFile } from '../../src/protocol/import.ts';

const dump = (folder: string, name: string): ImportFile => ({
  path: name,
  text: gunzipSync(readFileSync(new URL(`../fixtures/${folder}/${name}.gz`, import.meta.url))).toString(),
});

/** A dump of the cluster in `tests/fixtures/six-nodes`, such as `short.yaml`. */
export const sixNodes = (name: string): ImportFile => dump('six-nodes', name);
export const eightNodes = (): ImportFile => dump('eight-nodes', 'short.yaml');
