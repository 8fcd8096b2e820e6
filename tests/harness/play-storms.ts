// node scripts/run-ts.mjs tests/harness/play-storms.ts DAY…: prints as JSON the minutes of each day's storm for who does nothing, and for who does as the solution does.
import { solution, stormOf } from '../../src/lessons/storm/draw.ts';
import { played } from './storm-run.ts';

const playedTwice = (day: string) => ({ day, idle: played(stormOf(day)), prepared: played(stormOf(day, solution)) });
export type PlayedDay = ReturnType<typeof playedTwice>;

console.log(JSON.stringify(process.argv.slice(2).map(playedTwice)));
