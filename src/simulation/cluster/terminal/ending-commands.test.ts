import { beforeEach, describe, expect, test } from 'vitest';
import { openRun } from '../../../../tests/harness/session-run.ts';
import { freshSession, workers } from '../../../protocol/index.ts';

const CTRL_C = '\x03';
let run: ReturnType<typeof openRun>;

/** Types into a second terminal, and lets 10 seconds pass after each input. */
function type(...inputs: readonly string[]): void {
  for (const input of inputs) {
    run.cluster.execute({ type: 'terminal', terminal: 'other', input });
    run.cluster.advance(10_000_000);
  }
}

function closeTabAfter(...inputs: readonly string[]): void {
  type(...inputs);
  run.cluster.execute({ type: 'terminal', terminal: 'other', input: '', close: true });
}

beforeEach(() => {
  run = openRun(freshSession('1', workers({ count: 1, dns: true })));
});

describe('a drain that a PodDisruptionBudget blocks', () => {
  const drain = 'kubectl drain node-1 --force --pod-selector=run=web';
  const afterUnblocking = (): string =>
    run.shell('kubectl delete pdb web >/dev/null; sleep 20; kubectl get node/node-1 pod/web');

  beforeEach(() => {
    run.shell('kubectl run web --image=nginx; kubectl create pdb web --selector=run=web --min-available=1; sleep 40');
  });

  test.each<[string, () => void]>([
    ['Ctrl+C', () => type(drain, CTRL_C)],
    ['Ctrl+C in a pipeline', () => type(`${drain} | cat`, CTRL_C)],
    ['Ctrl+C in a command substitution', () => type(`echo $(${drain})`, CTRL_C)],
    ['Ctrl+C after ssh', () => type('ssh control-plane', drain, CTRL_C)],
    ['a broken pipe', () => type(`${drain} | head -2`)],
    ['--timeout', () => type(`${drain} --timeout=3s`)],
    ['timeout', () => type(`timeout 3 ${drain}`)],
    ['timeout, as a job of a script', () => type(`timeout 3 sh -c '${drain} & wait'`)],
    ['kill', () => type(`${drain} &`, 'kill %1')],
    ['kill, as a job of a job', () => type(`(${drain} & wait) &`, 'kill %1')],
    ['kill in another shell', () => type(`${drain} &`, 'sh -c "kill $!"')],
    ['pkill', () => type(`${drain} &`, 'pkill kubectl')],
    ['closing the tab', () => closeTabAfter(drain)],
    ['closing the tab, as a job', () => closeTabAfter(`${drain} &`)],
  ])('is ended by %s', (_, act) => {
    act();
    expect(afterUnblocking()).toMatch(/SchedulingDisabled[^]*pod\/web +1\/1 +Running/);
  });

  test('ends with the container that runs it', () => {
    type('kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default');
    run.shell(`kubectl run admin --image=bitnami/kubectl --command -- ${drain}; sleep 40`);
    type('kubectl delete pod admin --now');
    expect(afterUnblocking()).toMatch(/SchedulingDisabled[^]*pod\/web +1\/1 +Running/);
  });

  test.each([
    ['Ctrl+C for another command', [`${drain} &`, 'sleep 100', CTRL_C]],
    ['Ctrl+C for its script', [`sh -c '${drain} & wait'`, CTRL_C]],
    ['a script that exits in time', [`timeout 3 sh -c '${drain} &'`]],
    ["kill with its parent's PID", [`(${drain} & wait) &`, 'kill $!']],
    ['kill -0', [`${drain} &`, 'sh -c "kill -0 $!"']],
  ])('continues in the background after %s', (_, inputs) => {
    type(...inputs);
    expect(afterUnblocking()).not.toContain('pod/web');
  });
});

describe('a program in a container', () => {
  const start = (image: string): string => run.shell(`kubectl run box --image=${image} -- sleep 1d; sleep 55`);

  test.each([
    ['busybox', 'nc -l -p 8080'],
    ['node:22-alpine', `node -e "require('http').createServer((q, s) => s.end()).listen(8080)"`],
    [
      'python:3-alpine',
      `sh -c 'pip install flask; python -c "from flask import Flask; Flask(__name__).run(port=8080)"'`,
    ],
  ])('of %s frees its port on Ctrl+C', (image, command) => {
    const ports = (): string => run.shell('kubectl exec box -- netstat -ltn');
    start(image);
    type(`kubectl exec -it box -- ${command}`);
    expect(ports()).toContain(':8080');
    type(CTRL_C);
    expect(ports()).not.toContain(':8080');
  });

  test.each([
    ['Ctrl+C', ''],
    ['process.exit', 'process.exit()'],
  ])('runs no timers after %s', (_, last) => {
    start('node:22-alpine');
    const script = `const touch = (name) => require('fs').writeFileSync('/tmp/' + name, ''); touch('early'); setTimeout(touch, 15000, 'late'); ${last}`;
    type(`kubectl exec -it box -- node -e "${script}"`, CTRL_C);
    expect(run.shell('kubectl exec box -- ls /tmp')).toBe('early\n');
  });

  test('frees its memory on Ctrl+C', () => {
    type('kubectl create deploy box --image=python:3-alpine --replicas=0 -- sleep 1d');
    run.shell(
      'kubectl set resources deploy box --limits=memory=150Mi; kubectl scale deploy box --replicas=1; sleep 55',
    );
    const allocate = `kubectl exec -it deploy/box -- python -c "import time; a = ['x' * 32] * 2500000; time.sleep(100)"`;
    type(allocate, CTRL_C, allocate);
    expect(run.shell('kubectl get pods')).toMatch(/Running +0 /);
  });
});

test('an editor closes with its command', () => {
  type('timeout 3 vi notes');
  const saved = run.answer({ type: 'editor', terminal: 'other', edit: 1, text: 'late', keepOpen: 'always' });
  expect(saved.stderr).toContain('nothing is being edited');
});

test('Ctrl+C ends all of kubectl run --rm', () => {
  type('A=1 kubectl run box --image=nginx:none --rm -i', CTRL_C, 'echo "[$A]" > after');
  expect(run.shell('cat after; kubectl get pods -o name')).toBe('[]\n');
});
