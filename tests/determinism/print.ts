// Prints the digest of each scenario. other-process.test.ts runs this in a separate process.
import { digest, scenarios } from './scenarios.ts';
import '../../src/simulation/cluster/preload.ts';

for (const scenario of scenarios) console.log(`${digest(scenario)}  ${scenario.name}`);
