import { describe, expect, test } from 'vitest';
import type { ApiResponse } from '../../src/simulation/apimachinery/request.ts';
import { ApiWorld, configMap, type Loose, words } from './api-world.ts';

describe('an overloaded server', () => {
  test('who finds no seat in a quarter of a minute is sent away, and told when to come again', () => {
    const world = new ApiWorld('overload', { inFlight: { readOnly: 1, mutating: 1 } });
    world.etcd.freeze();
    const answers: ApiResponse<Loose>[] = [];
    for (const name of ['a', 'b', 'c', 'd'])
      world.client.spawn(world.send({ verb: 'create', resource: 'configmaps', body: configMap(name) })).onDone = (
        answer,
      ) => answers.push(answer as ApiResponse<Loose>);
    world.settle(16_000_000);
    const refused = answers.filter(({ code }) => code === 429);
    expect(refused.length).toBeGreaterThan(0);
    expect(words(refused[0])).toBe('429 TooManyRequests: Too many requests, please try again later.');
    expect(refused[0].body.details).toEqual({ retryAfterSeconds: 1 });
    world.etcd.thaw();
    world.settle(70_000_000);
    expect(answers).toHaveLength(4);
    expect(world.create(configMap('after')).code).toBe(201);
  });

  test('reads have seats of their own, and watches sit nowhere', () => {
    const world = new ApiWorld('seats', { inFlight: { readOnly: 2, mutating: 1 } });
    const watches = Array.from({ length: 5 }, () => world.watch('configmaps', { resourceVersion: '0' }));
    world.etcd.freeze();
    world.client.spawn(world.send({ verb: 'create', resource: 'configmaps', body: configMap('stuck') }));
    expect(world.ask({ verb: 'list', resource: 'configmaps', query: { resourceVersion: '0' } }).code).toBe(200);
    world.etcd.thaw();
    world.settle(20_000_000);
    expect(watches.every(({ ended }) => !ended())).toBe(true);
  });

  test('what the server asks itself does not wait behind those who wait for the answer', () => {
    const world = new ApiWorld('loopback', { inFlight: { readOnly: 1, mutating: 1 } });
    const made = world.made({
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'q' },
      spec: { hard: { configmaps: '9' } },
    });
    world.ask({
      verb: 'update',
      resource: 'resourcequotas',
      subresource: 'status',
      name: 'q',
      body: { ...made, status: { hard: { configmaps: '9' }, used: { configmaps: '0' } } },
    });
    expect(world.create(configMap('a')).code).toBe(201);
  });
});

describe('without etcd', () => {
  test('a write is given up after a minute', () => {
    const world = new ApiWorld('no etcd');
    world.etcd.crash();
    const beganAtUs = world.engine.nowUs;
    expect(words(world.create(configMap('a')))).toBe(
      '504 Timeout: Timeout: request did not complete within requested timeout - context deadline exceeded',
    );
    expect(world.engine.nowUs - beganAtUs).toBeGreaterThan(50_000_000);
    expect(world.engine.nowUs - beganAtUs).toBeLessThan(70_000_000);
  });

  test('a stopped server refuses the connection', () => {
    const world = new ApiWorld('stopped');
    world.apiserver.crash();
    expect(world.ask({ verb: 'list', resource: 'configmaps' })).toEqual({
      code: 0,
      body: { message: 'connection refused' },
    });
  });
});
