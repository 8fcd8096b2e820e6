import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';

describe('determinism', () => {
  it('gives the same hashes in another process', async () => {
    const { status, stdout, stderr } = spawnSync(process.execPath, ['tests/determinism/print.ts'], {
      encoding: 'utf8',
    });
    expect(status, stderr).toBe(0);
    await expect(stdout).toMatchFileSnapshot('hashes.txt');
  });
});
