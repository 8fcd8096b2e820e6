import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyFolder, installed, served, sh } from './installed.ts';

const repository = join(import.meta.dirname, '../..');

/** A repository that holds what this checkout would commit now. */
async function published(): Promise<string> {
  const folder = emptyFolder();
  const files = await sh(repository, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard');
  for (const file of files.split('\0').filter((name) => name !== '' && !name.startsWith('tests/')))
    cpSync(join(repository, file), join(folder, file), { recursive: true });
  await sh(folder, 'git', 'init', '-q');
  await sh(folder, 'git', 'add', '-A');
  await sh(folder, 'git', '-c', 'user.name=Kubeglass', '-c', 'user.email=kubeglass@localhost', 'commit', '-qm', 'All');
  return folder;
}

test('a git URL can be installed: npm builds page and server', async () => {
  const folder = await installed(`git+file://${await published()}`);
  const address = await served(folder);
  expect(await (await fetch(address)).text()).toContain('kubeglass-served');
  const nodes = (await (await fetch(`${address}/api/v1/nodes`)).json()) as { items: unknown[] };
  expect(nodes.items).toHaveLength(3);
}, 600_000);
