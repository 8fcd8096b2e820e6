import type { HTTPIngressPath, IngressSpec } from 'kubernetes-types/networking/v1.d.ts';
import { expect, test } from 'vitest';
import { locationFor, rewritten, serverFor } from './find.ts';
import type { IngressObject } from './ingresses.ts';
import { siteOf } from './site.ts';

const path = (text: string, service: string, pathType = 'Prefix'): HTTPIngressPath => ({
  path: text,
  pathType,
  backend: { service: { name: service, port: { number: 80 } } },
});

const ingress = (name: string, second: number, spec: IngressSpec, annotations = {}): IngressObject => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata: { name, namespace: 'default', creationTimestamp: `2025-01-01T00:00:0${second}Z`, annotations } as never,
  spec,
});

const shop = (...paths: readonly HTTPIngressPath[]): IngressSpec => ({
  rules: [{ host: 'shop.example', http: { paths: [...paths] } }],
});

/** Returns the Service that a request is routed to, or undefined for none. */
function ask(ingresses: readonly IngressObject[], host: string, uri: string): string | undefined {
  const location = locationFor(
    serverFor(
      siteOf(ingresses, () => false),
      host,
    ),
    uri,
  );
  return location?.upstream?.service.replace('default/', '');
}

test.each([
  ['/', 'front'],
  ['/cart', 'cart'],
  ['/cart/7', 'cart'],
  ['/cartoon', 'front'],
  ['/cart/pay', 'pay'],
  ['/cart/pay/now', 'cart'],
])('%s goes to %s: the longest path counts, and paths are counted by their elements', (uri, service) => {
  const paths = [path('/', 'front'), path('/cart/', 'cart'), path('/cart/pay', 'pay', 'Exact')];
  expect(ask([ingress('shop', 1, shop(...paths, path('/cart', 'cart')))], 'shop.example', uri)).toBe(service);
});

test('of two Ingresses for a host the older one keeps a path that both have', () => {
  const older = ingress('z', 1, shop(path('/', 'old')));
  const younger = ingress('a', 2, shop(path('/', 'new'), path('/new', 'new')));
  expect(ask([younger, older], 'shop.example', '/')).toBe('old');
  expect(ask([younger, older], 'shop.example', '/new')).toBe('new');
});

test('hosts: by name before by star, a star is one label, a port does not matter, and others go to the default backend', () => {
  const one = (host: string, service: string) => ({ host, http: { paths: [path('/', service)] } });
  const ingresses = [
    ingress('hosts', 1, { rules: [one('*.example', 'any'), one('shop.example', 'shop')] }),
    ingress('rest', 2, { defaultBackend: { service: { name: 'rest', port: { number: 80 } } } }),
  ];
  const hosts = ['shop.example', 'SHOP.example:8080', 'a.example', 'a.b.example', '10.0.0.1'];
  expect(hosts.map((host) => ask(ingresses, host, '/'))).toEqual(['shop', 'shop', 'any', 'rest', 'rest']);
  expect(ask(ingresses.slice(0, 1), 'nobody.test', '/')).toBeUndefined();
});

test('a rewrite puts in what the brackets held, and makes patterns of all paths of its host', () => {
  const target = { 'nginx.ingress.kubernetes.io/rewrite-target': '/$2' };
  const api = ingress('api', 1, shop(path('/api(/|$)(.*)', 'api', 'ImplementationSpecific')), target);
  const plain = ingress('plain', 2, shop(path('/shop', 'shop')));
  const server = serverFor(
    siteOf([api, plain], () => false),
    'shop.example',
  );
  expect(rewritten(locationFor(server, '/api/v1/items')!, '/api/v1/items?page=2')).toBe('/v1/items?page=2');
  expect(locationFor(server, '/shopping')?.upstream?.service).toBe('default/shop');
});
