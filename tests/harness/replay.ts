// Replays a saved session in Node.js. If it crashes, prints the last messages and decisions.
// node tests/harness/replay.ts SESSION.json
// To pause in the debugger just before an event, pass the event's number:
// node --inspect-brk tests/harness/replay.ts SESSION.json EVENT
import { readFileSync } from 'node:fs';
import { parseSessionFile } from '../../src/protocol/index.ts';
import { RunningSession, SimulationCrash } from '../../src/simulation/cluster/running-session.ts';
import { isMessage, type Engine, type Span } from '../../src/simulation/engine/index.ts';
import '../../src/simulation/cluster/preload.ts';

const LAST = 20;

const line = (span: Span): string =>
  isMessage(span)
    ? `${span.sentUs} µs  ${span.from} → ${span.to}  ${span.method} ${span.about}`
    : `${span.atUs} µs  ${span.actor}  ${span.method} ${span.about}`;

/** Pauses in the debugger, if one is attached, just before `event` runs. */
function stopBefore(engine: Engine, event: number): void {
  const { queue } = engine;
  const pop = queue.pop.bind(queue);
  queue.pop = () => {
    if (engine.events + 1 === event) debugger;
    return pop();
  };
}

const [file = '', event] = process.argv.slice(2);
const session = parseSessionFile(JSON.parse(readFileSync(file, 'utf8')));
if (!session.ok) throw new Error(`${file}: ${session.refusal.field}: ${session.refusal.code}`);
const { commands, playheadUs } = session.value;
const run = new RunningSession(session.value);
const { engine } = run.cluster;
if (event !== undefined) stopBefore(engine, Number(event));
try {
  const replay = run.replay(commands, playheadUs);
  while (!replay.next().done);
  console.log(`arrived at ${engine.nowUs} µs after ${engine.events} events, without a crash`);
} catch (error) {
  for (const span of engine.trace.range(engine.trace.next - LAST, engine.trace.next)) console.log(line(span));
  if (!(error instanceof SimulationCrash)) throw error;
  console.log(`\n${error.message}\n${(error.cause as Error).stack}`);
  process.exitCode = 1;
}
