import { beforeAll, describe, expect, it, vi } from 'vitest';
import { freshSession, defaultTopology, type CommandResult, type OutputRecord } from '../../../protocol/index.ts';
import { answerQuestion } from '../answers.ts';
import { RunningSession } from '../running-session.ts';

const S = 1_000_000;

/** A run with a terminal, and all of that terminal's output. */
class Desk {
  readonly run = new RunningSession(freshSession('one', defaultTopology), { freeze: true });
  readonly records: OutputRecord[] = [];

  constructor() {
    this.run.cluster.runUntil(30 * S);
    this.run.observer.take();
  }

  type(input: string): CommandResult | undefined {
    let result: CommandResult | undefined;
    this.run.execute({ type: 'terminal', terminal: 't', input }, (one) => (result = one));
    this.look();
    return result;
  }

  /** Types a line and runs until the shell reads the next one. */
  line(text: string, limitS = 60): CommandResult {
    let result: CommandResult | undefined;
    this.run.execute({ type: 'terminal', terminal: 't', input: `${text}\n` }, (one) => (result = one));
    this.run.cluster.runUntil(this.run.cluster.nowUs + limitS * S, undefined, () => result !== undefined);
    this.look();
    if (!result) throw new Error(`no answer to: ${text}`);
    return result;
  }

  pass(seconds: number): void {
    this.run.cluster.runUntil(this.run.cluster.nowUs + seconds * S);
    this.look();
  }

  private look(): void {
    this.records.push(...this.run.observer.take().output);
  }

  shown(from = 0): string {
    return this.records
      .slice(from)
      .map(({ kind, text }) => (kind === 'clear' ? '<clear>' : text))
      .join('');
  }
}

describe('the shell', () => {
  let desk: Desk;
  beforeAll(() => void (desk = new Desk()));

  it.each([
    ['echo a "b  c" $HOME', 'a b  c /home/you\n', '', 0],
    ['foo', '', 'bash: foo: command not found\n', 127],
    ['X=5; echo $((X + 1)) ${X}th $(echo in)', '6 5th in\n', '', 0],
    ['false && echo no || echo yes', 'yes\n', '', 0],
    ["printf 'b 2\\na 10\\nc 1\\n' | sort -k2 -n", 'c 1\nb 2\na 10\n', '', 0],
    ["printf 'a\\na\\nb\\n' | uniq -c | awk '{print $2, $1}'", 'a 2\nb 1\n', '', 0],
    ["printf 'one\\ntwo\\nthree\\nfour\\n' > n; grep -n -A1 two n", '2:two\n3-three\n', '', 0],
    ['grep -v -E "^(one|two)$" < n | wc -l', '2\n', '', 0],
    ['grep -c o n; grep -o "t.." n; grep -i -q ONE n && echo found', '3\ntwo\nthr\nfound\n', '', 0],
    ['grep nothing n', '', '', 1],
    [
      'head -n 2 n; tail -1 n; head -1 nowhere',
      'one\ntwo\nfour\n',
      "head: cannot open 'nowhere' for reading: No such file or directory\n",
      1,
    ],
    ['cut -d: -f2 <<< "a:b:c"', 'b\n', '', 0],
    ['echo web-1 web-2 | xargs -n1 echo pod', 'pod web-1\npod web-2\n', '', 0],
    ["seq 3 | sed -e 's/2/two/;1d'", 'two\n3\n', '', 0],
    ['cat n | awk \'NR>1 && /o/ {print NR ":" $1}\'', '2:two\n4:four\n', '', 0],
    ['echo x >> n; tee copy < n | tail -1; cmp=$(cat copy | wc -l); echo $cmp', 'x\n5\n', '', 0],
    ['ls nowhere', '', "ls: cannot access 'nowhere': No such file or directory\n", 2],
    ['for i in 1 2; do echo $i; done; if [ -f n ]; then echo file; fi', '1\n2\nfile\n', '', 0],
    [
      'ls examples/*job.yaml | wc -l; cd examples; pwd; cd; rm n copy; ls -1',
      '2\n/home/you/examples\nexamples\n',
      '',
      0,
    ],
    [
      'echo oops >&2 2>/dev/null; cat nowhere 2>&1 | tr a-z A-Z',
      'CAT: NOWHERE: NO SUCH FILE OR DIRECTORY\n',
      'oops\n',
      0,
    ],
    [
      'alias kg="kubectl get"; kg ns default -o name; k get ns default -o name',
      'namespace/default\nnamespace/default\n',
      '',
      0,
    ],
    ['date; whoami', 'Wed Jan  1 00:00:30 UTC 2025\nyou\n', '', 0],
    ['if true; then echo "(a" ; fi )', '', "bash: syntax error near unexpected token `)'\n", 2],
  ])('%s', (line, stdout, stderr, exitCode) => {
    const result = desk.line(line);
    expect(result.stderr).toBe(stderr);
    expect(result.stdout).toBe(stdout);
    expect(result.exitCode).toBe(exitCode);
  });

  it('asks for the rest of what is not whole, here-documents among it', () => {
    const from = desk.records.length;
    desk.line('N=blue');
    for (const text of ['cat > ns.yaml <<EOF', 'apiVersion: v1', 'kind: Namespace', 'metadata: {name: $N}'])
      desk.type(`${text}\n`);
    expect(desk.records.at(-1)).toMatchObject({ kind: 'prompt', text: '> ' });
    desk.line('EOF');
    expect(desk.line('kubectl apply -f ns.yaml && cat ns.yaml | grep name:')).toMatchObject({
      exitCode: 0,
      stdout: 'namespace/blue created\nmetadata: {name: blue}\n',
    });
    desk.type('echo "a\n');
    expect(desk.line('b"').stdout).toBe('a\nb\n');
    expect(desk.shown(from)).toContain('cat > ns.yaml <<EOF\n> apiVersion');
  });

  it('reads what is typed until Ctrl-D', () => {
    desk.type('kubectl apply -f -\n');
    desk.type('apiVersion: v1\nkind: Namespace\nmetadata: {name: typed}\n');
    let result: CommandResult | undefined;
    desk.run.execute({ type: 'terminal', terminal: 't', input: '\u0004' }, (one) => (result = one));
    desk.pass(5);
    expect(result).toMatchObject({ exitCode: 0, stdout: 'namespace/typed created\n' });
  });

  it('refuses memory without measure, and goes on with a new shell', () => {
    const result = desk.line('x=a; while true; do x=$x$x; done');
    expect(result.stderr).toMatch(
      /^bash: xrealloc: cannot allocate \d+ bytes \(Kubeglass limit: \d+ bytes per shell\)\n$/,
    );
    expect(result.exitCode).toBe(2);
    expect(desk.line('echo "[$x]"').stdout).toBe('[]\n');
  });

  it('remembers lines', () => {
    expect(desk.line('history | tail -n 1').stdout).toMatch(/^ +\d+ {2}history \| tail -n 1\n$/);
  });
});

describe('what runs for long', () => {
  it('prints as it goes and ends at Ctrl-C with 130, leaving nothing open', () => {
    const desk = new Desk();
    const streams = desk.run.cluster.assembly.kubectl.streams.size;
    desk.line('kubectl create deployment web --image=nginx:1.27 --replicas=2');
    const from = desk.records.length;
    desk.type('kubectl get pods -w | grep --line-buffered web\n');
    desk.pass(20);
    expect(desk.shown(from)).toMatch(/Pending[^]*Running/);
    expect(desk.type('\u0003')).toMatchObject({ exitCode: 130 });
    expect(desk.shown(from)).toMatch(/\^C\n~ \$ $/);
    expect(desk.run.cluster.assembly.kubectl.streams.size).toBe(streams);
    expect(desk.line('echo $?').stdout).toBe('130\n');
  });

  it('follows a rollout to its end, and a log until Ctrl-C', () => {
    const desk = new Desk();
    desk.line('kubectl create deployment web --image=nginx:1.27 --replicas=2');
    const from = desk.records.length;
    const result = desk.line('kubectl rollout status deployment web');
    expect(result.stdout).toMatch(/Waiting for deployment "web" rollout[^]*successfully rolled out\n$/);
    expect(
      new Set(
        desk.records
          .slice(from)
          .filter(({ kind }) => kind === 'stdout')
          .map(({ atUs }) => atUs),
      ).size,
    ).toBeGreaterThan(1);
    desk.line('kubectl apply -f examples/daemonset.yaml; kubectl rollout status ds/agent');
    desk.type('kubectl logs -f ds/agent\n');
    desk.pass(25);
    desk.type('\u0003');
    expect(desk.shown().match(/watching agent-/g)!.length).toBeGreaterThan(1);
  });

  it('stops a watch whose reader has enough', () => {
    const desk = new Desk();
    desk.type('kubectl get nodes -w | head -n 1; echo after\n');
    desk.pass(1);
    expect(desk.shown()).toContain('NAME ');
    desk.pass(600);
    expect(desk.shown()).toContain('after\n');
  });

  it('watch shows a fresh screen every time', () => {
    const desk = new Desk();
    desk.type("watch -n 5 'kubectl get ns | wc -l'\n");
    desk.pass(11);
    expect(desk.records.filter(({ kind }) => kind === 'clear')).toHaveLength(3);
    expect(desk.shown()).toMatch(
      /Every 5\.0s: kubectl get ns \| wc -l +users: Wed Jan {2}1 00:00:3\d UTC 2025\n\n\d+\n/,
    );
    desk.type('\u0003');
  });

  it('forwards a port for another terminal, until the pod is gone', () => {
    const desk = new Desk();
    desk.line('kubectl run web --image=nginx:1.27; kubectl wait --for=condition=Ready pod/web');
    const from = desk.records.length;
    desk.type('kubectl port-forward pod/web 8080:80\n');
    desk.pass(2);
    const curl = () => desk.run.execute({ type: 'terminal', terminal: 'second', input: 'curl -s localhost:8080\n' });
    curl();
    desk.pass(2);
    expect(desk.shown(from)).toMatch(/Forwarding from 127\.0\.0\.1:8080 -> 80\n[^]*Handling connection for 8080\n/);
    expect(desk.shown(from)).toContain('Welcome to nginx!');
    desk.run.execute({ type: 'kubectl', line: 'delete pod web --now' });
    desk.pass(10);
    curl();
    desk.pass(2);
    expect(desk.shown(from)).toContain('error: lost connection to pod\n');
    expect(desk.records.at(-1)).toMatchObject({ kind: 'prompt' });
  });

  it('sits in a container with exec -it, which hears Ctrl-C itself', () => {
    const desk = new Desk();
    desk.line('kubectl run box --image=busybox:1.36 -- sleep 3600; kubectl wait --for=condition=Ready pod/box');
    const from = desk.records.length;
    desk.type('kubectl exec -it box -- sh\n');
    desk.pass(1);
    desk.type('X=7; echo in $HOSTNAME\n');
    desk.pass(1);
    desk.type('echo $X; sleep 100\n');
    desk.pass(1);
    desk.type('\u0003');
    desk.pass(1);
    expect(desk.shown(from).replaceAll('\r', '')).toBe(
      'kubectl exec -it box -- sh\n/ # X=7; echo in $HOSTNAME\nin box\n/ # echo $X; sleep 100\n7\n^C\n/ # '.replace(
        '^C\n',
        desk.shown(from).includes('^C\r') ? '^C\n' : '^C',
      ),
    );
    desk.type('exit 3\n');
    desk.pass(1);
    expect(desk.records.at(-1)).toMatchObject({ kind: 'prompt' });
    expect(desk.line('echo $?; echo piped | kubectl exec -i box -- cat').stdout).toBe('3\npiped\n');
  });

  it('opens the editor and goes on with what comes back', () => {
    const desk = new Desk();
    desk.type('edit note\n');
    const opened = desk.records.at(-1)!;
    expect(opened).toMatchObject({ kind: 'editor', text: '', edit: 1 });
    desk.run.execute({ type: 'editor', terminal: 't', edit: 1, text: 'hello\n' });
    expect(desk.line('cat note').stdout).toBe('hello\n');
  });

  it('writes the file on :w, and keeps the editor open when a write fails', () => {
    const desk = new Desk();
    const editor = { type: 'editor', terminal: 't', edit: 1 } as const;
    const { home } = desk.run.cluster.terminals;
    const onResult = vi.fn<(result: CommandResult) => void>();
    desk.type('vi later/note\n');
    expect(desk.records.at(-1)).toMatchObject({ kind: 'editor', file: 'later/note' });
    desk.run.execute({ ...editor, text: 'one', keepOpen: 'on-error' }, onResult);
    expect(onResult.mock.lastCall![0]).toMatchObject({ exitCode: 1, stderr: 'No such file or directory' });
    home.makeDirectory('/home/you/later');
    desk.run.execute({ ...editor, text: 'two', keepOpen: 'always' });
    expect(home.read('/home/you/later/note')).toBe('two');
    desk.pass(1);
    expect(desk.records.at(-1)).toMatchObject({ kind: 'editor', edit: 1, text: 'two' });
    desk.run.execute({ ...editor, text: null });
    expect(desk.line('cat later/note').stdout).toBe('two');
  });

  it('applies what :w saved when kubectl edit is closed with :q', () => {
    const desk = new Desk();
    desk.line('kubectl create configmap colors --from-literal=sky=blue');
    desk.type('kubectl edit configmap colors\n');
    desk.pass(1);
    const text = desk.records.at(-1)!.text.replace('blue', 'gray');
    desk.run.execute({ type: 'editor', terminal: 't', edit: 1, text, keepOpen: 'always' });
    desk.run.execute({ type: 'editor', terminal: 't', edit: 1, text: null });
    desk.pass(1);
    expect(desk.line('kubectl get configmap colors -o jsonpath={.data.sky}').stdout).toBe('gray');
  });

  it('writes files into the home directory and reports each one', () => {
    const desk = new Desk();
    desk.line('mkdir c; echo old > c/a; echo x > c/same; touch plain');
    const paths = ['c/a', 'c/same', 'c/깊은 폴더/b', 'examples', 'plain/b', '../b', '/etc/hosts'];
    const onResult = vi.fn<(result: CommandResult) => void>();
    desk.run.execute({ type: 'write-files', files: paths.map((path) => ({ path, text: 'x\n' })) }, onResult);
    const [{ exitCode, stdout }] = onResult.mock.lastCall!;
    expect(exitCode).toBe(1);
    expect(stdout.trimEnd().split('\n')).toEqual([
      'c/a: overwritten',
      'c/same: unchanged',
      'c/깊은 폴더/b: created',
      'examples: Is a directory',
      'plain/b: No such file or directory',
      '../b: Not a path in the home directory',
      '/etc/hosts: Not a path in the home directory',
    ]);
    expect(desk.line("cat c/a ~/'c/깊은 폴더/b'").stdout).toBe('x\nx\n');
  });
});

describe('a session with typed, streamed and interrupted commands', () => {
  it('replays to the same output and the same hashes', () => {
    const desk = new Desk();
    desk.type('kubectl create deployment web --image=nginx:1.27\n');
    desk.pass(2.5);
    desk.type('kubectl get pods -w\n');
    desk.pass(7.25);
    desk.type('\u0003');
    desk.type('kubectl delete pod -l app=web --wait=false; sleep 3; kubectl get pods | wc -l\n');
    desk.pass(1);
    desk.type('\u0003echo done\n');
    desk.pass(3);
    const again = new RunningSession(desk.run.session(), { freeze: true });
    for (const _ of again.replay(desk.run.log, desk.run.cluster.nowUs)) void _;
    const text = (records: readonly OutputRecord[]): string[] => records.map((record) => JSON.stringify(record));
    const merged = again.observer.take().output;
    expect(merged.map(({ text: one }) => one).join('')).toBe(desk.shown());
    expect(text(merged).length).toBeGreaterThan(5);
    expect(again.cluster.hash()).toEqual(desk.run.cluster.hash());
  });
});

describe('completion', () => {
  const run = new RunningSession(freshSession('one', defaultTopology));
  run.cluster.runUntil(30 * S);
  const complete = (line: string): string[] => {
    const answer = answerQuestion(run, { about: 'completions', terminal: 't', line, cursor: line.length });
    return answer.about === 'completions' ? answer.completions.map(({ text }) => text) : [];
  };

  it.each([
    ['kubectl ro', ['rollout']],
    ['kubectl rollout rest', ['restart']],
    ['k get depl', ['deployments']],
    ['kubectl get pods,poddis', ['pods,poddisruptionbudgets']],
    ['kubectl get sv', ['svc']],
    ['kubectl get nodes node-', ['node-1', 'node-2', 'node-3']],
    ['kubectl describe node/node-2', ['node/node-2']],
    ['kubectl get pods -n kube-s', ['kube-system']],
    ['kubectl get pods --namespace=kube-p', ['--namespace=kube-public']],
    ['kubectl get pods --show-l', ['--show-labels']],
    ['kubectl get pods -o js', ['json', 'jsonpath=']],
    ['kubectl apply -f examples/dep', ['examples/deployment.yaml']],
    ['cat exa', ['examples/']],
    ['kubectl get ns | gre', ['grep']],
    ['kubectl drain node-', ['node-1', 'node-2', 'node-3']],
    ['kubectl config use-context ', ['kubernetes-admin@kubernetes']],
    ['kubectl config set-context --current --namespace kube-s', ['kube-system']],
    ['kubectl nothing ', []],
  ])('%s', (line, expected) => {
    const found = complete(line);
    expect(found).toEqual(expected);
  });

  it("uses the current context's namespace", () => {
    expect(complete('kubectl get leases node-2')).toEqual([]);
    run.execute({
      type: 'terminal',
      terminal: 't',
      input: 'kubectl config set-context --current --namespace kube-node-lease\n',
    });
    run.cluster.runUntil(31 * S);
    expect(complete('kubectl get leases node-2')).toEqual(['node-2']);
  });
});

describe('a manifest', () => {
  // The canary example says that it needs the Gateway API's kinds.
  const run = new RunningSession(freshSession('one', { ...defaultTopology, gateway: true }));
  run.cluster.runUntil(30 * S);
  const problems = (manifest: string) => {
    const answer = answerQuestion(run, { about: 'problems', manifest });
    return answer.about === 'problems' ? answer.problems : [];
  };
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: c\n    image: nginx\n';

  it.each([
    ['is fine', pod, []],
    [
      'has a field that nobody knows',
      pod.replace('image:', 'imaje:'),
      [{ message: 'unknown field "spec.containers[0].imaje"', document: 0, field: 'spec.containers[0].imaje' }],
    ],
    ['is refused by validation', pod.replace('name: c', 'name: C_'), [{ field: 'spec.containers[0].name' }]],
    [
      'has a kind that is not served',
      pod.replace('Pod', 'Pot'),
      [{ message: 'no matches for kind "Pot" in version "v1"', field: 'kind' }],
    ],
    ['is no YAML', `${pod}---\nkind: [`, [{ document: 1, line: 9 }]],
  ])('%s', (_, manifest, expected) => expect(problems(manifest)).toMatchObject(expected));

  it('finds nothing wrong with the examples that are not broken on purpose', () => {
    const answer = answerQuestion(run, { about: 'files' });
    const files = answer.about === 'files' ? answer.files.filter(({ path }) => path.endsWith('.yaml')) : [];
    expect(files.length).toBeGreaterThan(14);
    const wrong = files.filter(({ text }) => problems(text).length > 0).map(({ path }) => path.split('/').at(-1));
    expect(wrong).toEqual(['broken-selector.yaml', 'broken-typo.yaml']);
  });

  it('has a schema for every kind, with documentation', () => {
    const answer = answerQuestion(run, {
      about: 'schema',
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      path: ['spec', 'template', 'spec', 'containers'],
    });
    if (answer.about !== 'schema') throw new Error('no schema');
    expect(answer.type).toBe('[]Container');
    expect(answer.fields.find(({ name }) => name === 'imagePullPolicy')).toMatchObject({
      type: 'string',
      values: ['Always', 'IfNotPresent', 'Never'],
    });
    const kinds = answerQuestion(run, { about: 'kinds' });
    if (kinds.about !== 'kinds') throw new Error('no kinds');
    for (const { apiVersion, kind } of kinds.kinds) {
      const one = answerQuestion(run, { about: 'schema', apiVersion, kind, path: [] });
      expect(one.about === 'schema' && one.fields.length, kind).toBeGreaterThan(1);
    }
  });

  it('stands beside the objects as they are', () => {
    const answer = answerQuestion(run, {
      about: 'live',
      manifest: 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: default\n',
    });
    expect(answer).toEqual({
      about: 'live',
      found: 1,
      live: 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: default\n',
      wanted: 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: default\n',
    });
  });

  it('goes through the objects of a resource once, however many a manifest names', () => {
    const objects = vi.spyOn(run.cluster, 'objects');
    const manifest = ['default', 'kube-system', 'kube-public', 'new']
      .map((name) => `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${name}\n`)
      .join('---\n');
    expect(answerQuestion(run, { about: 'live', manifest })).toMatchObject({ found: 3 });
    expect(objects.mock.calls).toEqual([['namespaces']]);
    objects.mockRestore();
  });
});
