import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findHelm } from '../../harness/find-helm.ts';
import { missingRequirement } from './requirements.ts';

/** An environment whose PATH holds only these shell scripts, and whose cache is empty. */
function environmentWith(scripts: Record<string, string>): NodeJS.ProcessEnv {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-path-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return { PATH: folder, XDG_CACHE_HOME: folder };
}

const withKubectl = (minor: string) => environmentWith({ kubectl: `echo '{"clientVersion":{"minor":"${minor}"}}'` });

test('a missing kubectl is reported', () => {
  expect(missingRequirement(true, environmentWith({}))).toContain("kubectl isn't on the PATH");
});

test('the full comparison needs kubectl v1.32, and other pages need v1.28 or later', () => {
  expect(missingRequirement(false, withKubectl('32+'))).toBeUndefined();
  expect(missingRequirement(false, withKubectl('33'))).toContain('is v1.33. Install kubectl v1.32.');
  expect(missingRequirement(true, withKubectl('33'))).toBeUndefined();
  expect(missingRequirement(true, withKubectl('27'))).toContain('v1.28 or later');
});

test('Helm comes from the PATH, and a failed installation is reported with its cause', () => {
  expect(findHelm(environmentWith({ helm: 'true' }))).toEqual({ helm: 'helm' });
  expect(findHelm(environmentWith({}))).toEqual({ problem: expect.stringContaining('ENOENT') });
  expect(findHelm(environmentWith({ micromamba: 'echo offline >&2; exit 1' })).problem).toContain('(offline)');
});

test('a wanted version of Helm is found behind another one on the PATH', () => {
  const [first, second] = ['3.17.3', '4.2.0'].map((version) => environmentWith({ helm: `echo v${version}` }));
  expect(findHelm({ ...first, PATH: `${first!.PATH}:${second!.PATH}` }, '4.2')).toEqual({
    helm: `${second!.PATH}/helm`,
  });
});
