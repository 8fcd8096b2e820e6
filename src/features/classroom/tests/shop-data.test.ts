import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { DataDirectory } from '../../../hosts/node/data/data-directory.ts';
import { parseServeOptions } from '../../../hosts/node/options.ts';
import { startServer } from '../../../hosts/node/server.ts';
import { plugin } from '../server/classroom.plugin.ts';
import { Person } from './served-class.ts';
import { shopsOf, step, tap } from './shop-class.ts';

const onCrash = (error: unknown): never => expect.fail(String(error));

async function withServer(folder: string, use: (teacher: Person, url: string) => Promise<void>): Promise<void> {
  const flags = ['--port', '0', '--headless', '--class', '--token', 'chalkboard', '--data', folder];
  const data = new DataDirectory(folder, parseServeOptions(flags));
  const server = await startServer(data.options, { plugins: [plugin], onCrash, ...data.surroundings });
  data.record(server, onCrash);
  try {
    await use(new Person(server.url, { authorization: 'Bearer chalkboard', connection: 'close' }), server.url);
  } finally {
    await server.close();
    data.close();
  }
}

test('--data resumes a failure, and still has the earlier cluster', { timeout: 60_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-shops-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await withServer(folder, async (teacher, url) => {
    const ana = new Person(url, { connection: 'close' });
    await ana.request('POST', 'class/join', { code: (await teacher.request('GET', 'class')).body.code, name: 'Ana' });
    await teacher.request('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'earlier' } });
    const { poll } = await step(teacher, 'start', { round: 'release' });
    await tap(await ana.connect(), { readiness: true });
    await ana.request('PUT', `polls/${poll}/answers/me`, { choice: 1 });
    await teacher.request('POST', 'clock', { advanceMs: 20_000 });
    await step(teacher, 'fail');
    await teacher.request('POST', 'clock', { advanceMs: 10_000 });
  });
  await withServer(folder, async (teacher) => {
    expect(await shopsOf(teacher)).toMatchObject({ round: 'release', phase: 'failure' });
    const result = { outcome: 'up', reason: 'heldBack' };
    expect((await step(teacher, 'skip')).entries).toMatchObject([{ name: 'Ana', predictsUp: false, result }]);
    expect((await step(teacher, 'again')).entries[0]!.previous).toEqual(result);
    await step(teacher, 'end');
    expect((await teacher.request('GET', '/api/v1/namespaces/default/configmaps/earlier')).status).toBe(200);
  });
});
