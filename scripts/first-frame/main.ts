// node scripts/run-ts.mjs scripts/first-frame/main.ts: prints the demo shop's first frame, for the build.
import { shop } from '../../src/protocol/index.ts';
import { computeFirstFrame } from './compute.ts';

process.stdout.write(computeFirstFrame(shop));
