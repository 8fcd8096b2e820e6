import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { command } from '../command/check.command.ts';

/** Writes files into a new folder, which is removed after the test. */
export function folderOf(files: Record<string, string | Buffer>): string {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-check-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** Runs `kubeglass check --no-fixes` on a folder. `out` is unwrapped, and has paths from that folder. */
export async function checkFolder(folder: string, ...argv: string[]) {
  const spies = (['log', 'error'] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => {}));
  const hasPath = argv.some((word) => word.startsWith(folder));
  const code = await command(['--no-fixes', ...(hasPath ? [] : [folder]), ...argv], {} as never);
  const [out, error] = spies.map(({ mock }) =>
    mock.calls
      .join('\n')
      .replaceAll(`${folder}/`, '')
      .replaceAll(`${folder.slice(1)}/`, '')
      .replace(/\s+/g, ' '),
  );
  for (const spy of spies) spy.mockRestore();
  return { code, out: out!, error: error! };
}
