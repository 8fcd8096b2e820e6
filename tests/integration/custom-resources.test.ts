import { describe, expect, it } from 'vitest';
import { ApiWorld, type Ask, type Loose } from './api-world.ts';

const GROUP = 'sea.example.com';
const spec = {
  type: 'object',
  required: ['length'],
  properties: {
    length: { type: 'integer', minimum: 1 },
    port: { type: 'string', enum: ['north', 'south'], default: 'north' },
    oars: { type: 'integer' },
    crew: {
      type: 'array',
      items: { type: 'object', properties: { name: { type: 'string' }, rank: { type: 'string', default: 'mate' } } },
    },
  },
};
const schema = {
  type: 'object',
  properties: {
    spec,
    status: {
      type: 'object',
      properties: { oars: { type: 'integer' }, selector: { type: 'string' }, afloat: { type: 'boolean' } },
    },
  },
};
const scale = {
  specReplicasPath: '.spec.oars',
  statusReplicasPath: '.status.oars',
  labelSelectorPath: '.status.selector',
};

const v1 = (more: object = {}): object => ({
  name: 'v1',
  served: true,
  storage: true,
  schema: { openAPIV3Schema: schema },
  subresources: { status: {}, scale },
  ...more,
});

function definition(more: Loose = {}, plural = 'boats', kind = 'Boat'): Loose {
  const made = {
    group: GROUP,
    scope: 'Namespaced',
    names: { plural, kind, shortNames: ['bt'] },
    versions: [v1()],
    ...more,
  };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${GROUP}` },
    spec: made,
  };
}

const boat = (name: string, body: object = { spec: { length: 5 } }, version = 'v1'): object => ({
  apiVersion: `${GROUP}/${version}`,
  kind: 'Boat',
  metadata: { name },
  ...body,
});

class Sea extends ApiWorld {
  constructor(first: object = definition()) {
    super('sea');
    this.define(first);
    this.settle(1_000_000);
  }

  define(body: object): Loose {
    return this.ask({ verb: 'create', resource: 'customresourcedefinitions', body }).body;
  }

  boats(request: Partial<Ask> & Pick<Ask, 'verb'>): { code: number; body: Loose; warnings?: readonly string[] } {
    return this.ask({ group: GROUP, version: 'v1', resource: 'boats', namespace: 'default', ...request });
  }

  launch(name: string, body?: object): Loose {
    return this.boats({ verb: 'create', body: boat(name, body) });
  }

  conditions(name = `boats.${GROUP}`): string[] {
    return this.definition(name).status.conditions.map(
      ({ type, status, reason, message }: Loose) => `${type}=${status} ${reason}: ${message}`,
    );
  }

  definition(name = `boats.${GROUP}`): Loose {
    return this.ask({ verb: 'get', resource: 'customresourcedefinitions', name }).body;
  }

  /** Fetches a discovery document, by default the group's. */
  discovered(path = `/apis/${GROUP}`): Loose {
    const { engine, client, apiserver } = this;
    return this.run(
      (function* () {
        return yield* engine.network.call<Loose>(client, apiserver, 'discovery', `GET ${path}`, {
          path,
          accept: 'application/json',
          user: 'kubernetes-admin',
          userAgent: 'test',
        });
      })(),
    );
  }
}

describe('a definition', () => {
  it('is accepted, established and served', () => {
    const sea = new Sea();
    expect(sea.conditions()).toEqual([
      'NamesAccepted=True NoConflicts: no conflicts found',
      'Established=True InitialNamesAccepted: the initial names have been accepted',
    ]);
    expect(sea.definition().status).toMatchObject({
      acceptedNames: { plural: 'boats', singular: 'boat', kind: 'Boat', listKind: 'BoatList', shortNames: ['bt'] },
      storedVersions: ['v1'],
    });
    expect(sea.discovered().body).toMatchObject({ name: GROUP, preferredVersion: { groupVersion: `${GROUP}/v1` } });
    expect(sea.discovered(`/apis/${GROUP}/v1`).body.resources.map(({ name }: Loose) => name)).toEqual([
      'boats',
      'boats/scale',
      'boats/status',
    ]);
    expect(sea.boats({ verb: 'list' }).body).toMatchObject({ kind: 'BoatList', apiVersion: `${GROUP}/v1`, items: [] });
  });

  it('with names of another is not established until those are free', () => {
    const sea = new Sea();
    sea.define(definition({}, 'rafts', 'Raft'));
    sea.settle(1_000_000);
    expect(sea.conditions(`rafts.${GROUP}`)).toEqual([
      'NamesAccepted=False ShortNamesConflict: "bt" is already in use',
      'Established=False NotAccepted: not all names are accepted',
    ]);
    expect(sea.ask({ verb: 'list', group: GROUP, version: 'v1', resource: 'rafts', namespace: 'default' }).code).toBe(
      404,
    );
    sea.ask({ verb: 'delete', resource: 'customresourcedefinitions', name: `boats.${GROUP}` });
    sea.settle(8_000_000);
    expect(sea.conditions(`rafts.${GROUP}`)).toContain(
      'Established=True InitialNamesAccepted: the initial names have been accepted',
    );
  });

  it('goes with its objects, not before them, and may come again', () => {
    const sea = new Sea();
    sea.launch('tub');
    sea.launch('held', { metadata: { name: 'held', finalizers: ['example.com/anchor'] }, spec: { length: 1 } });
    const { stream } = sea.boats({ verb: 'watch' }).body;
    const seen: string[] = [];
    let over = false;
    stream.onMessage = ({ type, object }: Loose) => void seen.push(`${type} ${object.metadata.name}`);
    stream.onClose = () => void (over = true);
    const deleted = sea.ask({ verb: 'delete', resource: 'customresourcedefinitions', name: `boats.${GROUP}` });
    expect(deleted.body.metadata).toMatchObject({ finalizers: ['customresourcecleanup.apiextensions.k8s.io'] });
    sea.settle(2_000_000);
    expect(sea.conditions()).toContain(
      'Terminating=True InstanceDeletionInProgress: CustomResource deletion is in progress',
    );
    const refused = sea.launch('late');
    expect([refused.code, refused.body.message]).toEqual([
      405,
      'create not allowed while custom resource definition is terminating',
    ]);
    sea.boats({
      verb: 'patch',
      name: 'held',
      contentType: 'application/merge-patch+json',
      body: { metadata: { finalizers: null } },
    });
    sea.settle(10_000_000);
    expect(sea.definition().code).toBe(404);
    expect(seen.filter((event) => event.startsWith('DELETED'))).toEqual(['DELETED tub', 'DELETED held']);
    expect(over).toBe(true);
    expect(sea.boats({ verb: 'list' })).toMatchObject({ code: 404 });
    expect(sea.discovered().code).toBe(404);
    sea.define(definition());
    sea.settle(1_000_000);
    expect(sea.boats({ verb: 'list' }).body.items).toEqual([]);
    expect(sea.launch('tub').code).toBe(201);
  });

  it('is served again after the server was started again', () => {
    const sea = new Sea();
    sea.launch('tub');
    sea.apiserver.crash();
    sea.apiserver.start();
    sea.settle(3_000_000);
    expect(sea.boats({ verb: 'get', name: 'tub' }).body.spec).toEqual({ length: 5, port: 'north' });
  });
});

describe('objects', () => {
  it('are pruned, defaulted and validated', () => {
    const sea = new Sea();
    const made = sea.boats({
      verb: 'create',
      body: boat('tub', {
        spec: { length: 5, colour: 'red', crew: [{ name: 'a', age: 3 }] },
        status: { afloat: true },
      }),
    });
    expect(made.body).toMatchObject({
      metadata: { generation: 1 },
      spec: { length: 5, port: 'north', crew: [{ name: 'a', rank: 'mate' }] },
    });
    expect(made.body.status).toBeUndefined();
    expect(made.body.spec.colour).toBeUndefined();
    expect(made.warnings).toEqual(['unknown field "spec.colour"', 'unknown field "spec.crew[0].age"']);
    const strict = sea.boats({
      verb: 'create',
      body: boat('no', { spec: { length: 5, colour: 'red' }, metadata: { name: 'no', strange: 1 } }),
      query: { fieldValidation: 'Strict' },
    });
    expect(strict.body.message).toBe(
      'Boat in version "v1" cannot be handled as a Boat: strict decoding error: unknown field "metadata.strange", unknown field "spec.colour"',
    );
    expect(sea.launch('bad', { spec: { length: 0 } }).body.message).toBe(
      'Boat.sea.example.com "bad" is invalid: spec.length: Invalid value: 0: spec.length in body should be greater than or equal to 1',
    );
    expect(sea.launch('bad', { spec: {} }).body.message).toBe(
      'Boat.sea.example.com "bad" is invalid: spec.length: Required value',
    );
  });

  it('count what is wanted, not what is', () => {
    const sea = new Sea();
    sea.launch('tub');
    const patch = (body: object, subresource?: string): Loose =>
      sea.boats({ verb: 'patch', name: 'tub', subresource, contentType: 'application/merge-patch+json', body }).body;
    expect(patch({ status: { afloat: true }, spec: { length: 9 } }, 'status')).toMatchObject({
      metadata: { generation: 1 },
      spec: { length: 5 },
      status: { afloat: true },
    });
    expect(patch({ status: { afloat: false }, spec: { length: 9 } })).toMatchObject({
      metadata: { generation: 2 },
      spec: { length: 9 },
      status: { afloat: true },
    });
    expect(patch({ metadata: { labels: { a: 'b' } } })).toMatchObject({ metadata: { generation: 2 } });
    const strategic = sea.boats({
      verb: 'patch',
      name: 'tub',
      contentType: 'application/strategic-merge-patch+json',
      body: {},
    });
    expect([strategic.code, strategic.body.message]).toEqual([
      415,
      'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml',
    ]);
    const blind = sea.boats({ verb: 'update', name: 'tub', body: boat('tub') });
    expect(blind.body.message).toBe(
      'Boat.sea.example.com "tub" is invalid: metadata.resourceVersion: Invalid value: 0x0: must be specified for an update',
    );
  });

  it('have a scale', () => {
    const sea = new Sea();
    sea.launch('tub');
    const scaleOf = (request: Partial<Ask> & Pick<Ask, 'verb'>): Loose =>
      sea.boats({ name: 'tub', subresource: 'scale', ...request });
    expect(scaleOf({ verb: 'get' })).toMatchObject({
      code: 500,
      body: { message: 'Internal error occurred: the spec replicas field ".spec.oars" does not exist' },
    });
    expect(
      scaleOf({ verb: 'patch', contentType: 'application/merge-patch+json', body: { spec: { replicas: 4 } } }).body,
    ).toMatchObject({ kind: 'Scale', spec: { replicas: 4 }, status: { replicas: 0 } });
    sea.boats({
      verb: 'patch',
      name: 'tub',
      subresource: 'status',
      contentType: 'application/merge-patch+json',
      body: { status: { oars: 3, selector: 'boat=tub' } },
    });
    expect(scaleOf({ verb: 'get' }).body).toMatchObject({
      spec: { replicas: 4 },
      status: { replicas: 3, selector: 'boat=tub' },
    });
    expect(sea.boats({ verb: 'get', name: 'tub' }).body).toMatchObject({
      metadata: { generation: 2 },
      spec: { oars: 4 },
    });
    expect(
      scaleOf({ verb: 'patch', contentType: 'application/merge-patch+json', body: { spec: { replicas: -1 } } }).code,
    ).toBe(422);
    // Go omits zero values when it serializes.
    expect(scaleOf({ verb: 'update', body: { metadata: { name: 'tub' }, spec: {} } }).body).toMatchObject({ spec: {} });
    expect(sea.boats({ verb: 'get', name: 'tub' }).body.spec.oars).toBe(0);
  });

  it('are printed by the columns of their definition', () => {
    const columns = [
      { name: 'Length', type: 'integer', jsonPath: '.spec.length' },
      { name: 'Port', type: 'string', jsonPath: '.spec.port', priority: 1 },
      { name: 'Afloat', type: 'boolean', jsonPath: '.status.afloat' },
      { name: 'Crew', type: 'string', jsonPath: '.spec.crew[*].name' },
      { name: 'Mates', type: 'string', jsonPath: '.spec.crew' },
      { name: 'Ratio', type: 'number', jsonPath: '.spec.length' },
      { name: 'Since', type: 'date', jsonPath: '.metadata.creationTimestamp' },
      { name: 'Odd', type: 'date', jsonPath: '.spec.port' },
      { name: 'Wrong', type: 'integer', jsonPath: '.spec.port' },
    ];
    const sea = new Sea(definition({ versions: [v1({ additionalPrinterColumns: columns })] }));
    sea.launch('tub', { spec: { length: 5, crew: [{ name: 'a' }] } });
    sea.settle(5_000_000);
    const table = sea.boats({ verb: 'list', accept: 'table' }).body;
    expect(table.columnDefinitions.map(({ name, type, priority }: Loose) => `${name} ${type} ${priority}`)).toEqual([
      'Name string 0',
      'Length integer 0',
      'Port string 1',
      'Afloat boolean 0',
      'Crew string 0',
      'Mates string 0',
      'Ratio number 0',
      'Since date 0',
      'Odd date 0',
      'Wrong integer 0',
    ]);
    expect(table.rows[0].cells).toEqual([
      'tub',
      5,
      'north',
      null,
      'a',
      '[{"name":"a","rank":"mate"}]',
      5,
      '5s',
      '<invalid>',
      null,
    ]);
  });

  it('are selected by labels and by the fields of their definition', () => {
    const sea = new Sea(definition({ versions: [v1({ selectableFields: [{ jsonPath: '.spec.port' }] })] }));
    sea.launch('tub', { metadata: { name: 'tub', labels: { a: 'b' } }, spec: { length: 5 } });
    sea.launch('ark', { spec: { length: 50, port: 'south' } });
    const names = (query: object): string[] =>
      sea.boats({ verb: 'list', query }).body.items?.map(({ metadata }: Loose) => metadata.name) ??
      sea.boats({ verb: 'list', query }).body.message;
    expect(names({ fieldSelector: 'spec.port=south' })).toEqual(['ark']);
    expect(names({ fieldSelector: 'spec.port!=south' })).toEqual(['tub']);
    expect(names({ labelSelector: 'a=b' })).toEqual(['tub']);
    expect(names({ fieldSelector: 'spec.length=5' })).toBe('field label not supported: spec.length');
  });
});

describe('versions', () => {
  const beta = {
    name: 'v1beta1',
    served: true,
    storage: false,
    deprecated: true,
    schema: {
      openAPIV3Schema: {
        type: 'object',
        properties: {
          spec: { type: 'object', properties: { length: { type: 'integer' }, sails: { type: 'integer', default: 1 } } },
        },
      },
    },
  };

  it('show one object each in its own way', () => {
    const sea = new Sea(definition({ versions: [v1(), beta, { ...beta, name: 'v0', served: false }] }));
    sea.launch('tub');
    const old = sea.boats({ verb: 'get', name: 'tub', version: 'v1beta1' });
    expect(old.body).toMatchObject({ apiVersion: `${GROUP}/v1beta1`, spec: { length: 5, sails: 1 } });
    expect(old.body.spec.port).toBeUndefined();
    expect(old.warnings).toEqual(['sea.example.com/v1beta1 Boat is deprecated']);
    expect(sea.boats({ verb: 'list', version: 'v1beta1' }).body.items[0].apiVersion).toBe(`${GROUP}/v1beta1`);
    expect(sea.boats({ verb: 'get', name: 'tub', version: 'v0' }).code).toBe(404);
    expect(sea.discovered().body.versions.map(({ version }: Loose) => version)).toEqual(['v1', 'v1beta1']);
    const made = sea.boats({
      verb: 'create',
      version: 'v1beta1',
      body: boat('beta', { spec: { length: 1, sails: 3 } }, 'v1beta1'),
    });
    expect(made.body).toMatchObject({ apiVersion: `${GROUP}/v1beta1`, spec: { length: 1, sails: 3 } });
    expect(sea.boats({ verb: 'get', name: 'beta' }).body).toMatchObject({
      apiVersion: `${GROUP}/v1`,
      spec: { length: 1 },
    });
  });

  it('change with their definition, and what is stored gets new defaults when it is read', () => {
    const sea = new Sea();
    sea.launch('tub');
    const next = structuredClone(schema) as Loose;
    next.properties.spec.properties.flag = { type: 'string', default: 'jolly' };
    const body = { spec: { versions: [v1({ schema: { openAPIV3Schema: next } })] } };
    expect(
      sea.ask({
        verb: 'patch',
        resource: 'customresourcedefinitions',
        name: `boats.${GROUP}`,
        contentType: 'application/merge-patch+json',
        body,
      }).code,
    ).toBe(200);
    sea.settle(1_000_000);
    expect(sea.boats({ verb: 'get', name: 'tub' }).body.spec).toEqual({ length: 5, port: 'north', flag: 'jolly' });
  });
});

describe('OpenAPI', () => {
  it('tells of custom kinds with their enums', () => {
    const sea = new Sea();
    const { schemas } = sea.discovered(`/openapi/v3/apis/${GROUP}/v1`).body.components;
    expect(schemas['com.example.sea.v1.Boat']).toMatchObject({
      'x-kubernetes-group-version-kind': [{ group: GROUP, version: 'v1', kind: 'Boat' }],
      properties: { spec: { properties: { port: { enum: ['north', 'south'] } } } },
    });
    expect(schemas['com.example.sea.v1.BoatList']).toMatchObject({ required: ['items'] });
    expect(sea.discovered('/openapi/v3').body.paths).toHaveProperty([`apis/${GROUP}/v1`]);
    expect(sea.discovered('/openapi/v2').body.definitions).toHaveProperty(['com.example.sea.v1.Boat']);
  });
});
