import { beforeAll, describe, expect, test } from 'vitest';
import { openTerminal } from '../harness/session-run.ts';

const FULL = 'No space left on device';
const env = [
  { name: 'POSTGRES_PASSWORD', value: 'x' },
  { name: 'PGDATA', value: '/data/pg' },
  { name: 'MYSQL_ALLOW_EMPTY_PASSWORD', value: 'yes' },
];
const { run, wait } = openTerminal({ nodes: 1, storage: true });
const create = (kind: string, name: string, spec: object): string =>
  run(`echo '${JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, spec })}' | kubectl create -f -`);

/** Starts a pod with a 1Gi claim, or another volume. */
function start(name: string, image: string, { args = '', mount = {}, volume = undefined as object | undefined } = {}) {
  const size = (storage: string) => ({ resources: { requests: { storage } } });
  const volumeMount = { name: 'v', mountPath: '/data', ...mount };
  const containers = [{ name, image, env, args: args.split(' ').filter(Boolean), volumeMounts: [volumeMount] }];
  const restart = (): void => {
    run(`kubectl delete pod ${name} --ignore-not-found`);
    create('Pod', name, {
      containers,
      volumes: [{ name: 'v', ...(volume ?? { persistentVolumeClaim: { claimName: name } }) }],
    });
    wait(120);
  };
  const sh = (line: string): string =>
    run(`kubectl exec ${name} -- sh -c '${line.replaceAll("'", "'\\''")}; echo exit=$?' 2>&1`);
  const enlarge = (): void => {
    run(`kubectl patch pvc ${name} -p '${JSON.stringify({ spec: size('2Gi') })}'`);
    wait(400);
  };
  if (!volume) create('PersistentVolumeClaim', name, { accessModes: ['ReadWriteOnce'], ...size('1Gi') });
  restart();
  return { sh, restart, enlarge, fill: () => sh(`dd if=/dev/zero of=${volumeMount.mountPath}/fill bs=1M`) };
}

const args = 'sleep 99999';
const memory = (sizeLimit: string) => ({ args, volume: { emptyDir: { medium: 'Memory', sizeLimit } } });

describe.each([
  ['claim', { args }],
  ['subpath', { args, mount: { subPath: 'a' } }],
  ['memory', memory('1Mi')],
])('a full %s volume', (name, options) => {
  let sh: (line: string) => string;
  beforeAll(() => {
    const pod = start(name, 'busybox', options);
    sh = (line) => pod.sh(`cd /data; ${line}`);
    sh('mkdir d; echo old | tee old d/a /tmp/a; tar cf /tmp/t -C /tmp a; fallocate -l 2M /tmp/big; httpd -h /tmp');
    pod.fill();
  });

  test.each([
    'echo hi > n',
    'printf hi >> old',
    'cat <<E > n\nhi\nE\n(exit $?)',
    '{ date; } > n',
    '(exec 3> n; echo hi >&3)',
    'sh -c "echo hi" > n',
    'set > n',
    'yes > n',
    'echo hi | tee n',
    'mv /tmp/a n',
    'cp /tmp/big n',
    'cat /tmp/big > n',
    'dd if=/dev/zero > n',
    'tar cf n /tmp/a',
    'tar xf /tmp/t',
    'gzip old',
    'sed -i s/o/a/ old',
    'wget -q localhost/a -O n',
    'echo hi > /dev/full',
    'dd if=/dev/zero of=/dev/full count=1',
  ])('fails %s', (line) => {
    expect(sh(line)).toMatch(/No space left on device.*exit=[1-4]\n$/s);
    expect(sh('cat old /tmp/a')).toBe('old\nold\nexit=0\n');
  });
  test('fails kubectl cp', () => expect(run(`echo hi > f; kubectl cp f ${name}:/data/f`)).toContain(FULL));
  test('has room for a directory only in memory', () => expect(sh('mkdir m').includes(FULL)).toBe(name !== 'memory'));
  test('a script continues after the error', () =>
    expect(sh('sh -c "echo a; echo b; true" > n')).toBe(`sh: write error: ${FULL}\n`.repeat(2) + 'exit=0\n'));
  test('renaming needs no space, and removing frees it', () => {
    expect(sh('touch t && mv d e && mv fill big && cat e/a')).toBe('old\nexit=0\n');
    expect(sh('echo hi > n')).toContain(FULL);
    expect(sh('rm big; echo hi > n; cat n')).toBe('hi\nexit=0\n');
  });
});

test('a stream fills a volume to its last byte', () => {
  const { sh } = start('stream', 'debian', memory('20Mi'));
  expect(sh('head -c 17000000 /dev/zero > /data/a; stat -c %s /data/a')).toBe('17000000\nexit=0\n');
  expect(sh('cat /dev/zero > /data/c')).toBe(`cat: write error: ${FULL}\nexit=1\n`);
  expect(sh('bash -c "echo > /data/d"')).toBe(`bash: line 1: echo: write error: ${FULL}\nexit=1\n`);
});

test.each([
  ['python', `python -c "open('/data/a', 'w').write('a')"`, '[Errno 28]'],
  ['node', `node -e "require('fs').writeFileSync('/data/a', 'a')"`, 'ENOSPC'],
])('%s reports its own error', (image, line, error) => {
  const { sh, fill } = start(image, image, memory('1Mi'));
  fill();
  expect(sh(line)).toContain(error);
});

test.each(['echo hi >', 'kubectl get ns >', 'etcdctl snapshot save', 'ssh node-1 cp /var/lib/kubelet/config.yaml'])(
  '%s /dev/full fails in the terminal',
  (line) => expect(run(`${line} /dev/full; echo $?`)).toMatch(/(?=.*no space left on device)(?=.*^1$)/ims),
);

const sql = ['create table t (a int); insert into t values (41)', 'insert into t values (42)', 'select a from t'];
test.each([
  ['postgres', '/data', 'psql -U postgres -c', sql, 'FATAL:  could not write lock file "postmaster.pid"'],
  [
    'mysql',
    '/var/lib/mysql',
    'mysql -e',
    sql.map((line) => `create database if not exists d; use d; ${line}`),
    'ibtmp1',
  ],
  [
    'mongo',
    '/data/db',
    'mongosh --quiet --eval',
    ['db.t.insertOne({a: 41})', 'db.t.insertOne({a: 42})', 'db.t.find()'],
    'mongod.lock',
  ],
])(
  '%s crashes until its claim is enlarged, and keeps its data',
  (name, mountPath, client, [first, second, read], error) => {
    const { sh, fill, restart, enlarge } = start(name, name, { mount: { mountPath } });
    const values = () => sh(`${client} "${read}"`).match(/\b4[12]\b/g);
    sh(`${client} "${first}"`);
    fill();
    expect(sh(`${client} "${second}"`)).toMatch(/No space left|is full/);
    expect(values()).toEqual(['41']);
    restart();
    expect(run(`kubectl get pod ${name}`)).toMatch(/0\/1 +(CrashLoopBackOff|Error) +[3-9]/);
    expect(run(`kubectl logs ${name}`)).toContain(error);
    enlarge();
    sh(`${client} "${second}"`);
    expect(values()).toEqual(['41', '42']);
  },
);

test('Redis refuses writes from a failed background save until one succeeds', () => {
  const { sh, fill } = start('rdb', 'redis');
  fill();
  expect(sh('redis-cli set a 1; redis-cli save; redis-cli set a 2')).toMatch(/^OK\n.*ERR\s+OK/);
  expect(sh('redis-cli bgsave; redis-cli set a 3; redis-cli get a')).toMatch(/MISCONF.*\s+2\n/);
  expect(run('kubectl logs rdb')).toContain(FULL);
  expect(sh('rm /data/fill; redis-cli bgsave; redis-cli incr a')).toContain('\n3\n');
});

test("Redis' append-only file keeps the writes from before the volume was full", () => {
  const { sh, fill, restart, enlarge } = start('aof', 'redis', { args: '--appendonly yes' });
  sh('redis-cli incr a; redis-cli save; redis-cli incr a; redis-cli setex t 60 x');
  fill();
  expect(sh('redis-cli set b 1; redis-cli incr a')).toContain(`MISCONF Errors writing to the AOF file: ${FULL}`);
  restart();
  expect(sh('redis-cli exists t; redis-cli incr a; redis-cli ping')).toMatch(/^0\n3\n.*MISCONF/);
  enlarge();
  expect(sh('redis-cli incr a')).toBe('4\nexit=0\n');
});
