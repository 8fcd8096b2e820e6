import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';

let server: RunningServer;
const crashes: unknown[] = [];
const DEFAULT = '/api/v1/namespaces/default';

beforeAll(async () => {
  server = await startServer(parseServeOptions(['--headless', '--port', '0', '--nodes', '1', '--speed', '10'])!, {
    onCrash: (error) => crashes.push(error),
  });
  const labels = { app: 'web' };
  await post('pods', { metadata: { name: 'web', labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } });
  await post('pods', {
    metadata: { name: 'mute' },
    spec: { containers: [{ name: 'c', image: 'busybox', command: ['sleep', '1000'] }] },
  });
  await post('pods', { metadata: { name: 'echo' }, spec: { containers: [{ name: 'c', image: 'traefik/whoami' }] } });
  const site = `server { listen 80; add_header X-Color blue; add_header Set-Cookie a=b; add_header Clear-Site-Data '"*"';
    add_header X-Text 한; add_header Content-Security-Policy 'sandbox allow-scripts allow-same-origin';
    location /old { return 302 /new; } location /away { return 302 https://example.com/한; }
    location /json { default_type application/json; return 200 '{'; }
    location /js { default_type text/javascript; return 200 'alert(1)'; }
    location /svg { default_type image/svg+xml; return 200 '<svg/>'; } }`;
  await post('configmaps', { metadata: { name: 'site' }, data: { 'default.conf': site } });
  await post('pods', {
    metadata: { name: 'site' },
    spec: {
      containers: [{ name: 'c', image: 'nginx', volumeMounts: [{ name: 'v', mountPath: '/etc/nginx/conf.d' }] }],
      volumes: [{ name: 'v', configMap: { name: 'site' } }],
    },
  });
  await post('services', {
    metadata: { name: 'web' },
    spec: { selector: labels, ports: [{ name: 'http', port: 8080, targetPort: 80 }] },
  });
  await post('services', { metadata: { name: 'idle' }, spec: { selector: { app: 'none' }, ports: [{ port: 80 }] } });
  await fetch(`${server.url}/kubeglass/v1/clock`, { method: 'POST', body: '{"advanceMs":10000}' });
});

afterAll(async () => {
  await server.close();
  expect(crashes).toEqual([]);
});

/** Posts with the YAML content type, as `curl --data-binary @file.yaml` would. JSON is valid YAML. */
async function post(resource: string, object: object): Promise<void> {
  const response = await fetch(`${server.url}${DEFAULT}/${resource}`, {
    method: 'POST',
    headers: { 'content-type': 'application/yaml' },
    body: JSON.stringify(object),
  });
  expect(response.status).toBe(201);
}

async function get(path: string, accept = '*/*'): Promise<{ status: number; type: string; text: string }> {
  const response = await fetch(server.url + path, { headers: { accept } });
  return {
    status: response.status,
    type: response.headers.get('content-type') ?? '',
    text: await response.text(),
  };
}

describe('a proxy', () => {
  test.each([
    `${DEFAULT}/pods/web/proxy`,
    `${DEFAULT}/pods/web:80/proxy/index.html?a=b`,
    `${DEFAULT}/services/web:8080/proxy/`,
    `${DEFAULT}/services/http:web:http/proxy/`,
  ])('%s answers what the program answers', async (path) => {
    expect(await get(path)).toMatchObject({
      status: 200,
      type: 'text/html',
      text: expect.stringContaining('Welcome to nginx!') as string,
    });
  });

  test.each([
    [`${DEFAULT}/pods/web/proxy/nowhere`, 404, '404 Not Found'],
    [`${DEFAULT}/pods/nobody/proxy/`, 404, 'pods \\"nobody\\" not found'],
    [`${DEFAULT}/pods/ftp:web:80/proxy/`, 400, 'invalid pod request \\"ftp:web:80\\"'],
    [`${DEFAULT}/pods/mute/proxy/`, 503, 'error trying to reach service: EOF'],
    [`${DEFAULT}/services/web:81/proxy/`, 503, 'no service port 81 found for service \\"web\\"'],
    [`${DEFAULT}/services/idle:80/proxy/`, 503, 'no endpoints available for service \\"idle\\"'],
    ['/api/v1/nodes/nobody/proxy/healthz', 404, 'nodes \\"nobody\\" not found'],
    ['/api/v1/nodes/node-0/proxy/nowhere', 404, '404 page not found'],
  ])('%s: %d', async (path, status, text) => {
    const answer = await get(path);
    expect(answer.status).toBe(status);
    expect(answer.text).toContain(text);
  });

  test('passes on the method, query, headers and body, but no credentials', async () => {
    const headers = { 'x-color': 'blue', cookie: 'a=hidden', referer: 'http://localhost/hidden' };
    const response = await fetch(`${server.url}${DEFAULT}/pods/echo/proxy/a?b=c`, {
      method: 'PUT',
      headers,
      body: 'hello',
    });
    const text = await response.text();
    for (const part of ['PUT /a?b=c', 'X-Color: blue', 'hello']) expect(text).toContain(part);
    expect(text).not.toContain('hidden');
    expect((await fetch(`${server.url}/api/v1/nodes/node-0/proxy/pods`, { method: 'POST' })).status).toBe(405);
  });

  const SITE = `${DEFAULT}/pods/site:80/proxy`;
  const headersAt = async (path: string): Promise<Record<string, string>> =>
    Object.fromEntries((await fetch(server.url + SITE + path, { redirect: 'manual' })).headers);

  test("returns the response's headers, and keeps a redirect to the pod inside the proxy", async () => {
    expect(await headersAt('/svg')).toMatchObject({ 'content-type': 'image/svg+xml', 'x-color': 'blue' });
    expect(await headersAt('/old')).toMatchObject({ location: `${SITE}/new` });
    expect(await headersAt('/away')).toMatchObject({ location: 'https://example.com/\xed\x95\x9c' });
    expect(await get(`${SITE}/json`, 'application/yaml')).toEqual({ status: 200, type: 'application/json', text: '{' });
  });

  test("doesn't let a response run scripts or change a browser's state for the server's origin", async () => {
    const headers = await headersAt('/svg');
    expect(headers).toMatchObject({ 'content-security-policy': 'sandbox', 'x-content-type-options': 'nosniff' });
    for (const name of ['set-cookie', 'clear-site-data']) expect(headers).not.toHaveProperty(name);
    expect(await headersAt('/js')).toMatchObject({ 'content-type': 'text/plain' });
  });

  test('shows what a kubelet tells of its node', async () => {
    const kubelet = '/api/v1/nodes/node-0/proxy';
    expect((await get(`${kubelet}/healthz`)).text).toBe('ok');
    expect((await get(`${kubelet}/metrics`)).text).toContain('kubelet_node_name{node="node-0"} 1');
    expect((await get(`${kubelet}/metrics/resource`)).text).toMatch(
      /container_memory_working_set_bytes\{container="c",namespace="default",pod="web"\} \d+/,
    );
    const pods = JSON.parse((await get(`${kubelet}/pods`)).text) as { items: { metadata: { name: string } }[] };
    expect(pods.items.map(({ metadata }) => metadata.name)).toEqual(expect.arrayContaining(['web', 'mute']));
    const summary = JSON.parse((await get(`${kubelet}/stats/summary`)).text) as { node: { nodeName: string } };
    expect(summary.node.nodeName).toBe('node-0');
  });
});

describe('the server', () => {
  test('counts what it was asked', async () => {
    const { type, text } = await get('/metrics');
    expect(type).toMatch(/^text\/plain; version=0\.0\.4/);
    expect(text).toMatch(/^apiserver_request_total\{code="201",.*resource="services",scope="namespace",.*\} \d+$/m);
    expect(text).toMatch(/^apiserver_storage_objects\{resource="pods"\} \d+$/m);
  });

  test('writes YAML for who wants it, of refusals too', async () => {
    const { type, text } = await get(`${DEFAULT}/services/web`, 'application/yaml');
    expect(type).toBe('application/yaml');
    expect(text).toMatch(/^apiVersion: v1\nkind: Service\nmetadata:\n/);
    expect((await get(`${DEFAULT}/services/nix`, 'application/yaml')).text).toMatch(/^apiVersion: v1\ncode: 404\n/);
  });

  test('watches a collection for any yes, and never a single object', async () => {
    const first = async (path: string): Promise<{ type?: string; kind?: string }> =>
      JSON.parse((await get(path)).text.split('\n')[0]) as object;
    expect(await first(`${DEFAULT}/pods?watch=yes&timeoutSeconds=1`)).toMatchObject({ type: 'ADDED' });
    expect(await first(`${DEFAULT}/pods?watch=0`)).toMatchObject({ kind: 'PodList' });
    expect(await first(`${DEFAULT}/pods/web?watch=true`)).toMatchObject({ kind: 'Pod' });
    expect(await first('/api/v1/watch/namespaces/default/pods/web?timeoutSeconds=1')).toMatchObject({
      type: 'ADDED',
      object: { metadata: { name: 'web' } },
    });
  });
});
