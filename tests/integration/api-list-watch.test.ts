import { describe, expect, test } from 'vitest';
import type { ApiQuery } from '../../src/simulation/apimachinery/request.ts';
import { ApiWorld, configMap, pod, words } from './api-world.ts';

function withMaps(count: number): ApiWorld {
  const world = new ApiWorld();
  for (let i = 0; i < count; i++) world.made(configMap(`m${i}`, {}, i % 2 ? { labels: { odd: 'yes' } } : {}));
  return world;
}

const names = (list: { items: { metadata: { name: string } }[] }): string =>
  list.items.map(({ metadata }) => metadata.name).join(' ');
const decoded = (token: string): unknown => JSON.parse(Buffer.from(token, 'base64url').toString());

describe('list in parts', () => {
  test('each part goes on where the last one ended, as of the first one’s revision', () => {
    const world = withMaps(5);
    const first = world.list('configmaps', { limit: 2 });
    expect([names(first), first.metadata.remainingItemCount]).toEqual(['m0 m1', 3]);
    expect(decoded(first.metadata.continue)).toEqual({
      v: 'meta.k8s.io/v1',
      rv: Number(first.metadata.resourceVersion),
      start: 'm1\0',
    });
    world.made(configMap('m1a'));
    world.ask({ verb: 'delete', resource: 'configmaps', name: 'm4' });
    const second = world.list('configmaps', { limit: 2, continue: first.metadata.continue });
    expect([names(second), second.metadata.remainingItemCount, second.metadata.resourceVersion]).toEqual([
      'm2 m3',
      1,
      first.metadata.resourceVersion,
    ]);
    const third = world.list('configmaps', { limit: 2, continue: second.metadata.continue });
    expect([names(third), third.metadata.remainingItemCount, third.metadata.continue]).toEqual([
      'm4',
      undefined,
      undefined,
    ]);
  });

  test('of all namespaces the token carries the namespace; what selectors leave cannot be counted', () => {
    const world = withMaps(5);
    const all = world.list('configmaps', { limit: 1 }, { namespace: '' });
    expect(decoded(all.metadata.continue)).toMatchObject({ start: 'default/m0\0' });
    const narrowed = world.list('configmaps', { limit: 1, labelSelector: 'odd=yes' });
    expect([names(narrowed), narrowed.metadata.remainingItemCount]).toEqual(['m1', undefined]);
    expect(
      names(world.list('configmaps', { limit: 5, labelSelector: 'odd=yes', continue: narrowed.metadata.continue })),
    ).toBe('m3');
  });

  test('a token that is too old is refused with one that goes on inconsistently', () => {
    const world = withMaps(4);
    const first = world.list('configmaps', { limit: 2 });
    world.made(configMap('m3b'));
    world.compact();
    const refused = world.ask({
      verb: 'list',
      resource: 'configmaps',
      query: { limit: 2, continue: first.metadata.continue },
    });
    expect(words(refused)).toMatch(
      /^410 Expired: The provided continue parameter is too old to display a consistent list result\. You can start a new list without the continue parameter, or use the continue token in this response/,
    );
    expect(decoded(refused.body.metadata.continue)).toEqual({ v: 'meta.k8s.io/v1', rv: -1, start: 'm1\0' });
    const rest = world.list('configmaps', { limit: 10, continue: refused.body.metadata.continue });
    expect(names(rest)).toBe('m2 m3 m3b');
    expect(Number(rest.metadata.resourceVersion)).toBeGreaterThan(Number(first.metadata.resourceVersion));
  });

  const encoded = (token: object | string): string =>
    Buffer.from(typeof token === 'string' ? token : JSON.stringify(token)).toString('base64url');
  test.each([
    ['no base64', '!!!', 'continue key is not valid: illegal base64 data at input byte 0'],
    ['no JSON', encoded('hello'), "continue key is not valid: invalid character 'h' looking for beginning of value"],
    [
      'another version',
      encoded({ v: 'v0', rv: 1, start: 'a' }),
      'continue key is not valid: server does not recognize this encoded version "v0"',
    ],
    [
      'no revision',
      encoded({ v: 'meta.k8s.io/v1', start: 'a' }),
      'continue key is not valid: incorrect encoded start resourceVersion (version meta.k8s.io/v1)',
    ],
    [
      'no key',
      encoded({ v: 'meta.k8s.io/v1', rv: 1 }),
      'continue key is not valid: encoded start key empty (version meta.k8s.io/v1)',
    ],
    [
      'a way out of the prefix',
      encoded({ v: 'meta.k8s.io/v1', rv: 1, start: '../secrets/x' }),
      'continue key is not valid: ../secrets/x',
    ],
  ])('a token that is none is refused: %s', (_what, token, why) => {
    expect(words(withMaps(1).ask({ verb: 'list', resource: 'configmaps', query: { limit: 1, continue: token } }))).toBe(
      `400 BadRequest: invalid continue token: ${why}`,
    );
  });

  test('a token and a version do not go together', () => {
    const world = withMaps(3);
    const token = world.list('configmaps', { limit: 1 }).metadata.continue;
    expect(
      words(
        world.ask({ verb: 'list', resource: 'configmaps', query: { limit: 1, continue: token, resourceVersion: '5' } }),
      ),
    ).toBe('400 BadRequest: specifying resource version is not allowed when using continue');
    expect(names(world.list('configmaps', { limit: 1, continue: token, resourceVersion: '0' }))).toBe('m1');
  });
});

describe('list at a version', () => {
  test('exactly that one, or not older than it', () => {
    const world = withMaps(2);
    const { resourceVersion } = world.list('configmaps').metadata;
    world.made(configMap('later'));
    expect(names(world.list('configmaps', { resourceVersion, resourceVersionMatch: 'Exact' }))).toBe('m0 m1');
    expect(names(world.list('configmaps', { resourceVersion, resourceVersionMatch: 'NotOlderThan' }))).toBe(
      'm0 m1 later'.split(' ').sort().join(' '),
    );
    expect(names(world.list('configmaps', { resourceVersion, limit: 5 }))).toBe('m0 m1');
    expect(names(world.list('configmaps', { resourceVersion: '0', limit: 1 }))).toBe('later m0 m1');
  });

  test('one that is forgotten and one that is still to come', () => {
    const world = withMaps(2);
    const { resourceVersion } = world.list('configmaps').metadata;
    world.made(configMap('later'));
    world.compact();
    const ask = (query: ApiQuery) => words(world.ask({ verb: 'list', resource: 'configmaps', query }));
    expect(ask({ resourceVersion, resourceVersionMatch: 'Exact' })).toBe(
      '410 Expired: The resourceVersion for the provided list is too old.',
    );
    expect(ask({ resourceVersion: '99999' })).toMatch(
      /^504 Timeout: Timeout: Too large resource version: 99999, current: \d+$/,
    );
    expect(ask({ resourceVersion: '99999', resourceVersionMatch: 'NotOlderThan', limit: 1 })).toMatch(
      /^504 Timeout: Timeout: Too large resource version: 99999, current: \d+$/,
    );
    expect(ask({ resourceVersion: '99999', resourceVersionMatch: 'Exact' })).toMatch(
      /required revision is a future revision/,
    );
  });

  test.each<[ApiQuery, string]>([
    [
      { resourceVersionMatch: 'Exact' },
      'resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided',
    ],
    [
      { resourceVersionMatch: 'Exact', resourceVersion: '0' },
      'resourceVersionMatch: Forbidden: resourceVersionMatch "exact" is forbidden for resourceVersion "0"',
    ],
    [
      { resourceVersionMatch: 'Newest' as 'Exact', resourceVersion: '1' },
      'resourceVersionMatch: Unsupported value: "Newest": supported values: "Exact", "NotOlderThan", ""',
    ],
    [{ sendInitialEvents: true }, 'sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list'],
  ])('%j is refused', (query, why) => {
    expect(words(new ApiWorld().ask({ verb: 'list', resource: 'configmaps', query }))).toBe(
      `422 Invalid: ListOptions.meta.k8s.io "" is invalid: ${why}`,
    );
  });

  test('a version that is no number', () => {
    const world = new ApiWorld();
    const why = 'resourceVersion: Invalid value: "abc": strconv.ParseUint: parsing "abc": invalid syntax';
    const ask = (verb: 'list' | 'watch', query: ApiQuery) => words(world.ask({ verb, resource: 'configmaps', query }));
    expect(ask('list', { resourceVersion: 'abc' })).toBe(`500 : ${why}`);
    expect(ask('list', { resourceVersion: 'abc', limit: 1 })).toBe(`400 BadRequest: invalid resource version: ${why}`);
    expect(ask('watch', { resourceVersion: 'abc' })).toBe(`422 Invalid: configmaps "" is invalid: ${why}`);
  });
});

describe('field selectors', () => {
  const served = Object.entries({
    pods: [
      'spec.nodeName',
      'spec.restartPolicy',
      'spec.schedulerName',
      'spec.serviceAccountName',
      'spec.hostNetwork',
      'status.phase',
      'status.podIP',
      'status.podIPs',
      'status.nominatedNodeName',
    ],
    nodes: ['spec.unschedulable'],
    namespaces: ['status.phase'],
    secrets: ['type'],
    services: ['spec.clusterIP', 'spec.type'],
    replicationcontrollers: ['status.replicas'],
    jobs: ['status.successful'],
    events: [
      'involvedObject.kind',
      'involvedObject.namespace',
      'involvedObject.name',
      'involvedObject.uid',
      'involvedObject.apiVersion',
      'involvedObject.resourceVersion',
      'involvedObject.fieldPath',
      'reason',
      'reportingComponent',
      'source',
      'type',
    ],
    clusterroles: ['metadata.name', 'metadata.namespace'],
  }).flatMap(([resource, fields]) => fields.map((field) => [resource, field] as const));

  test('each kind has its own, and refuses others in its own words', () => {
    const world = new ApiWorld();
    world.made(pod('a'));
    world.made(pod('b', { restartPolicy: 'Never' }));
    expect(names(world.list('pods', { fieldSelector: 'spec.restartPolicy=Never' }))).toBe('b');
    expect(names(world.list('pods', { fieldSelector: 'spec.restartPolicy!=Never,status.phase=Pending' }))).toBe('a');
    const refused = (resource: string, fieldSelector: string) =>
      words(world.ask({ verb: 'list', resource, query: { fieldSelector } }));
    expect(refused('jobs', 'spec.x=1')).toBe('400 BadRequest: field label "spec.x" not supported for batchv1.Job');
    expect(refused('replicasets', 'status.replicas=1')).toBe(
      '400 BadRequest: "status.replicas" is not a known field selector: only "metadata.name", "metadata.namespace"',
    );
    expect(refused('nodes', 'metadata.namespace=x')).toBe(
      '400 BadRequest: field label not supported: metadata.namespace',
    );
    for (const [resource, field] of served)
      expect(
        world.ask({ verb: 'list', resource, query: { fieldSelector: `${field}=x` } }).code,
        `${resource} ${field}`,
      ).toBe(200);
    expect(refused('pods', 'spec.colour=red')).toBe('400 BadRequest: field label not supported: spec.colour');
    expect(refused('configmaps', 'data.a=b')).toBe(
      '400 BadRequest: "data.a" is not a known field selector: only "metadata.name", "metadata.namespace"',
    );
  });
});

describe('watch', () => {
  const ended = (events: string[]): boolean => events.some((event) => event.startsWith('BOOKMARK'));

  test('without a version: the state, then what happens; with one: what happened since', () => {
    const world = withMaps(2);
    const { resourceVersion } = world.list('configmaps').metadata;
    const fresh = world.watch('configmaps');
    world.made(configMap('later'));
    const resumed = world.watch('configmaps', { resourceVersion });
    world.settle();
    expect(fresh.events).toEqual(['ADDED m0', 'ADDED m1', 'ADDED later']);
    expect(resumed.events).toEqual(['ADDED later']);
  });

  test('initial events end with a bookmark that says so', () => {
    const world = withMaps(2);
    const { events, bodies } = world.watch('configmaps', {
      sendInitialEvents: true,
      resourceVersionMatch: 'NotOlderThan',
      allowWatchBookmarks: true,
    });
    world.settle();
    expect(events).toEqual(['ADDED m0', 'ADDED m1', 'BOOKMARK']);
    expect(bodies[2].object).toMatchObject({
      kind: 'ConfigMap',
      apiVersion: 'v1',
      metadata: { annotations: { 'k8s.io/initial-events-end': 'true' } },
    });
  });

  test('initial events that nobody wants are not sent', () => {
    const world = withMaps(2);
    const { events } = world.watch('configmaps', { sendInitialEvents: false, resourceVersionMatch: 'NotOlderThan' });
    world.made(configMap('later'));
    world.settle();
    expect(events).toEqual(['ADDED later']);
  });

  test('a version that is still to come: silence until then', () => {
    const world = withMaps(1);
    const { resourceVersion } = world.list('configmaps').metadata;
    const { events } = world.watch('configmaps', { resourceVersion: String(Number(resourceVersion) + 1) });
    world.made(configMap('skipped'));
    world.made(configMap('seen'));
    world.settle();
    expect(events).toEqual(['ADDED seen']);
  });

  test('bookmarks come every minute, and two seconds before the end', () => {
    const world = withMaps(1);
    const long = world.watch('configmaps', { allowWatchBookmarks: true });
    const short = world.watch('configmaps', { allowWatchBookmarks: true, timeoutSeconds: 10 });
    const none = world.watch('configmaps', { timeoutSeconds: 10 });
    world.settle(9_000_000);
    expect([ended(long.events), ended(short.events), ended(none.events)]).toEqual([false, true, false]);
    world.settle(55_000_000);
    expect([ended(long.events), short.ended(), none.ended(), none.events]).toEqual([true, true, true, ['ADDED m0']]);
  });

  test('what is forgotten is said in the stream, which then ends', () => {
    const world = withMaps(1);
    for (let i = 0; i < 110; i++) {
      world.patch('configmaps', 'm0', { data: { i: String(i) } });
      world.settle(1_000_000);
    }
    const { events, bodies, ended: over } = world.watch('configmaps', { resourceVersion: '5' });
    world.settle();
    expect(events[0]).toMatch(/^ERROR too old resource version: 5 \(\d+\)$/);
    expect(bodies[0].object).toMatchObject({ kind: 'Status', status: 'Failure', reason: 'Expired', code: 410 });
    expect(over()).toBe(true);
  });

  test.each<[ApiQuery, string]>([
    [
      { sendInitialEvents: true },
      'resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan',
    ],
    [
      { resourceVersionMatch: 'NotOlderThan', resourceVersion: '1' },
      'resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided',
    ],
  ])('%j is refused', (query, why) => {
    expect(words(new ApiWorld().ask({ verb: 'watch', resource: 'configmaps', query }))).toBe(
      `422 Invalid: ListOptions.meta.k8s.io "" is invalid: ${why}`,
    );
  });
});

describe('options of writes', () => {
  test('dry runs are All or nothing', () => {
    const world = new ApiWorld();
    const refused = (kind: string): string =>
      `422 Invalid: ${kind}.meta.k8s.io "" is invalid: dryRun: Unsupported value: []string{"some"}: supported values: "All"`;
    const query: ApiQuery = { dryRun: ['some'] };
    expect(words(world.create(configMap('a'), { query }))).toBe(refused('CreateOptions'));
    world.made(configMap('a'));
    expect(words(world.patch('configmaps', 'a', { data: { x: 'y' } }, { query }))).toBe(refused('PatchOptions'));
    expect(words(world.ask({ verb: 'update', resource: 'configmaps', name: 'a', body: configMap('a'), query }))).toBe(
      refused('UpdateOptions'),
    );
    expect(words(world.ask({ verb: 'delete', resource: 'configmaps', name: 'a', query }))).toBe(
      refused('DeleteOptions'),
    );
    expect(world.ask({ verb: 'delete', resource: 'configmaps', name: 'a', query: { dryRun: ['All'] } }).code).toBe(200);
    expect(world.get('configmaps', 'a').kind).toBe('ConfigMap');
  });

  test('fieldValidation is one of three', () => {
    expect(words(new ApiWorld().create(configMap('a'), { query: { fieldValidation: 'Loose' as 'Warn' } }))).toBe(
      '422 Invalid: CreateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "Loose": supported values: "", "Ignore", "Strict", "Warn"',
    );
  });

  test('a deletion has one policy, and it is a known one', () => {
    const world = new ApiWorld();
    world.made(configMap('a'));
    const refused = (query: ApiQuery): string =>
      words(world.ask({ verb: 'delete', resource: 'configmaps', name: 'a', query }));
    expect(refused({ propagationPolicy: 'Sideways' as 'Orphan' })).toBe(
      '422 Invalid: DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"',
    );
    expect(refused({ propagationPolicy: 'Orphan', orphanDependents: true })).toBe(
      '422 Invalid: DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set',
    );
    world.ask({ verb: 'delete', resource: 'configmaps', name: 'a', query: { orphanDependents: true } });
    expect(world.get('configmaps', 'a').metadata).toMatchObject({ finalizers: ['orphan'] });
  });

  test('a deletion may demand a uid and a version', () => {
    const world = new ApiWorld();
    const { uid, resourceVersion } = world.made(configMap('a')).metadata;
    const refused = (preconditions: object): string =>
      words(world.ask({ verb: 'delete', resource: 'configmaps', name: 'a', query: { preconditions } }));
    expect(refused({ uid: 'other' })).toBe(
      `409 Conflict: Operation cannot be fulfilled on configmaps "a": the UID in the precondition (other) does not match the UID in record (${uid}). The object might have been deleted and then recreated`,
    );
    expect(refused({ resourceVersion: '1' })).toBe(
      `409 Conflict: Operation cannot be fulfilled on configmaps "a": the ResourceVersion in the precondition (1) does not match the ResourceVersion in record (${resourceVersion}). The object might have been modified`,
    );
    expect(
      world.ask({
        verb: 'delete',
        resource: 'configmaps',
        name: 'a',
        query: { preconditions: { uid, resourceVersion } },
      }).code,
    ).toBe(200);
  });

  test('a collection is deleted by its selectors', () => {
    const world = withMaps(4);
    const { body } = world.ask({
      verb: 'deletecollection',
      resource: 'configmaps',
      query: { labelSelector: 'odd=yes' },
    });
    expect([body.kind, names(body), names(world.list('configmaps'))]).toEqual(['ConfigMapList', 'm1 m3', 'm0 m2']);
  });
});

describe('partial metadata and tables', () => {
  test('lists, gets and watches of metadata alone', () => {
    const world = withMaps(1);
    const accept = 'partial-metadata';
    const list = world.list('configmaps', {}, { accept });
    expect([list.kind, list.apiVersion, list.items[0].kind, list.items[0].data]).toEqual([
      'PartialObjectMetadataList',
      'meta.k8s.io/v1',
      'PartialObjectMetadata',
      undefined,
    ]);
    expect(world.ask({ verb: 'get', resource: 'configmaps', name: 'm0', accept }).body).toMatchObject({
      kind: 'PartialObjectMetadata',
      metadata: { name: 'm0' },
    });
    const { bodies } = world.watch('configmaps', {}, { accept });
    world.settle();
    expect(bodies[0].object.kind).toBe('PartialObjectMetadata');
  });

  test('rows carry nothing, metadata or the object', () => {
    const world = withMaps(1);
    const row = (includeObject?: ApiQuery['includeObject']) =>
      world.list('configmaps', includeObject === undefined ? {} : { includeObject }, { accept: 'table' }).rows[0]
        .object;
    expect([row('None'), row()?.kind, row('Metadata')?.kind, row('Object')?.kind]).toEqual([
      undefined,
      'PartialObjectMetadata',
      'PartialObjectMetadata',
      'ConfigMap',
    ]);
  });

  test('a whole object in a row is the one that a get answers', () => {
    const world = new ApiWorld();
    world.made(pod('a'));
    const whole = world.ask({ verb: 'get', resource: 'pods', name: 'a' }).body;
    expect(whole.metadata.managedFields).toHaveLength(1);
    expect(world.list('pods', { includeObject: 'Object' }, { accept: 'table' }).rows[0].object).toEqual(whole);
  });
});

describe('names', () => {
  test('a generated name that is taken is drawn again, eight times at most', () => {
    const generated = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: 'gen-' } };
    const first = new ApiWorld('names');
    const drawn: string[] = Array.from({ length: 9 }, () => first.made(generated).metadata.name);
    expect(new Set(drawn).size).toBe(9);
    expect(drawn[0]).toMatch(/^gen-[bcdfghjklmnpqrstvwxz2456789]{5}$/);
    // The same seed generates the same names. Seven of them are already taken in the first case, and eight in the
    // second.
    const seven = new ApiWorld('names');
    for (const name of drawn.slice(0, 7)) seven.made(configMap(name));
    expect(seven.made(generated).metadata.name).toBe(drawn[7]);
    const eight = new ApiWorld('names');
    for (const name of drawn.slice(0, 8)) eight.made(configMap(name));
    const refused = eight.create(generated);
    expect(words(refused)).toBe(
      `409 AlreadyExists: configmaps "${drawn[7]}" already exists, the server was not able to generate a unique name for the object`,
    );
    expect(refused.body.details).toMatchObject({ retryAfterSeconds: 1 });
    expect(words(eight.create(configMap(drawn[0])))).toBe(`409 AlreadyExists: configmaps "${drawn[0]}" already exists`);
  });

  test('a name or namespace that contradicts the URL, a version on something new, an update of nothing', () => {
    const world = new ApiWorld();
    const put = (name: string, body: object) =>
      words(world.ask({ verb: 'update', resource: 'configmaps', name, body }));
    expect(words(world.create(configMap('a', {}, { namespace: 'other' })))).toBe(
      '400 BadRequest: the namespace of the provided object does not match the namespace sent on the request',
    );
    expect(words(world.create(configMap('a', {}, { resourceVersion: '7' })))).toBe(
      '500 : resourceVersion should not be set on objects to be created',
    );
    expect(put('a', configMap('b'))).toBe(
      '400 BadRequest: the name of the object (b) does not match the name on the URL (a)',
    );
    expect(put('a', configMap('a'))).toBe('404 NotFound: configmaps "a" not found');
    expect(put('a', { apiVersion: 'v1', kind: 'ConfigMap', metadata: {} })).toBe(
      '400 BadRequest: name must be provided',
    );
  });
});
