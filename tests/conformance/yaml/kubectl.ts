import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The result of parsing a text with kubectl: the value of its first document, or the error message. */
export type Reading = { readonly value: unknown } | { readonly error: string };

/**
 * Parses texts with the kubectl on the PATH, which needs no server for this. A mapping without a `kind` returns its
 * value, because kubectl prints it in the error message. Anything that isn't a mapping returns an error.
 */
export function readByKubectl(texts: readonly string[]): Reading[] {
  const folder = mkdtempSync(join(tmpdir(), 'kubeglass-yaml-'));
  try {
    writeFileSync(join(folder, 'kubeconfig'), '');
    texts.forEach((text, i) => writeFileSync(join(folder, `${i}.yaml`), text));
    const files = texts.flatMap((_, i) => ['-f', `${i}.yaml`]);
    const { stderr } = spawnSync('kubectl', ['label', '--local', '-o', 'name', ...files, 'a=b'], {
      cwd: folder,
      encoding: 'utf8',
      env: { PATH: process.env.PATH, KUBECONFIG: join(folder, 'kubeconfig') },
      maxBuffer: 1 << 28,
    });
    return answers(stderr, texts.length);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function answers(said: string, count: number): Reading[] {
  const readings: Reading[] = Array.from({ length: count }, () => ({ value: null }));
  const complaint =
    /^(?:error: )?(?:error parsing |unable to decode ")(\d+)\.yaml"?: (.*(?:\n(?!error parsing |unable to decode ).*)*)/gm;
  for (const [, index, words] of said.matchAll(complaint)) {
    const value = /^Object 'Kind' is missing in '([^]*)'$/.exec(words!.trimEnd());
    readings[Number(index)] = value ? { value: JSON.parse(value[1]!) as unknown } : { error: words!.trimEnd() };
  }
  return readings;
}
