import { request as httpRequest } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { kubeconfigFor } from '../../src/hosts/node/kubeconfig.ts';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { type RunningServer, startServer } from '../../src/hosts/node/server.ts';

interface Answer {
  readonly code: number;
  readonly body: Record<string, never> & { readonly message?: string };
  readonly cookie: string | undefined;
}

const TOKEN = 'open-sesame';

async function start(...argv: string[]): Promise<RunningServer> {
  const options = parseServeOptions(['serve', '--port', '0', '--nodes', '1', '--headless', '--seed', 'auth', ...argv])!;
  return await startServer(options, {
    onCrash: (error) => {
      throw error;
    },
  });
}

function ask(server: RunningServer, path: string, more: RequestOptions = {}, body?: object): Promise<Answer> {
  const secure = server.url.startsWith('https');
  const host = '127.0.0.1';
  const options: RequestOptions = {
    host,
    port: server.port,
    path,
    ca: server.pki?.authority,
    agent: false,
    ...more,
    headers: { ...(body ? { 'content-type': 'application/json' } : {}), ...more.headers },
  };
  return new Promise((resolve, reject) => {
    const request = (secure ? httpsRequest : httpRequest)(options, (response) => {
      let text = '';
      response.on('data', (part) => (text += part));
      response.on('end', () =>
        resolve({
          code: response.statusCode!,
          body: text.startsWith('{') ? JSON.parse(text) : text,
          cookie: response.headers['set-cookie']?.[0],
        }),
      );
    });
    request.on('error', reject);
    request.end(body && JSON.stringify(body));
  });
}

const bearer = (token: string): RequestOptions => ({ headers: { authorization: `Bearer ${token}` } });
const post = (more: RequestOptions = {}): RequestOptions => ({ ...more, method: 'POST' });
const me = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview', metadata: {} };
const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

describe('with certificates', () => {
  let server: RunningServer;
  beforeAll(async () => {
    server = await start('--tls');
    await ask(server, '/kubeglass/v1/clock', post(), { advanceMs: 20_000 });
  });
  afterAll(() => server.close());

  const identity = ({ certificate, key }: { readonly certificate: string; readonly key: string }): RequestOptions => ({
    cert: certificate,
    key,
  });

  test("the certificate says who one is, and the kubeconfig holds the admin's", async () => {
    const admin = await ask(server, me, post(identity(server.pki!.admin)), review);
    expect(admin.body).toMatchObject({
      status: { userInfo: { username: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] } },
    });
    const jane = await server.pki!.clientFor('jane', ['devs', 'ops']);
    expect((await ask(server, me, post(identity(jane)), review)).body).toMatchObject({
      status: { userInfo: { username: 'jane', groups: ['devs', 'ops', 'system:authenticated'] } },
    });
    expect((await ask(server, '/api/v1/nodes', identity(jane))).body.message).toBe(
      'nodes is forbidden: User "jane" cannot list resource "nodes" in API group "" at the cluster scope',
    );
    const text = kubeconfigFor(server.url, server.pki);
    expect(text).toContain(`server: https://127.0.0.1:${server.port}`);
    expect(Buffer.from(/client-certificate-data: (\S+)/.exec(text)![1], 'base64').toString()).toBe(
      server.pki!.admin.certificate,
    );
  });

  test("nobody in particular is anonymous, and a stranger's certificate proves nothing", async () => {
    expect((await ask(server, '/version')).code).toBe(200);
    expect((await ask(server, '/api/v1/pods')).body.message).toContain('User "system:anonymous" cannot list');
    const other = await start('--tls');
    const forged = await other.pki!.clientFor('kubernetes-admin', ['system:masters']);
    await other.close();
    expect((await ask(server, '/api/v1/pods', identity(forged))).body.message).toContain(
      'User "system:anonymous" cannot list',
    );
  });

  test('tokens of service accounts are believed, others are not', async () => {
    const made = await ask(
      server,
      '/api/v1/namespaces/default/serviceaccounts/default/token',
      post(identity(server.pki!.admin)),
      { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: {} },
    );
    const { token } = (made.body as unknown as { status: { token: string } }).status;
    expect((await ask(server, me, post(bearer(token)), review)).body).toMatchObject({
      status: { userInfo: { username: 'system:serviceaccount:default:default' } },
    });
    expect(await ask(server, '/api/v1/pods', bearer('nonsense'))).toMatchObject({
      code: 401,
      body: { reason: 'Unauthorized' },
    });
  });

  test('an impersonation brings groups, uid and more', async () => {
    const headers = {
      'impersonate-user': 'jane',
      'impersonate-group': ['a', 'b'],
      'impersonate-uid': 'u',
      'impersonate-extra-scopes': ['x', 'y'],
    };
    const answer = await ask(server, me, post({ ...identity(server.pki!.admin), headers }), review);
    expect(answer.body).toMatchObject({
      status: {
        userInfo: {
          username: 'jane',
          uid: 'u',
          groups: ['a', 'b', 'system:authenticated'],
          extra: { scopes: ['x', 'y'] },
        },
      },
    });
  });
});

describe('with a token', () => {
  let server: RunningServer;
  beforeAll(async () => {
    server = await start('--token', TOKEN);
    await ask(server, `/kubeglass/v1/clock?token=${encodeURIComponent(TOKEN)}`, post(), { advanceMs: 20_000 });
  });
  afterAll(() => server.close());

  test('without it one may watch and not touch', async () => {
    expect((await ask(server, '/api/v1/nodes')).code).toBe(200);
    expect((await ask(server, '/kubeglass/v1/state')).code).toBe(200);
    expect(await ask(server, CONFIG_MAPS, post(), configMap('a'))).toMatchObject({
      code: 403,
      body: { reason: 'Forbidden', message: 'forbidden: access is read-only without the token of this server' },
    });
    expect((await ask(server, '/kubeglass/v1/clock', post(), { paused: true })).code).toBe(403);
    expect((await ask(server, '/kubeglass/v1/clock', post(bearer('wrong')), { paused: true })).code).toBe(403);
    expect((await ask(server, '/api/v1/nodes/node-0', { method: 'DELETE' })).code).toBe(403);
    expect((await ask(server, '/api/v1/namespaces/default/pods/x/%65xec?command=id')).code).toBe(403);
  });

  test('with it one is the admin: as a header, or as the cookie that a page gets', async () => {
    const cookie = (await ask(server, `/?token=${encodeURIComponent(TOKEN)}`)).cookie!;
    expect(cookie).toMatch(/HttpOnly; SameSite=Strict/);
    expect((await ask(server, '/?token=wrong')).cookie).toBeUndefined();
    expect(
      (await ask(server, CONFIG_MAPS, post({ headers: { cookie: cookie.split(';')[0] } }), configMap('by-cookie')))
        .code,
    ).toBe(201);
    expect((await ask(server, CONFIG_MAPS, post(bearer(TOKEN)), configMap('by-header'))).code).toBe(201);
    expect((await ask(server, me, post(bearer(TOKEN)), review)).body).toMatchObject({
      status: { userInfo: { username: 'kubernetes-admin' } },
    });
  });

  test('with the path that a kubeconfig holds one is the admin, since kubectl shows no token over plain HTTP', async () => {
    const path = new URL(server.apiUrl).pathname;
    expect(kubeconfigFor(server.apiUrl)).toContain(`server: ${server.url}${path}\n`);
    expect(path).not.toContain(TOKEN);
    expect((await ask(server, path + CONFIG_MAPS, post(), configMap('by-path'))).code).toBe(201);
    expect((await ask(server, `${path}${CONFIG_MAPS}/by-path`)).body).toMatchObject({ metadata: { name: 'by-path' } });
    expect((await ask(server, path)).code).toBe(200);
    // A kubeconfig made for another token has read-only access.
    const other = path.replace(/[^/]+$/, 'x');
    expect((await ask(server, other + CONFIG_MAPS)).code).toBe(200);
    expect((await ask(server, other + CONFIG_MAPS, post(), configMap('no'))).code).toBe(403);
  });

  test("a viewer's exec and a foreign origin are turned away", async () => {
    const refused = (path: string, headers: Record<string, string>) =>
      new Promise<number>((resolve) => {
        const socket = new WebSocket(`ws://127.0.0.1:${server.port}${path}`, ['v5.channel.k8s.io'], { headers });
        socket
          .on('unexpected-response', (_request, response) => resolve(response.statusCode!))
          .on('open', () => resolve(101))
          .on('error', () => {});
      });
    expect(await refused('/api/v1/namespaces/default/pods/x/exec?command=id', {})).toBe(403);
    expect(await refused('/kubeglass/v1/viewer', { origin: 'http://evil.example' })).toBe(403);
  });
});

test.each([
  [['--host', '0.0.0.0'], 'a non-loopback address requires --token'],
  [['--host', '192.168.0.7'], 'requires --token'],
  [['--token', 'short'], 'at least 8 characters'],
])('%j cannot be obeyed', (argv, words) => {
  expect(() => parseServeOptions(['serve', ...argv])).toThrow(words);
});

test('another host than the loopback is served behind a token', () => {
  expect(parseServeOptions(['serve', '--host', '0.0.0.0', '--token', 'long enough'])).toMatchObject({
    host: '0.0.0.0',
    token: 'long enough',
    tls: false,
  });
});
