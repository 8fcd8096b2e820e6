// Brings 1,000 pods to Ready before the JIT compiler has warmed up, and prints the measurements as JSON.
import { workers } from '../../src/protocol/index.ts';
import { booted, large, rollOut } from './cluster.ts';
import '../../src/simulation/cluster/preload.ts';

const cluster = booted(workers({ count: 10, ...large }));
const seconds = rollOut(cluster, 1, 1_000);
console.log(JSON.stringify({ seconds }));
