// Prints the simulated timeline of a case: node tests/conformance/timelines/show.ts FILE
import { readFileSync } from 'node:fs';
import type { TimelineCase } from './case.ts';
import { runInPhase } from './phases.ts';

const one = JSON.parse(readFileSync(process.argv[2], 'utf8')) as TimelineCase;
const run = runInPhase(one, process.argv[3] ?? 'timelines');
console.log(JSON.stringify([...run.leases]));
for (const { tMs, kind, name, what } of run.events)
  if (kind !== 'Lease') console.log(`${tMs} ${kind} ${name} | ${what}`);
