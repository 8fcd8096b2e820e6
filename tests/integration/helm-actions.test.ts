import { describe, expect, test } from 'vitest';
import { compareForUninstall } from '../../src/simulation/components/helm/chart/manifests.ts';
import { openTerminal } from '../harness/session-run.ts';

/** The API server refuses the Service, which has no ports. */
const TEMPLATE = `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Values.name | default .Release.Name }}
  {{ with .Values.policy }}annotations: {helm.sh/resource-policy: {{ . }} }{{ end }}
data: {v: "{{ .Values.color }} {{ .Release.Revision }}"}
{{ if or .Values.bad .Values.hook }}
---
apiVersion: v1
kind: Service
metadata:
  name: bad
  {{ with .Values.hook }}annotations: {helm.sh/hook: {{ . }} }{{ end }}
{{ end }}`;

function open(settings = {}) {
  const { cluster, run } = openTerminal({ nodes: 1, ...settings });
  const write = (files: Record<string, string>) =>
    cluster.execute({ type: 'write-files', files: Object.entries(files).map(([path, text]) => ({ path, text })) });
  /** Writes the chart `c`, and then `files`. */
  const reset = (files = {}) => {
    run('rm -rf c');
    write({
      'c/Chart.yaml': 'name: c\nversion: 0.3.0\n',
      'c/values.yaml': 'color: red',
      'c/templates/t.yaml': TEMPLATE,
      ...files,
    });
  };
  let count = 0;
  /** Runs Helm commands on a new release, whose name replaces `@`. */
  const play = (lines: string) => {
    const name = `r${++count}`;
    return {
      output: run(`helm ${lines.replaceAll('; ', '; helm ').replaceAll('@', name)}`),
      statuses: run(`helm history ${name} -o json 2>/dev/null | jq -r '.[].status' | xargs`).trim(),
      value: run(`kubectl get cm ${name} --ignore-not-found -o jsonpath='{.data.v}'`),
    };
  };
  reset();
  return { run, reset, play };
}

describe('as in Helm 4.2', () => {
  const { play } = open();
  test.each([
    ['install @ c; upgrade @ c --set bad=1; uninstall @ --keep-history', 'superseded uninstalled', ''],
    ['install @ c; uninstall @ --keep-history; upgrade -i @ c', 'superseded deployed', 'red 1'],
    ['install @ c; upgrade @ c --set bad=1; upgrade @ c; rollback @ 2', 'superseded failed superseded failed', 'red 2'],
    ['install @ c --set hook=pre-rollback; upgrade @ c; rollback @', 'superseded deployed pending-rollback', 'red 2'],
    ['install @ c; upgrade @ c --set bad=1 --atomic --history-max 2', 'superseded failed deployed', 'red 1'],
    ['install @ c --set hook=pre-delete; uninstall @', 'uninstalling', 'red 1'],
    ['install @ c --set hook=post-delete; uninstall @', '', ''],
    ['install @ c --set policy=Keep; uninstall @', '', 'red 1'],
    ['install @ c --force-replace; upgrade @ c --force-replace', 'deployed failed', 'red 1'],
    [
      'install @ c --set color=a; upgrade @ c --reset-then-reuse-values --set color=null',
      'superseded deployed',
      'red 2',
    ],
    [
      'install @ c; install @b c; upgrade @b c --set name=@,bad=1 --take-ownership --cleanup-on-fail',
      'deployed',
      'red 2',
    ],
    [`install c --name-template '{{ lower "@" }}'`, 'deployed', 'red 1'],
  ])('%s', (lines, statuses, value) => expect(play(lines)).toMatchObject({ statuses, value }));

  test.each([
    ['install @ c; uninstall @ --keep-history; uninstall @ --keep-history', 'is already deleted'],
    ['install @ c --hide-secret', 'requires a dry-run mode'],
    ['install @ c; upgrade @ c --hide-secret', 'requires a dry-run mode'],
    ['install @ c --history-max 3', /^Error: unknown flag: --history-max\n$/],
    ['list -a', /unknown shorthand flag.*\n.*every status/],
    ['rollback @ --force-replace --force-conflicts', 'none of the others can be'],
    ['install @ c -l owner=me', 'reserved label name'],
    ['install @ c; install @b c --set name=@ --dry-run=server', 'invalid ownership metadata'],
    ['install @ c --set bad=1; upgrade @ c --atomic', 'unable to find a previously successful release'],
    ['install @ c -l a=b; upgrade @ c -l a=null; list -l a -o json', /\[\]\n$/],
    ['install @ c --set hook=test; test @ --filter name=other', /Install complete\n$/],
    ['template BAD_ c', 'invalid release name'],
    ['template web c --output-dir out --release-name', 'wrote out/web/c/'],
    ['lint c --quiet', /^$/],
    ['search hub nothing --fail-on-no-result', 'Error: no results found'],
    ['install @ c --verify', /^Error: .*--verify isn't simulated/],
    ['--kube-ca-file ca.crt list', /NAME[^]*--kube-ca-file isn't simulated/],
  ])('%s', (lines, expected) => expect(play(lines).output).toMatch(expected));

  test('Services are deleted before workloads, and custom kinds last', () => {
    const order = ['Ingress', 'Service', 'Deployment', 'Secret', 'Namespace', 'Apple', 'Pear'];
    expect(order.toReversed().sort(compareForUninstall)).toEqual(order);
  });
});

describe('a session of revision 6 keeps its releases', () => {
  const { play, reset } = open({ revision: 6 });
  test.each([
    ['install @ c --hide-secret --history-max 3 --cleanup-on-fail --server-side=auto -l owner=me,a', 'red 1'],
    ['install @ c; upgrade --server-side @ c', 'red 2'],
    ['install @ c; uninstall @ --keep-history; install @ c --replace', 'red 2'],
    ['install @ c --set hook=pre-rollback; upgrade @ c; rollback @; upgrade @ c', 'red 4'],
    ['install @ c --set hook=pre-delete; uninstall @; upgrade @ c', 'red 2'],
  ])('%s', (lines, value) => expect(play(lines).value).toBe(value));

  test('with a literal or an amount of work that is now refused', () => {
    reset({ 'c/templates/x.yaml': '# {{ 08 }} {{ regexFindAll "b+c|a" (repeat 8000 "a") -1 | len }}' });
    expect(play('install @ c').value).toBe('red 1');
  });
});

describe('input', () => {
  const { run, reset } = open();
  const subchart = { 'c/charts/db/Chart.yaml': 'name: db\nversion: 1.0.0' };
  describe.each([
    ['```yaml\na: 1\n```\n', 1, 'is a Markdown code fence'],
    ['a:\n\tb: 1\n', 2, 'is indented with a tab'],
    ['a:\u00a01\nb: 2\n', 1, 'has a no-break space'],
  ])('%j', (text, line, cause) => {
    test.each([
      ['v.yaml', 'helm template c -f v.yaml', 'v.yaml'],
      ['v.yaml', 'helm install r c -f - < v.yaml', 'the standard input'],
      ['c/values.yaml', 'helm lint c', 'c/values.yaml'],
      ['c/Chart.yaml', 'tar czf c.tgz c; helm template c.tgz', 'c.tgz/Chart.yaml'],
      ['c/charts/db/values.yaml', 'helm template c', 'c/charts/db/values.yaml'],
      ['c/templates/t.yaml', 'helm lint c', 'the output of c/templates/t.yaml'],
    ])('in %s: %s', (path, command, name) => {
      reset({ ...subchart, [path]: text });
      expect(run(command)).toMatch(
        new RegExp(`error converting YAML.*\nKubeglass note: line ${line} of ${name} ${cause}`),
      );
    });
  });

  test.each([
    ['a:\n\u00a0\u00a0b: 1', true],
    ['a:\n  b:\u00a01', true],
    ['a:\n  b: false\u00a0', true],
    ['a:\n  b: 10\u00a0km', false],
    ['a: |\n  \u00a0b', false],
  ])('the valid values %j get a note: %s', (text, isNoted) => {
    reset({ 'v.yaml': text, 'c/values.yaml': text });
    const output = run('helm template c -f v.yaml');
    expect(output).toContain('kind: ConfigMap');
    expect(output.match(/line 2 of \S+ has a no-break/g) ?? []).toHaveLength(isNoted ? 2 : 0);
  });

  test("a code fence inside a text isn't blamed for the next line", () => {
    reset({ 'v.yaml': 'a: |\n  ```\nb: c: d' });
    expect(run('helm template c -f v.yaml')).toMatch(/line 3: mapping values.*\n$/);
  });

  test('values that are indented with a wide space get a note', () => {
    reset({ 'v.yaml': 'a:\n\u3000b: 1' });
    expect(run('helm template c -f v.yaml')).toContain('line 2 of v.yaml starts with the character U+3000');
  });

  test.each([
    ['c/templates/t.yaml', '{{ range until 100000 }}{{ $x := until 100000 }}{{ end }}'],
    [
      'c/templates/t.yaml',
      '{{ range 50 }}{{ $_ := repeat 2000000 "a" }}{{ $_ := lookup "v1" "Secret" "default" (print .) }}{{ end }}',
    ],
    ['c/values.yaml', `a: &a ${'x'.repeat(20_000)}\nb: [${'*a,'.repeat(2000)}]`],
  ])('runaway work in %s is refused (%#)', (path, text) => {
    reset({ [path]: text });
    expect(run('helm install r c')).toMatch(/^Error: [^]*Kubeglass limit/);
  });

  test("list indexes in --set can't fill the memory", () => {
    reset();
    expect(run(`helm template c --set 'a${'[65536]'.repeat(20)}=1'`)).toContain('too large');
  });
});
