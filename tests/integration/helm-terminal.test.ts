import { describe, expect, test } from 'vitest';
import { minikubeCluster, scenarioOf } from '../../src/protocol/index.ts';
import { chartFiles } from '../harness/chart-files.ts';
import { openTerminal } from '../harness/session-run.ts';

const map = (name: string, value: string, annotations = '') =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, annotations: {${annotations}} }\ndata:\n  v: ${value}\n`;

function open(settings: object = { nodes: 1, dns: true, storage: true }, observe = false) {
  const terminal = openTerminal(settings, observe);
  terminal.run('helm repo add bitnami https://charts.bitnami.com/bitnami');
  /** Writes the chart `c`. */
  const write = (text: string) =>
    terminal.cluster.execute({
      type: 'write-files',
      files: [
        { path: 'c/Chart.yaml', text: 'apiVersion: v2\nname: c\nversion: 0.3.0\n' },
        { path: 'c/templates/t.yaml', text },
      ],
    });
  return { ...terminal, write };
}

describe('templates', () => {
  const { run, write, cluster } = open();
  test.each([
    ['{{ define "d" }}{{ .Values.d | default "soup" }}{{ end }}v: {{ include "d" . | upper | quote }}', 'v: "SOUP"'],
    ['\nv: {{ required "set a color" .Values.color }}', 'execution error at (c/templates/t.yaml:2:6): set a color'],
    ['\n\n{{ shout 1 }}', 'parse error at (c/templates/t.yaml:3): function "shout" not defined'],
    ['{{ toToml . }}', 'simulate the function "toToml"'],
    ['a: {{ .Values.a.b }}', /t.yaml:1:13\n.*\n +nil pointer evaluating interface {}.b/],
    ['{{ if 1 }}{{ $a := 1 }}{{ end }}{{ $a }}', 'undefined variable "$a"'],
    ['a: b: c', 'YAML parse error on c/templates/t.yaml'],
    ['\n{{ define "x" }}{{ include "x" . }}{{ end }}{{ include "x" . }}', /t.yaml:2:[^]{0,200}endless recursion/],
    ['{{ $t := "{{ tpl .t . }}" }}{{ tpl $t (dict "t" $t) }}', /t.yaml:1:[^]{0,200}endless recursion/],
    ['{{ range 99999 }}{{ range 99999 }}{{ end }}{{ end }}', 'too much work'],
    ['{{ $s := "a" }}{{ range 99 }}{{ $s = print $s $s }}{{ end }}', 'too long'],
    ['{{ repeat 9999999999 "a" }}', 'too long'],
    ['{{ until 9999999999 }}', 'too large'],
    ['{{ $l := list }}{{ range 99 }}{{ $l = list $l $l }}{{ end }}{{ toJson $l }}', 'too large'],
    ['{{ $d := dict }}{{ set $d "a" $d }}', 'nested too deeply'],
  ])('%s', (text, expected) => {
    write(text);
    expect(run('helm template c')).toMatch(expected);
  });

  test.each([
    ['{{$n := 1}}{{if true}}{{$n := 2}}{{end}}n={{$n}}', 'n=1'],
    ['{{define "n"}}<{{.name}}>{{end}}{{template "n" .metadata}}{{.no.such}}', '<default><no value>'],
  ])('in kubectl: %s', (text, expected) =>
    expect(run(`kubectl get ns default -o go-template='${text}'`)).toBe(expected),
  );

  test('subcharts get their own values, the globals and their parent’s definitions', () => {
    cluster.execute({ type: 'write-files', files: chartFiles() });
    const output = run('helm package family; helm template r family-1.0.0.tgz --set global.zone=b');
    expect(output.match(/name: r-\w+/g)).toEqual(['name: r-cache', 'name: r-db', 'name: r-family']);
    expect(output).toMatch(/name: r-db\n.*\n +about: parent.*\n.*"zone":"b"},"size":{"disk":2,"memory":1}/);
  });
});

describe('releases', () => {
  test('are upgraded, rolled back and uninstalled in their namespace', () => {
    const { run, write } = open();
    write(`${map('a', '{{ .Values.c }}')}{{ if eq .Values.c "blue" }}\n---\n${map('b', 'x')}{{ end }}`);
    const values = () => run("kubectl get cm -n shop -o jsonpath='{..v}'");
    run('helm -n shop install l c --create-namespace --set c=red; helm upgrade l c -n shop --set c=blue');
    expect(values()).toBe('blue x');
    expect(run('helm rollback l 1 -n shop; helm history l -n shop')).toMatch(
      /^2\s.*superseded.*\n3\s.*deployed.*Rollback to 1/m,
    );
    expect(values()).toBe('red');
    expect([run('helm list -q'), run('helm list -Aq')]).toEqual(['', 'l\n']);
    expect(run('helm install other c -n shop --set c=a')).toContain('invalid ownership metadata');
    const record = "kubectl get secret -n shop sh.helm.release.v1.l.v2 -o jsonpath='{.data.release}'";
    expect(run(`${record} | base64 -d | base64 -d | gunzip | jq -r .config.c`)).toBe('blue\n');
    expect(run('helm uninstall l -n shop; kubectl get secrets -n shop')).toContain('No resources');
    expect(values()).toBe('');
  });

  test('a failed hook stops the upgrade, and a successful one is deleted', () => {
    const { run, write } = open();
    write(`${map('a', '"{{ .Values.code }}"')}---
apiVersion: v1
kind: Pod
metadata: {name: hook, annotations: {helm.sh/hook: 'pre-install,pre-upgrade', helm.sh/hook-delete-policy: hook-succeeded} }
spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, 'exit {{ .Values.code }}']}]}`);
    expect(run('helm install l c --set code=0; kubectl get pods')).toMatch(/deployed[^]*No resources/);
    expect(run('helm upgrade l c --set code=1')).toContain('pre-upgrade hooks failed');
    expect(run("kubectl get cm a -o jsonpath='{..v}'")).toBe('0');
  });

  test('--wait waits for the pods, and a timeout or an interruption fails the revision', () => {
    const { run } = open();
    expect(run('helm create web; helm install web web --wait; kubectl get deploy')).toMatch(/web +1\/1/);
    expect(run('helm test web')).toMatch(/Phase: +Succeeded/);
    const broken = 'helm upgrade web web --set image.tag=missing';
    expect(run(`${broken} --rollback-on-failure --timeout 20s`)).toContain('has been rolled back');
    expect(run(`timeout 5 ${broken} --wait; sleep 1; helm history web`)).toMatch(/^4\s.*failed.*context canceled/m);
  });

  test('random values and the record depend only on the seed', () => {
    const secrets = (seed: string) =>
      open({ nodes: 1, seed }).run("helm install r bitnami/redis; kubectl get secrets -o jsonpath='{..data}'");
    expect(secrets('a')).toBe(secrets('a'));
    expect(secrets('a')).not.toBe(secrets('b'));
  });

  test("sharing warns only about Secrets with the user's own values", () => {
    const { run, cluster } = open(undefined, true);
    run(
      'helm create web; helm install web web --set replicaCount=2; helm install a bitnami/redis; helm upgrade a bitnami/redis',
    );
    const warned = () => [...cluster['run'].observer.usersSecrets];
    expect(warned()).toEqual([]);
    run('helm install b bitnami/redis --set auth.password=tulip42');
    expect(warned()).toEqual(['default/sh.helm.release.v1.b.v1', 'default/b-redis']);
  });
});

describe('built-in charts', () => {
  test.each([
    ['redis', 'PONG'],
    ['postgresql', '(1 row)'],
    ['postgresql --set auth.username=app,auth.database=shop,primary.persistence.enabled=false', '(1 row)'],
    ['mysql', 'my_database'],
  ])('the notes of %s connect, also after an upgrade, and only with the password', (chart, expected) => {
    const { run, wait } = open();
    expect(run(`helm install r bitnami/${chart}`)).toContain('substitute');
    wait(90);
    expect(run(`helm upgrade r bitnami/${chart} | grep '^  ' > connect; sh connect`)).toContain(expected);
    expect(run('tail -n 1 connect | PASSWORD=wrong sh')).not.toContain(expected);
  });

  test('ingress-nginx routes to nginx, and metrics-server measures it', () => {
    const { run, wait } = open(scenarioOf(minikubeCluster));
    run('helm install edge ingress-nginx --repo https://kubernetes.github.io/ingress-nginx -n edge --create-namespace');
    run(
      'helm install front bitnami/nginx --version 15.1.0 --set replicaCount=2,ingress.enabled=true,ingress.ingressClassName=nginx',
    );
    run('helm install m bitnami/metrics-server');
    wait(120);
    expect(run('kubectl get deploy front-nginx; helm list')).toMatch(/2\/2[^]*nginx-15.1.0/);
    expect(run("curl -s -H 'Host: nginx.local' localhost")).toContain('Welcome to nginx');
    expect(run('curl -s localhost')).toContain('404');
    expect(run('kubectl top pods')).toContain('front-nginx');
  });

  test('they say what they lack', () => {
    const { run } = open({ nodes: 1, metrics: true });
    expect(run('helm install m bitnami/metrics-server; helm uninstall m; sleep 40; kubectl top nodes')).toMatch(
      /already has a metrics API[^]*node-1 /,
    );
    expect(run('helm pull bitnami/nginx --untar; helm template nginx --set metrics.enabled=true')).toContain(
      'ignores metrics',
    );
    expect(run('helm search repo sql')).toMatch(/bitnami\/mysql.*substitute.*\nbitnami\/postgresql/);
    expect(run('helm install w bitnami/wordpress')).toMatch(/helm pull wordpress .* --untar.*drop the folder/);
  });
});
