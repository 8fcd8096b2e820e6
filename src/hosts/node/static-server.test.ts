import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { serveFolder, type StaticOptions } from './static-server.ts';

const html = '<meta http-equiv="Content-Security-Policy" content="script-src &#39;self&#39;">';

async function serve(options?: StaticOptions) {
  const parent = mkdtempSync(join(tmpdir(), 'kubeglass-static-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, 'dist');
  mkdirSync(join(folder, 'assets'), { recursive: true });
  writeFileSync(join(folder, 'index.html'), html);
  writeFileSync(join(folder, 'assets', 'page-1234.js'), 'export {};');
  writeFileSync(join(parent, 'outside.txt'), 'not served');
  const { port, close } = await serveFolder(folder, options);
  onTestFinished(close);
  return { folder, port, get: (path: string) => fetch(`http://127.0.0.1:${port}${path}`, { redirect: 'manual' }) };
}

test('serves the page unchanged, with its policy as a header', async () => {
  const response = await (await serve()).get('/');
  expect(await response.text()).toBe(html);
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-security-policy': "script-src 'self'; frame-src 'self'; frame-ancestors 'self'",
    'cache-control': 'no-cache',
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
  });
});

test('lets the named sites frame the page', async () => {
  const { headers } = await (await serve({ framedBy: "'self' http://127.0.0.1:*" })).get('/');
  expect(headers.get('content-security-policy')).toContain("frame-ancestors 'self' http://127.0.0.1:*");
});

test('lets browsers cache an asset, but not its absence', async () => {
  const { get } = await serve();
  const { headers } = await get('/assets/page-1234.js');
  expect(headers.get('content-type')).toMatch(/^text\/javascript/);
  expect(headers.get('cache-control')).toContain('immutable');
  const missing = await get('/assets/page-5678.js');
  expect([missing.status, missing.headers.get('cache-control')]).toEqual([404, 'no-cache']);
});

test('serves only the folder, and only under the base path', async () => {
  const { get } = await serve({ basePath: '/some/where/' });
  expect(await (await get('/some/where/')).text()).toBe(html);
  expect((await get('/some/where')).headers.get('location')).toBe('/some/where/');
  expect((await get('/some/where/assets/page-1234.js')).status).toBe(200);
  expect((await get('/assets/page-1234.js')).status).toBe(404);
  expect((await get('/some/where/..%2Foutside.txt')).status).toBe(404);
});

test("serves a lesson's static page, and never the app in its place", async () => {
  const { folder, get } = await serve({ basePath: '/some/where/' });
  mkdirSync(join(folder, 'lessons', 'pods'), { recursive: true });
  writeFileSync(join(folder, 'lessons', 'pods', 'index.html'), 'Pods');
  expect(await (await get('/some/where/lessons/pods/')).text()).toBe('Pods');
  expect((await get('/some/where/lessons/pods?a=1')).headers.get('location')).toBe('/some/where/lessons/pods/?a=1');
  expect((await get('/some/where/lessons/unknown/')).status).toBe(404);
});

test('rejects when the port is in use', async () => {
  const { folder, port } = await serve();
  await expect(serveFolder(folder, { port })).rejects.toMatchObject({ cause: { code: 'EADDRINUSE' } });
});
