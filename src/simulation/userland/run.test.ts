import { expect, test } from 'vitest';
import type { Listener, ProgramIo, ProgramSpec } from '../contracts/programs.ts';
import { identityOf } from '../linux/index.ts';
import { repositoryOf } from './images/contents.ts';
import { runProgram } from './run.ts';

const spec = (
  image: string,
  command: string[] = [],
  args: string[] = [],
  more: Partial<ProgramSpec> = {},
): ProgramSpec => ({ image, command, args, env: [], annotations: {}, podName: 'a', hollow: false, ...more });

test('equal containers share one description of what they do', () => {
  expect(runProgram(spec('nginx'))).toBe(runProgram({ ...spec('nginx'), podName: 'b' }));
});

/** Runs a program for `forUs` µs, or until it exits. */
function run(given: ProgramSpec, forUs = 20_000_000) {
  const lines: string[] = [];
  const listeners: Listener[] = [];
  let nowUs = 0;
  let end: unknown;
  const { files, main } = runProgram(given);
  const list = (folder: string): string[] =>
    [...(files?.keys() ?? [])].filter((path) => path.startsWith(`${folder}/`)).map((path) => path.split('/').at(-1)!);
  const io = {
    spec: given,
    files: {
      read: (path: string) => files?.get(path),
      list,
      write: () => undefined,
      makeDirectory: () => undefined,
      space: () => ({ totalBytes: Infinity, usedBytes: 0 }),
      isVolume: () => false,
      denial: () => undefined,
    },
    identity: () => identityOf({ user: 'root' }, '', ''),
    compute: (cpuUs: number) => cpuUs,
    nowUs: () => nowUs,
    startedAtUs: 0,
    isFirst: true,
    ip: '10.244.1.2',
    user: 'root',
    print: (line: string) => lines.push(line),
    listen: (listener: Listener) => (listeners.push(listener), () => {}),
    onTerminate: (what: unknown) => (end = what),
    random: () => 0,
    processes: { enter: () => () => {}, rename: () => {} },
  } as unknown as ProgramIo;
  const running = main!(io);
  for (let step = running.next(); nowUs < forUs; step = running.next()) {
    if (step.done) return { code: step.value, lines, listeners, end };
    nowUs += step.value as number;
  }
  return { code: undefined, lines, listeners, end };
}

test.each([
  ['docker.io/library/nginx:1.25', [80]],
  ['nginxinc/nginx-unprivileged', [8080]],
  ['httpd:2.4', [80]],
  ['redis:7', [6379]],
  ['memcached', [11211]],
  ['mongo:7', [27017]],
  ['registry.k8s.io/e2e-test-images/agnhost:2.40', []],
])('%s listens on %j and runs until SIGTERM', (image, ports) => {
  const { code, listeners, end } = run(spec(image));
  expect({ code, ports: listeners.flatMap((listener) => listener.ports) }).toEqual({ code: undefined, ports });
  expect(end).toMatchObject({ exitCode: 0 });
});

test.each([
  ['postgres:16', 'POSTGRES_PASSWORD', 5432],
  ['mysql:8', 'MYSQL_ROOT_PASSWORD', 3306],
  ['mariadb:11', 'MARIADB_ROOT_PASSWORD', 3306],
  ['mariadb:11', 'MYSQL_ROOT_PASSWORD', 3306],
])('%s ends without %s and listens with it', (image, name, port) => {
  const without = run(spec(image));
  expect(without.code).toBe(1);
  expect(without.lines.join('\n')).toMatch(/(POSTGRES|MYSQL|MARIADB_ROOT)_(ROOT_)?PASSWORD/);
  expect(run(spec(image, [], [], { env: [{ name, value: 'secret' }] })).listeners[0]?.ports).toEqual([port]);
});

test('what nobody knows listens where the pod says, and ends where the pod waits for that', () => {
  const own = 'ghcr.io/acme/shop:2.1';
  expect(run(spec(own)).listeners[0].ports).toEqual([]);
  expect(run(spec(own, [], [], { containerPorts: [8080] })).listeners[0].ports).toEqual([8080]);
  expect(run(spec(own, [], [], { env: [{ name: 'PORT', value: '3000' }] })).listeners[0].ports).toEqual([3000]);
  expect(run(spec(own, ['/app/migrate'], ['--all'], { isTask: true }))).toMatchObject({ code: 0, listeners: [] });
  expect(run(spec(own, ['sh', '-c', './migrate && exec ./serve'], [], { containerPorts: [80] }))).toMatchObject({
    code: undefined,
    listeners: [{ ports: [80] }],
  });
});

test('shells run their script, end at once without one and ignore SIGTERM', () => {
  expect(runProgram(spec('busybox', ['sh', '-c', 'sleep 3600']))).toMatchObject({
    onTerminate: undefined,
    main: expect.any(Function),
  });
  expect(runProgram(spec('busybox', [], ['sleep', '10'])).main).toBeDefined();
  expect(runProgram(spec('alpine')).main).toBeDefined();
});

test('a command that is not in a known image cannot be started', () => {
  expect(runProgram(spec('busybox', ['nosuch'])).startError).toBe('exec: "nosuch": executable file not found in $PATH');
  expect(runProgram(spec('nginx', ['/bin/nosuch'])).startError).toBe(
    'exec: "/bin/nosuch": stat /bin/nosuch: no such file or directory',
  );
  expect(runProgram(spec('example.org/own/app:v1', ['/app'])).startError).toBeUndefined();
});

test('on a hollow node, stress has what it is told to use from the start', () => {
  expect(
    runProgram({ ...spec('polinux/stress', ['stress'], ['--vm', '1', '--vm-bytes', '150M']), hollow: true }),
  ).toMatchObject({ memoryBytes: 150 * 1_048_576 });
  expect(runProgram({ ...spec('vish/stress', [], ['-cpus', '2']), hollow: true })).toMatchObject({
    cpuMillicores: 2000,
  });
});

test('hollow containers heed annotations, listen everywhere and stop at once', () => {
  const annotations = { 'hollow.h1/exit-after': '1500ms', 'hollow.h1/exit-code': '3' };
  const process = runProgram(spec('nginx', [], [], { hollow: true, annotations })).main!({} as never);
  expect(process.next().value).toBe(1_500_000);
  expect(process.next()).toEqual({ done: true, value: 3 });
  expect(runProgram(spec('nginx', [], [], { hollow: true }))).toMatchObject({
    anyPort: true,
    onTerminate: { exitCode: 0, afterUs: 0 },
  });
});

test.each([
  ['nginx', 'nginx'],
  ['nginx:1.25', 'nginx'],
  ['localhost:5000/app', 'localhost:5000/app'],
  ['a/b@sha256:00', 'a/b'],
])('the repository of %s is %s', (image, repository) => {
  expect(repositoryOf(image)).toBe(repository);
});
