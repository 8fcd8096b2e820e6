import { expect, test } from 'vitest';
import type { HttpAnswer } from '../../contracts/programs.ts';
import { readConfiguration } from './configuration.ts';
import { nginxFiles } from './image-files.ts';
import { respond } from './respond.ts';
import { siteOf } from './site.ts';
import type { VisitSurroundings } from './visit.ts';

const pages: Readonly<Record<string, string>> = {
  '/srv/index.html': 'home',
  '/srv/a/index.html': 'a',
  '/srv/50x.html': 'sorry',
  '/srv/up.txt': 'up',
};

function filesWith(server: string) {
  const files = new Map(Object.entries({ ...nginxFiles(80), ...pages, '/etc/nginx/conf.d/default.conf': server }));
  const list = (folder: string): string[] | undefined => {
    const prefix = folder === '/' ? '/' : `${folder}/`;
    const below = [...files.keys()].filter((path) => path.startsWith(prefix));
    return below.length > 0
      ? [...new Set(below.map((path) => path.slice(prefix.length).split('/')[0]!))].sort()
      : undefined;
  };
  return { read: (path: string) => files.get(path), list };
}

/** Returns `status body` for a path. Upstream servers echo the request that they receive. */
function ask(server: string, path: string, host = 'localhost'): string {
  const files = filesWith(server);
  const read = readConfiguration(files);
  if (typeof read === 'string') return read;
  const fetch: VisitSurroundings['fetch'] = function* (name, port, request) {
    return name === 'gone'
      ? { ip: '10.0.0.1', answer: 'refused' as const }
      : { ip: '10.0.0.2', answer: { status: 200, body: `${name}:${port}${request.path} for ${request.host}` } };
  };
  const around = { version: '1.27.5', hostname: 'web', ip: '10.244.1.2', files, nowUs: () => 0, fetch, complain() {} };
  const request = { path, method: 'GET', host, agent: 'curl', source: '10.244.1.9', port: 80 };
  const step = respond(siteOf(read), request, around).next() as IteratorResult<unknown, HttpAnswer>;
  const { status, body, location } = step.value as HttpAnswer;
  return `${status} ${location ?? (body.startsWith('<html>') ? 'page' : body)}`;
}

const root = 'root /srv;';

test.each([
  // Location precedence: exact match, regex before prefix, longest prefix, and `^~` before regex.
  [`server { location / { return 200 any; } location = /x { return 200 exact; } }`, '/x', '200 exact'],
  [`server { location /x { return 200 begins; } location ~ x$ { return 200 fits; } }`, '/x/x', '200 fits'],
  [`server { location ^~ /x { return 200 begins; } location ~ x$ { return 200 fits; } }`, '/x/x', '200 begins'],
  [`server { location / { return 200 short; } location /a/b { return 200 long; } }`, '/a/b/c', '200 long'],
  // Files.
  [`server { ${root} }`, '/', '200 home'],
  [`server { ${root} }`, '/a', '301 http://localhost/a/'],
  [`server { ${root} }`, '/a/', '200 a'],
  [`server { ${root} }`, '/b', '404 page'],
  [`server { ${root} index none.html; }`, '/a/', '403 page'],
  [`server { ${root} location /s/ { alias /srv/a/; } }`, '/s/index.html', '200 a'],
  [`server { ${root} location / { try_files $uri $uri/ /index.html; } }`, '/deep/link', '200 home'],
  [`server { ${root} location / { try_files $uri =410; } }`, '/deep/link', '410 page'],
  [`server { ${root} error_page 404 /50x.html; }`, '/b', '404 sorry'],
  [`server { ${root} error_page 404 =200 /up.txt; }`, '/b', '200 up'],
  // Proxying: a path in the URL replaces the location's, and `Host` is the upstream's unless it's set.
  [`server { location /api/ { proxy_pass http://back:81; } }`, '/api/x?y=1', '200 back:81/api/x?y=1 for back:81'],
  [`server { location /api/ { proxy_pass http://back/v1/; } }`, '/api/x', '200 back:80/v1/x for back'],
  [`server { location / { proxy_set_header Host $host; proxy_pass http://back; } }`, '/', '200 back:80/ for localhost'],
  [
    `upstream pool { server gone:1; server back:2; } server { location / { proxy_pass http://pool; } }`,
    '/',
    '200 back:2/ for pool',
  ],
  [`server { location / { proxy_pass http://gone; } }`, '/', '502 page'],
  // Rewrite rules.
  [`server { rewrite ^/old/(.*)$ /new/$1 permanent; }`, '/old/x', '301 http://localhost/new/x'],
  [`server { ${root} rewrite ^/home$ /index.html last; }`, '/home', '200 home'],
  [
    `server { location / { if ($arg_a = 1) { return 200 one; } return 200 "$uri of $hostname"; } }`,
    '/q?a=1',
    '200 one',
  ],
  [
    `server { location / { if ($arg_a = 1) { return 200 one; } return 200 "$uri of $hostname"; } }`,
    '/q',
    '200 /q of web',
  ],
  [`server { rewrite ^ /x last; location / { rewrite ^ /y last; } }`, '/', '500 page'],
  [`server { location / { allow 10.244.0.0/16; deny all; return 200; } }`, '/', '200 '],
  [`server { ${root} location / { allow 10.1.0.0/16; deny all; } }`, '/', '403 page'],
  // Configuration errors.
  ['server { listen 80 }', '/', 'unexpected "}" in /etc/nginx/conf.d/default.conf:1'],
  ['server {\n  listen 80;\n', '/', 'unexpected end of file, expecting "}" in /etc/nginx/conf.d/default.conf:2'],
  ['location / { }', '/', '"location" directive is not allowed here in /etc/nginx/conf.d/default.conf:1'],
  [
    'server { include none.conf; }',
    '/',
    'open() "none.conf" failed (2: No such file or directory) in /etc/nginx/conf.d/default.conf:1',
  ],
])('%s: %s', (server, path, answer) => {
  expect(ask(server, path)).toBe(answer);
});

test('a server is chosen by the name that was asked for', () => {
  const two = 'server { return 200 first; } server { server_name shop.example.com *.test; return 200 second; }';
  expect(['x', 'shop.example.com', 'a.test'].map((host) => ask(two, '/', host))).toEqual([
    '200 first',
    '200 second',
    '200 second',
  ]);
});
