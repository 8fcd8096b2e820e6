import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { ImportFile } from '../../src/protocol/import.ts';

/** A dump of the cluster in `tests/fixtures/six-nodes`, such as `short.yaml`. */
export const sixNodes = (name: string): ImportFile => ({
  path: name,
  text: gunzipSync(readFileSync(new URL(`../fixtures/six-nodes/${name}.gz`, import.meta.url))).toString(),
});
