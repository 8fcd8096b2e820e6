import { createHash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { renderChart } from '../../src/features/import/logic/charts.ts';
import { unpackArchive } from '../../src/simulation/apimachinery/unpack-archive.ts';
import { openTerminal } from '../harness/session-run.ts';

/** One tar entry, built without the code under test. */
function entry(path: string, content: Buffer | string, type = '0'): Buffer {
  const [data, header] = [Buffer.from(content), Buffer.alloc(512)];
  header.write(path);
  header.write(data.length.toString(8), 124);
  header.write(`        ${type}`, 148);
  header.write(`${header.reduce((sum, byte) => sum + byte).toString(8)}\0`, 148);
  return Buffer.concat([header, data, Buffer.alloc(-data.length & 511)]);
}

const tar = (...entries: Buffer[]) => Buffer.concat([...entries, Buffer.alloc(1024)]);
const chart = (value = '좋아요', ...entries: Buffer[]) =>
  tar(
    entry('c/Chart.yaml', 'apiVersion: v2\nname: c\nversion: 1.0.0\n'),
    ...entries,
    entry('c/templates/t.yaml', `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata:\n  v: ${value}\n`),
  );
const flipped = (bytes: Buffer, at: number, bit = 0) =>
  Buffer.from(bytes.map((byte, i) => (i === (at + bytes.length) % bytes.length ? byte ^ (1 << bit) : byte)));
const intact = gzipSync(chart());
const picture = Buffer.from(Array.from({ length: 1024 }, (_, i) => i % 256));

function open(settings = {}) {
  const { cluster, run } = openTerminal({ nodes: 1, ...settings });
  return (archive: Buffer, line: string): string => {
    cluster.execute({ type: 'write-files', files: [{ path: 'c.tgz', text: archive.toString('latin1') }] });
    return run(line);
  };
}
const run = open();

test('no changed bit and no cut gives other files', () => {
  const unpack = (bytes: Buffer) => unpackArchive(bytes.toString('latin1'));
  const { members } = unpack(intact);
  expect(members).toHaveLength(2);
  for (let at = 2; at < intact.length; at++) {
    expect(unpack(intact.subarray(0, at)).problem).toBe('truncated');
    const changed = unpack(flipped(intact, at, at % 8));
    expect(changed.members).toEqual(changed.problem ? [] : members);
  }
});

describe.each([
  ['a wrong checksum', flipped(intact, -6), 'is damaged: gzip: invalid checksum', 'crc error'],
  ['a wrong length', flipped(intact, -1), 'is damaged: gzip: invalid checksum', 'length error'],
  ['an invalid block', flipped(intact, 10, 1), 'is damaged: flate: corrupt input', 'format violated'],
  ['a wrong tar header', gzipSync(flipped(chart(), 1030)), 'is damaged: archive/tar: invalid', 'header checksum'],
  ['a missing end', intact.subarray(0, 100), 'is incomplete: unexpected EOF', 'unexpected end of file'],
  ['half a member', gzipSync(chart().subarray(0, 1560)), 'is incomplete: unexpected EOF', 'short read'],
  ['too much data', gzipSync(tar(chart(), Buffer.alloc(17e6))), 'Kubeglass limit: 16 MB', 'Kubeglass limit: 16 MB'],
])('an archive with %s', (_, archive, helmError, tarError) => {
  test('installs nothing', () => {
    expect(run(archive, 'helm install r c.tgz; echo $?; helm list -q')).toMatch(new RegExp(`^1\nError.*${helmError}`));
  });
  test('is refused by tar, as a subchart and in an import', () => {
    expect(run(archive, 'tar tzf c.tgz; echo $?')).toMatch(new RegExp(`^1\ntar: .*${tarError}`));
    const parent = gzipSync(chart('a', entry('c/charts/s.tgz', archive)));
    expect(run(parent, 'helm template r c.tgz')).toMatch(new RegExp(`charts/s.tgz.*${helmError}`));
    const problems: { path: string; message: string }[] = [];
    expect(renderChart('c.tgz', archive.toString('latin1'), problems)).toEqual([]);
    expect(problems[0].message).toContain(helmError);
  });
});

test('subcharts share the size limit, and a file has its own', () => {
  const large = (bytes: number) => gzipSync(chart('a', entry('c/zeros', Buffer.alloc(bytes))));
  const part = large(4_100_000);
  const parent = gzipSync(chart('a', ...[1, 2, 3, 4].map((i) => entry(`c/charts/${i}.tgz`, part))));
  expect(run(parent, 'helm template r c.tgz')).toMatch(/charts\/4.tgz.*Kubeglass limit/);
  expect(run(large(5_300_000), 'helm template r c.tgz')).toContain('"c/zeros" is larger than the maximum file size');
});

test.each([
  ['a picture', gzipSync(chart(undefined, entry('c/a.png', picture)))],
  ['Latin-1 text', gzipSync(chart(undefined, entry('c/a.txt', Buffer.from('größe', 'latin1'))))],
  ['a packaged subchart', gzipSync(chart('a', entry('c/charts/s.tgz', intact)))],
  ['two gzip members', Buffer.concat([chart().subarray(0, 700), chart().subarray(700)].map((part) => gzipSync(part)))],
  ['padding', Buffer.concat([intact, Buffer.alloc(99)])],
])('a chart with %s renders, also when it is packaged again', (_, archive) => {
  expect(run(archive, 'helm template r c.tgz')).toContain('v: 좋아요');
  expect(run(archive, 'rm -rf c; tar xf c.tgz && helm package c && helm template r c-1.0.0.tgz')).toContain(
    'v: 좋아요',
  );
});

test('a binary member keeps its bytes', () => {
  const archive = gzipSync(
    chart(
      '{{ .Files.Get "a" | sha256sum }} {{ .Files.Get "a" | b64enc }} {{ len (.Files.Get "a") }}',
      entry('c/a', picture),
    ),
  );
  const expected = `${createHash('sha256').update(picture).digest('hex')} ${picture.toString('base64')}`;
  expect(run(archive, 'helm template r c.tgz')).toContain(`${expected} 1024`);
  expect(run(archive, 'tar xf c.tgz; echo $(sha256sum c/a | cut -c-64) $(base64 -w0 c/a)')).toContain(expected);
});

test('a chart is in the first folder of its archive, even if that is a dot', () => {
  const packed = (paths: string) =>
    run(intact, `rm -rf c; tar xf c.tgz; tar czf d.tgz ${paths}; helm template r d.tgz`);
  expect(packed('-C c .')).toContain('v: 좋아요');
  expect(packed('-C c Chart.yaml templates')).toContain('chart yaml not in base directory');
  expect(packed('./c')).toContain('Chart.yaml file is missing');
});

test('tar reads a long name, and names the links that it leaves out', () => {
  const archive = tar(entry('pax', '15 path=c/long\n', 'x'), entry('cut', 'a'), entry('c/link', '', '2'));
  expect(run(archive, 'tar tf c.tgz')).toMatch(/^c\/long\nKubeglass note: .* c\/link was left out/);
});

test("the terminal's own gzip data is real, and is checked too", () => {
  const encoded = run(intact, 'echo größe | gzip | tee a.gz | base64');
  expect(gunzipSync(Buffer.from(encoded, 'base64')).toString()).toBe('größe\n');
  expect(run(intact, 'gzip -t a.gz && zcat a.gz')).toBe('größe\n');
  expect(run(intact, 'head -c 18 a.gz | gunzip')).toBe('gunzip: stdin: unexpected end of file\n');
  expect(run(intact, 'sed s/gr/GR/ a.gz | gzip -t')).toContain('crc error');
  expect(run(intact, 'gunzip c.tgz && tar tf c.tar')).toBe('c/Chart.yaml\nc/templates/t.yaml\n');
});

test('an image archive that is cut short says so', () => {
  run(intact, 'docker pull busybox; docker save busybox | head -c 700 > i.tar');
  for (const line of ['docker load -i i.tar', 'minikube image load i.tar'])
    expect(run(intact, line)).toContain('i.tar: unexpected EOF');
});

test('subcharts share a limit on the values that their aliases expand to', () => {
  const values = `a: &a ${'x'.repeat(100_000)}\nb: [${'*a, '.repeat(90)}]`;
  const part = gzipSync(chart('a', entry('c/values.yaml', values)));
  const parts = Array.from({ length: 30 }, (_, i) => entry(`c/charts/${i}.tgz`, part));
  expect(run(gzipSync(chart('a', ...parts)), 'helm show chart c.tgz')).toContain("the chart's values are too large");
});

test('an earlier session keeps what it took from a damaged archive, or from its own gzip', () => {
  const earlier = open({ revision: 6 });
  expect(earlier(flipped(intact, -6), 'helm install r c.tgz; kubectl get cm c -o name')).toContain('configmap/c');
  expect(earlier(intact, 'echo H8KLCGhpCg== | base64 -d | gunzip')).toBe('hi\n');
});
