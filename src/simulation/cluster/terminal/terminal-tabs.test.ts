import { beforeAll, expect, test } from 'vitest';
import {
  BROWSER,
  type CommandResult,
  defaultTopology,
  freshSession,
  type OutputRecord,
} from '../../../protocol/index.ts';
import { RunningSession } from '../running-session.ts';

const SECOND_US = 1_000_000;
let run: RunningSession;
let records: OutputRecord[] = [];

/** Types a line and lets time pass. Returns the result if the command has ended. */
function type(terminal: string, line: string, seconds = 2): CommandResult | undefined {
  let result: CommandResult | undefined;
  run.execute({ type: 'terminal', terminal, input: `${line}\n` }, (one) => (result = one));
  run.cluster.runUntil(run.cluster.nowUs + seconds * SECOND_US);
  records = [...run.observer.take().output];
  return result;
}

function visit(line: string, seconds?: number): OutputRecord | undefined {
  type('a', line, seconds);
  return records.findLast(({ terminal, kind }) => terminal === BROWSER && kind === 'visit');
}

const requestsGoTo = (): string[] => records.filter(({ kind }) => kind === 'request').map(({ terminal }) => terminal);

beforeAll(() => {
  run = new RunningSession(freshSession('one', defaultTopology));
  run.cluster.runUntil(30 * SECOND_US);
  type('a', 'kubectl create deploy web --image=nginx; kubectl create svc nodeport web --tcp=80 --node-port=30001', 40);
});

test('terminals share files and localhost, and closing one ends its foreground and background commands', () => {
  type('b', 'mkdir sub; cd sub; X=1; echo hi > f; kubectl proxy & kubectl port-forward svc/web 8080:80');
  const status = 'for p in 8001/version 8080; do curl -s -o /dev/null -w "%{http_code} " localhost:$p; done';
  expect(type('a', `cat sub/f; echo "$PWD [$X]"; ${status}`)?.stdout).toBe('hi\n/home/you []\n200 200 ');
  run.execute({ type: 'terminal', terminal: 'b', input: '', close: true });
  expect(type('a', status)?.stdout).toBe('000 000 ');
  expect(records.filter(({ terminal }) => terminal === 'b').map(({ kind }) => kind)).toEqual(['closed']);
  expect(type('b', 'echo "$PWD [$X]"; history')?.stdout).toBe('/home/you []\n    1  echo "$PWD [$X]"; history\n');
});

test('only the terminal or browser that sent a request offers to trace it', () => {
  type('watch', 'kubectl get pods -w');
  type('a', 'curl node-1:30001');
  expect(requestsGoTo()).toEqual(['a']);
  type('a', 'kubectl exec deploy/web -- curl -s 172.18.0.4:30001');
  expect(new Set(requestsGoTo())).toEqual(new Set(['a']));
  type('a', 'open node-1:30001');
  expect(requestsGoTo()).toEqual([BROWSER]);
});

test('the browser sends a request that the pod logs', () => {
  expect(visit('minikube service web --url')).toBeUndefined();
  expect(visit('minikube service web')).toMatchObject({
    text: 'http://172.18.0.4:30001',
    result: { status: '200 OK', body: expect.stringContaining('Welcome to nginx!') },
  });
  expect(visit('xdg-open node-1:30001/missing#top')?.result).toMatchObject({ status: '404 Not Found' });
  expect(type('a', 'kubectl logs deploy/web --tail=1')?.stdout).toMatch(/GET \/missing .*404.*Mozilla/);
});

test.each([
  ['localhost:8080', 'refused'],
  ['web', 'unresolved'],
  ['https://node-1:30001', 'tls'],
  ['ftp://node-1', 'address'],
  ['node-1:99999', 'address'],
  ['two words', 'address'],
])('opening %s fails with %s', (address, error) => {
  expect(visit(`open '${address}'`, 20)?.result).toEqual({ error });
});

test('a new address cancels the page that is loading', () => {
  visit('open node-1:30001; open localhost:1');
  expect(records.filter(({ result }) => result).map(({ text }) => text)).toEqual(['http://localhost:1']);
});
