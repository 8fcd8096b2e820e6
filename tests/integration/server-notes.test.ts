import { describe, expect, test } from 'vitest';
import { openTerminal } from '../harness/session-run.ts';

type Container = { image: string; file?: readonly [path: string, text: string]; [field: string]: unknown };

const nginx = (location: string, http = ''): Container => ({
  image: 'nginx:1.27',
  file: ['/etc/nginx/conf.d/default.conf', `${http} server { listen 80; location / { ${location} } }`],
});
const get = (port: number, path = '/', scheme = 'HTTP') => ({ readinessProbe: { httpGet: { port, path, scheme } } });
const exec = (line: string) => ({ readinessProbe: { exec: { command: line.split(' ') } } });
const declared = (...ports: number[]) => ({ ports: ports.map((containerPort) => ({ containerPort })) });
const env = (name: string, value: string) => ({ env: [{ name, value }] });
const nonRoot = { securityContext: { runAsNonRoot: true } };
const PODINFO = 'ghcr.io/stefanprodan/podinfo:6.7.1';

const containers: Record<string, Container> = {
  client: { image: 'nicolaka/netshoot', args: ['sleep', '1d'] },
  own: { image: 'acme/shop:2', ...declared(80, 7001), ...get(7001, '/ok', 'HTTPS') },
  marker: { image: 'acme/shop:2', ...exec('cat /app/ready') },
  guessed: { image: 'acme/shop:2', ...nonRoot },
  root: { image: 'nginx', ...nonRoot },
  vault: { image: 'hashicorp/vault:1.18', ...exec('vault status') },
  grafana: { image: 'grafana/grafana', ...env('GF_SERVER_HTTP_PORT', '3300'), ...declared(3300), ...get(3300) },
  minio: {
    image: 'minio/minio',
    args: ['server', '/d', '--console-address=:9090'],
    ...declared(9000),
    ...get(9000, '/minio/health/live'),
  },
  caddy: { image: 'caddy', file: ['/etc/caddy/Caddyfile', ':8080'], ...declared(8080), ...get(8080) },
  alerts: { image: 'prom/alertmanager', args: ['--cluster.listen-address=0.0.0.0:9094'], ...get(9093) },
  worker: { image: 'acme/shop:2', args: ['--redis-port', '6379'], ...get(8080) },
  operator: { image: 'acme/shop:2', args: ['--metrics-bind-address=127.0.0.1:8080'], ...declared(9443), ...get(9443) },
  queue: { image: 'rabbitmq:3' },
  mongo: { image: 'mongo:7', securityContext: { readOnlyRootFilesystem: true } },
  user: { image: 'httpd', securityContext: { runAsUser: 1000 } },
  etcd: { image: 'registry.k8s.io/etcd:3.5.15-0', command: ['etcd'] },
  locked: {
    image: 'busybox',
    args: ['sleep', '1d'],
    securityContext: { readOnlyRootFilesystem: true, runAsUser: 1000 },
  },
  typo: { image: 'haproxy', file: ['/usr/local/etc/haproxy/haproxy.cfg', 'frontend a\n bind :80\n default_backend b'] },
  filed: { image: 'traefik:v3.3', file: ['/etc/traefik/traefik.yml', 'ping: {}'], ...exec('traefik healthcheck') },
  loki: { image: 'grafana/loki', ...get(3200, '/ready') },
  edge: {
    image: 'traefik:v3.3',
    args: ['--entryPoints.health.address=:8099', '--ping.entryPoint=health'],
    ...get(8099, '/ping'),
  },
  ping: {
    image: 'traefik:v3.3',
    args: ['--ping', '--providers.kubernetesingress'],
    ...exec('traefik healthcheck --ping'),
  },
  info: { image: PODINFO, ...exec('podcli check http localhost:9898/readyz') },
  unready: {
    image: PODINFO,
    command: ['./podinfo', '--port', '80', '--unready'],
    ...exec('podcli check http localhost/readyz'),
  },
  db: {
    image: 'postgres:16',
    args: ['-c', 'max_connections=5'],
    ...env('POSTGRES_PASSWORD', 'x'),
    ...exec('pg_ctl status'),
  },
  sql: {
    image: 'mysql:8',
    ...env('MYSQL_ROOT_PASSWORD', 'x'),
    file: ['/etc/my.cnf', '[mysqld]\nport=3307\nread_only'],
    readinessProbe: { tcpSocket: { port: 3307 } },
  },
  redis: { image: 'redis:7', args: ['/r.conf', '--maxmemory', '2mb'], file: ['/r.conf', 'port 6379\ntimeout 5'] },
  apache: { image: 'httpd', file: ['/usr/local/apache2/conf/httpd.conf', 'Listen 80\nDocumentRoot /www'] },
  balancer: {
    image: 'haproxy',
    file: [
      '/usr/local/etc/haproxy/haproxy.cfg',
      'listen a\n bind :80\n balance source\n server b 127.0.0.1:1 weight 2',
    ],
  },
  teapot: { image: 'hashicorp/http-echo', args: ['-text=tea', '-status-code=418', '-listen=:80'] },
  cache: nginx('proxy_pass http://plain; proxy_cache z;', 'proxy_cache_path /tmp/s keys_zone=z:1m;'),
  weights: nginx('proxy_pass http://b; add_header Id $request_id;', 'upstream b { server plain weight=3; }'),
  plain: nginx('set $a b; gzip off; return 200 "$a$uri";'),
  loop: nginx('proxy_pass http://127.0.0.1;'),
  include: nginx('', 'include /etc/nginx/conf.d/*.conf;'),
};

function open(names: readonly string[], settings = {}) {
  const { cluster, run, wait } = openTerminal({ nodes: 2, dns: true, ...settings });
  const items = names.flatMap((name) => {
    const { file, ...container } = containers[name];
    const object = { apiVersion: 'v1', metadata: { name, labels: { name } } };
    const volumeMounts = file && [{ name, mountPath: file[0], subPath: 'file' }];
    const spec = { containers: [{ name, volumeMounts, ...container }], volumes: [{ name, configMap: { name } }] };
    return [
      { ...object, kind: 'ConfigMap', data: { file: file?.[1] } },
      { ...object, kind: 'Service', spec: { selector: { name }, ports: [{ port: 80 }] } },
      { ...object, kind: 'Pod', spec },
    ];
  });
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  cluster.execute({ type: 'write-files', files: [{ path: 'all.json', text }] });
  run('kubectl create -f all.json');
  wait(180);
  return run;
}

const run = open(Object.keys(containers));
const isReady = (name: string) => run(`k get pod ${name} -o jsonpath='{..ready}'`) === 'true';
const warnings = (name: string) => run(`k get events --field-selector type=Warning,involvedObject.name=${name}`);
const curl = (words: string) => run(`k exec client -- curl -s ${words}`);
const ipOf = (name: string) => `$(k get pod ${name} -o jsonpath='{.status.podIP}')`;

describe('a placeholder', () => {
  test('says so in its response, over HTTP and HTTPS', () => {
    for (const url of ['own', '-k https://own:80', `-k https://${ipOf('own')}:7001`])
      expect(curl(url)).toMatch(/^shop 2 on own\nKubeglass note: .*acme\/shop:2 isn't simulated.*\n$/);
    expect(curl(`${ipOf('vault')}:8200/v1/secret/a`)).toMatch(/^Kubeglass note: .*fixed responses/);
  });

  test('says what it could not run or find', () => {
    expect(run('k exec vault -- vault version')).toMatch(/^Kubeglass note: vault in .*didn't run\.\n.*exit code 1\n$/);
    expect(run('k exec grafana -- grafana cli plugins ls')).toMatch(
      /^Kubeglass note: grafana in .*didn't run\.\n.*exit code 1\n$/,
    );
    expect(run('k exec own -- ls /app')).toMatch(/No such file.*\nKubeglass note: .*real image's own files/);
    expect(run('k exec plain -- ls /app')).not.toContain('Kubeglass');
    expect(run('k exec own -- cp /app/a /tmp')).toMatch(/can't stat.*real image's own files.*exit code 1/s);
    expect(run('k exec client -- git clone https://github.com/acme/none /w')).toMatch(
      /git clone in .*didn't run.*exit code 1/s,
    );
  });

  test('marks the events that rest on a guess', () => {
    expect(warnings('guessed')).toMatch(/will run as root.*Kubeglass note: .*root is a guess/);
    expect(warnings('root')).toMatch(/will run as root.*container: root\)\n/);
    expect(warnings('marker')).toMatch(/No such file.*Kubeglass note: .*placeholder/);
    expect(warnings('loki')).toMatch(/connection refused.*Kubeglass note: .*listens on 3100/);
  });
});

describe('a simulated server', () => {
  test.each([
    'own',
    'vault',
    'grafana',
    'minio',
    'caddy',
    'alerts',
    'worker',
    'operator',
    'filed',
    'edge',
    'ping',
    'info',
    'db',
    'sql',
  ])('%s passes its probe', (name) => expect(isReady(name)).toBe(true));

  test('fails when its flags say so', () => {
    expect(warnings('unready')).toMatch(/check failed.*503/);
    expect(curl('-w %{http_code} teapot')).toBe('tea\n418');
  });

  test.each([
    ['cache', 'proxy_cache_path, proxy_cache'],
    ['weights', 'weight in server'],
    ['ping', '--providers.kubernetesingress'],
    ['db', 'max_connections'],
    ['sql', 'read_only'],
    ['redis', '--maxmemory, timeout'],
    ['apache', 'DocumentRoot'],
    ['balancer', 'balance, weight'],
  ])('%s logs that it ignores %s', (name, settings) =>
    expect(run(`k logs ${name}`)).toContain(`no effect: ${settings}.\n`),
  );

  test('has no note if it ignores nothing', () => {
    for (const name of ['plain', 'edge', 'info', 'teapot']) expect(run(`k logs ${name}`)).not.toContain('Kubeglass');
  });

  test('tells its client once, outside the data', () => {
    expect(curl('cache cache')).toMatch(/^b\/b\/Kubeglass note: .*proxy_cache\.\n$/);
    expect(curl('cache 2>/dev/null')).toBe('b/');
    expect(curl('weights')).toContain("$request_id isn't simulated");
    expect(curl(`${ipOf('info')}:9898/delay/1`)).toContain("/delay isn't simulated");
    const loop = "for i in 1 2; do wget -qO- $(k get svc cache -o jsonpath='{.spec.clusterIP}') | cat; done";
    expect([run(loop), run(loop)].map((text) => text.match(/Kubeglass note/g)?.length)).toEqual([1, 1]);
  });

  test.each([
    ['redis -- redis-server --version', /^Redis server v=7\./],
    ['db -- postgres -V', /^postgres \(PostgreSQL\) 16\./],
    ['edge -- traefik version', /^Version: +3\.3/],
    ['apache -- httpd -t', /^Kubeglass note: httpd -t in .*didn't run\n?.*\n.*exit code 1/],
    ['db -- pg_restore a', /^Kubeglass note: pg_restore in .*didn't run\n?.*\n.*exit code 1/],
  ])('starts no second server for %s', (line, output) => expect(run(`k exec ${line}`)).toMatch(output));

  test.each([
    ['exec queue -- rabbitmqctl add_user a b', "rabbitmqctl add_user in rabbitmq:3 isn't simulated, so it didn't run"],
    ['exec mongo -- mongosh --eval "rs.initiate()"', "it didn't run"],
    ['exec mongo -- mongosh --eval "db.hello()"', 'always reports success'],
    ['exec mongo -- mongosh --eval "db.stats()"', "db.stats() in mongosh isn't simulated"],
    ['exec redis -- redis-cli publish a b', "PUBLISH isn't simulated"],
    ['exec redis -- redis-cli info replication', 'never counts a replica'],
    ['exec db -- psql -U postgres -c "select * from pg_stat_activity"', 'not supported by Kubeglass'],
    ['logs mongo', "can't write to /tmp"],
    ['logs user', "can't write to /usr/local/apache2/logs"],
  ])('has a note for %s', (line, note) => expect(run(`k ${line}`)).toContain(note));

  test('has no note for a typo, or for a command that works', () => {
    const mongo = `k exec mongo -- mongosh --eval 'db.adminCommand({ping: 1}); db.a.find()'`;
    expect(run(`k exec redis -- redis-cli gett a; ${mongo}`)).not.toContain('Kubeglass');
  });

  test('says which probe it only assumes', () => {
    expect(run('k logs db | grep -c "pg_ctl .* assumed to succeed"')).toBe('1\n');
  });
});

test.each([
  ['local: {path: /srv/a}', true],
  ['hostPath: {path: /srv/a, type: Directory}', true],
  ['hostPath: {path: /srv/a}', false],
])('a PersistentVolume with %s has a note: %s', (source, hasNote) => {
  const affinity = '{required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}';
  const spec = `{${source}, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], nodeAffinity: ${affinity}}`;
  const output = run(
    `printf 'apiVersion: v1\\nkind: PersistentVolume\\nmetadata: {generateName: v-}\\nspec: ${spec}' | k create -f -`,
  );
  expect([output.includes('created'), output.includes("/srv/a isn't checked")]).toEqual([true, hasNote]);
});

test("a copy of one of minikube's components says why it exits", () => {
  const laptop = open(['etcd'], { nodes: 1, minikube: true, dns: false });
  expect(laptop('k logs etcd')).toContain("another etcd besides the cluster's own");
});

test.each([
  ['exec own -- cat /var/run/secrets/kubernetes.io/serviceaccount/a', 'No such file'],
  ['exec own -- /var/run/secrets/kubernetes.io/serviceaccount/a', 'no such file'],
  ['exec own -- "ls -l"', 'executable file not found'],
  ['exec locked -- touch /etc/a', 'Read-only file system'],
  ['cp plain:/none a', '/none: No such file'],
  ['logs typo', "unable to find required default_backend: 'b'"],
])("the user's own mistake in %s gets its error, and no note", (line, error) => {
  const output = run(`k ${line}`);
  expect(output).toContain(error);
  expect(output).not.toContain('Kubeglass');
});

test('an earlier session gets the same responses, logs and events as before', () => {
  const earlier = open(['plain', 'cache', 'guessed', 'teapot'], { revision: 6 });
  expect(earlier('k exec plain -- curl -sf cache teapot')).toBe('b/tea\n');
  expect(earlier('k logs cache; k get events')).not.toContain('Kubeglass');
});

describe('runaway work', () => {
  test('ends in a proxy that calls itself, and in a file that includes itself', () => {
    expect(curl('-w %{http_code} loop')).toMatch(/Kubeglass limit: 20 levels\)\n508$/);
    expect(run('k logs include')).toContain('Kubeglass limit: 500 files');
  });

  test.each([
    [20, 5, 2],
    [2, 14, 1],
  ])('ends with %i calls on each of %i levels, on %i nodes', (width, levels, nodes) => {
    const behaviors = Array.from({ length: levels }, (_, i) => ({
      image: `acme/l${i}`,
      calls: Array.from({ length: width }, () => `http://l${i + 1}`),
    }));
    const tiers = openTerminal({ nodes, dns: true, behaviors });
    tiers.run(
      `k run c --image=nginx; for i in $(seq 0 ${levels}); do k run l$i --image=acme/l$i --port=80 --expose; done`,
    );
    tiers.wait(60);
    expect(tiers.run('k exec c -- curl -sm 20 l0')).toContain('Kubeglass limit: 1000 HTTP calls');
    const smaller = `l${levels - 2} `.repeat(3);
    expect(tiers.run(`k exec c -- curl -s ${smaller} | grep -c stand-in`)).toBe('3\n');
  });
});
