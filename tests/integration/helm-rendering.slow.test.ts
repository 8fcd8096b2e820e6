import { execSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { builtInCharts } from '../../src/simulation/components/helm/built-in/index.ts';
import { readYaml, splitDocuments } from '../../src/yaml/index.ts';
import { chartFiles, CHARTS } from '../harness/chart-files.ts';
import { findHelm } from '../harness/find-helm.ts';
import { openTerminal } from '../harness/session-run.ts';

const { helm, problem } = findHelm(process.env, '4.2');
if (problem !== undefined) console.warn(`Skipping the comparison with Helm: ${problem}`);

const folder = mkdtempSync(join(tmpdir(), 'kubeglass-charts-'));
afterAll(() => rmSync(folder, { recursive: true }));
const env = { PATH: `${dirname(helm ?? '')}:${process.env.PATH}`, HOME: folder };
const real = (line: string): string => execSync(line, { cwd: folder, env, encoding: 'utf8', stdio: 'pipe' });
const objectsIn = (output: string) => splitDocuments(output).map(({ text }) => readYaml(text));

const { cluster, run } = openTerminal({ nodes: 1 });
const builtIn = builtInCharts.flatMap(({ name, files }) =>
  Object.entries(files).map(([path, text]) => ({ path: `${name}/${path}`, text })),
);
cluster.execute({ type: 'write-files', files: [...chartFiles(), ...builtIn] });
cpSync(CHARTS, folder, { recursive: true });
for (const { path, text } of builtIn) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text);
}

describe.skipIf(helm === undefined)('the real Helm renders the same objects', () => {
  test.each([
    'helm template r functions --kube-version 1.33.1',
    'helm template r family -n shop',
    'helm template r family --set tags.extras=true,cache.enabled=false,global.zone=b,keep.a=null,db.size.memory=null,new=null',
    String.raw`helm template r family --set 'a[1].b=007,c={1,x},d\.e=1\,2,f=1.10,g=,h=TRUE' --set-string i=1 --set-json 'j={"k":[1]},l=2' --set-file m=family/files/app.conf --set-literal 'n=a,b'`,
    `printf 'keep: {a: 5, c: [1]}' > v.yaml; echo 'keep: {c: [2]}' | helm template r family --set keep.a=6 -f v.yaml -f -`,
    'helm create one >/dev/null; helm template r one',
    'helm create two >/dev/null; helm template my-two two --set ingress.enabled=true,httpRoute.enabled=true,autoscaling.enabled=true,serviceAccount.create=false,resources.limits.cpu=1,podLabels.a=b',
    ...builtInCharts.map(
      ({ name }) => `helm template r ${name} --set auth.password=a,auth.rootPassword=b,ingress.enabled=true`,
    ),
  ])('%s', (line) => expect(objectsIn(run(`${line} 2>&1 | grep -v '^Kubeglass note'`))).toEqual(objectsIn(real(line))));

  test('from its own scaffold, in its own archive', () => {
    real('helm create own; helm package own');
    const path = 'own-0.1.0.tgz';
    cluster.execute({ type: 'write-files', files: [{ path, text: readFileSync(join(folder, path), 'latin1') }] });
    const line = `helm template r ${path} --set ingress.enabled=true`;
    expect(run(line)).toBe(real(line));
  });
});
