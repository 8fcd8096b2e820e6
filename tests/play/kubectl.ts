// Compares what the stage draws with what kubectl prints.
import { isPast, store } from '../../src/app/state/index.ts';
import type { CommandResult } from '../../src/protocol/index.ts';
import { drawnPods, drawnWorkloads } from './stage.ts';
import { agree } from './finding.ts';

const RULE = 'The stage and kubectl agree';
const COMPARED = /^(pods|deployments|statefulsets)\//;

const versions = (): string =>
  [...store().world.tables.objects]
    .flatMap(([key, { object }]) => (COMPARED.test(key) ? object.metadata.resourceVersion : []))
    .join();

/** The columns after the name, by the object's key. */
function rowsOf(table: string): Map<string, string[]> {
  const rows = table.split('\n').map((line) => line.split(/\s+/));
  return new Map(
    rows.flatMap(([namespace, name = '', ...cells]) => {
      const [, kind, own] = /^(\w+)[^/]*\/(.+)$/.exec(name) ?? [];
      return kind ? [[`${kind}s/${namespace}/${own}`, cells] as const] : [];
    }),
  );
}

/** `wait` lets the command run. There is nothing to compare if it fails, or if the objects change meanwhile. */
export async function compareWithKubectl(wait: () => Promise<void>): Promise<void> {
  const { session, playback, world, activity } = store();
  if (isPast(playback.getState()) || world.isConcealed || activity.entry) return;
  const before = versions();
  let result: CommandResult | undefined;
  session.command({ type: 'kubectl', line: 'get pods,deployments,statefulsets -A --no-headers' }).then(
    (ended) => void (result = ended),
    () => {},
  );
  await wait();
  if (result?.exitCode !== 0 || versions() !== before) return;
  const rows = rowsOf(result.stdout);
  const known = [...world.tables.objects.keys()].filter((key) => COMPARED.test(key));
  agree(RULE, 'names', known.sort(), [...rows.keys()].sort());
  for (const { key, status } of drawnPods()) agree(RULE, key, status, rows.get(key)?.[1]);
  for (const { key, ready, desired } of drawnWorkloads())
    if (COMPARED.test(key)) agree(RULE, key, `${ready}/${desired}`, rows.get(key)?.[0]);
}
