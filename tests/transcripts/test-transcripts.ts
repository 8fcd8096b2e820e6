import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cellText } from '../../src/protocol/index.ts';
import { podStatusOf } from '../../src/read-cluster/pod-status.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import { recordOf } from '../../src/simulation/cluster/observe/object-record.ts';
import { kindByKind } from '../../src/simulation/kinds/registry.ts';
import { runPage } from '../harness/run-page.ts';

const manifests = join(import.meta.dirname, 'manifests');

/** Lists the cells in which the UI differs from `kubectl get` for an object at that time, as [heading, kubectl, UI]. */
function differencesOf(object: KubeObject, nowUs: number): readonly (readonly string[])[] {
  const slash = object.apiVersion.indexOf('/');
  const kind = kindByKind(slash < 0 ? '' : object.apiVersion.slice(0, slash), object.kind);
  if (!kind) return [];
  const { columns, row } = kind.printer;
  const record = recordOf(kind.resource, object);
  const printed = new Map(row(object, nowUs).map((cell, at) => [columns[at]!.name, String(cell ?? '')]));
  const shown = new Map(Object.entries(record.cells).map(([heading, cell]) => [heading, cellText(cell, nowUs)]));
  if (record.pod) {
    const { status, restarts } = podStatusOf(record);
    shown.set('Status', status);
    // kubectl prints the time of the last restart after the count.
    shown.set('Restarts', printed.get('Restarts')!.replace(/^\d+/, String(restarts)));
  }
  return columns
    .filter(({ name, priority }) => priority === 0 && name !== 'Name' && shown.get(name) !== printed.get(name))
    .map(({ name }) => [`${kind.resource}/${object.metadata.name}`, name, printed.get(name)!, shown.get(name) ?? '']);
}

/** Defines a test for each transcript in a folder. `npx vitest run tests/transcripts -u` rewrites their output. */
export function testTranscripts(folder: string): void {
  const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));
  test.each(names.sort())('%s', async (name) => {
    const path = join(folder, name);
    const different: (readonly string[])[] = [];
    const today = runPage(readFileSync(path, 'utf8'), manifests, (object, nowUs) => {
      different.push(...differencesOf(object, nowUs));
    });
    await expect(today).toMatchFileSnapshot(path);
    // For every version of every object, the UI must show the same values as kubectl.
    expect(different).toEqual([]);
  });
}
