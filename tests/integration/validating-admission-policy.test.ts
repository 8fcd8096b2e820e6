import { describe, expect, it } from 'vitest';
import { ApiWorld, configMap, type Loose, words } from './api-world.ts';

const about = (resources: readonly string[], more: object = {}): object => ({
  resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources, ...more }],
});
const policy = (spec: object, name = 'p'): object => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name },
  spec: { matchConstraints: about(['configmaps']), ...spec },
});
const binding = (spec: object = {}, name = 'b'): object => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingAdmissionPolicyBinding',
  metadata: { name },
  spec: { policyName: 'p', validationActions: ['Deny'], ...spec },
});

function world(spec: object, bound: object | null = {}): ApiWorld {
  const made = new ApiWorld('policies');
  made.made(policy(spec));
  if (bound !== null) made.made(binding(bound));
  made.settle(100_000);
  return made;
}

const put = (api: ApiWorld, name: string, data: Record<string, string> = {}): Loose =>
  api.create(configMap(name, data));
const denied = (name: string, why: string, resource = 'configmaps'): string =>
  `${resource} "${name}" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: ${why}`;

describe('a policy', () => {
  it('denies creates and updates in its words', () => {
    const api = world({ validations: [{ expression: ' !has(object.data) || !("bad" in object.data) ' }] });
    expect(words(put(api, 'one', { bad: 'x' }))).toBe(
      `422 Invalid: ${denied('one', 'failed expression: !has(object.data) || !("bad" in object.data)')}`,
    );
    expect(put(api, 'one', { good: 'x' }).code).toBe(201);
    const updated = api.patch('configmaps', 'one', { data: { bad: 'y' } });
    expect(words(updated)).toBe(
      `422 Invalid: ${denied('one', 'failed expression: !has(object.data) || !("bad" in object.data)')}`,
    );
    expect((updated.body as Loose).details.causes).toEqual([
      { message: expect.stringContaining("ValidatingAdmissionPolicy 'p'") as string },
    ]);
  });

  it('says what its author says, with his reason', () => {
    const api = world({
      variables: [{ name: 'size', expression: 'object.data.size()' }],
      validations: [
        {
          expression: 'variables.size < 2',
          messageExpression: '"has %d".format([variables.size])',
          reason: 'Forbidden',
        },
        { expression: 'object.metadata.name != "x"', message: ' not x ' },
      ],
    });
    expect(words(put(api, 'a', { a: '1', b: '2' }))).toBe(`403 Forbidden: ${denied('a', 'has 2')}`);
    expect(words(put(api, 'x', { a: '1' }))).toBe(`422 Invalid: ${denied('x', 'not x')}`);
  });

  it('does nothing unless it is bound, and what its binding says', () => {
    const api = world({ validations: [{ expression: 'false' }] }, null);
    expect(put(api, 'free').code).toBe(201);
    api.made(binding({ validationActions: ['Warn'] }));
    api.settle(100_000);
    expect(put(api, 'warned').warnings).toEqual([
      `Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b': failed expression: false`,
    ]);
    api.patch('validatingadmissionpolicybindings', 'b', { spec: { validationActions: ['Audit'] } });
    api.settle(100_000);
    expect(put(api, 'quiet')).toMatchObject({ code: 201 });
    expect(put(api, 'quieter').warnings).toBeUndefined();
  });

  it('fails or ignores what it cannot evaluate', () => {
    const fail = world({ validations: [{ expression: 'object.data.missing == "x"' }] });
    expect(words(put(fail, 'a', { other: 'x' }))).toBe(
      `422 Invalid: ${denied('a', `expression 'object.data.missing == "x"' resulted in error: no such key: missing`)}`,
    );
    const ignore = world({ failurePolicy: 'Ignore', validations: [{ expression: 'object.data.missing == "x"' }] });
    expect(put(ignore, 'a', { other: 'x' }).code).toBe(201);
  });

  it('is about what it matches', () => {
    const api = world(
      {
        matchConditions: [{ name: 'not-mine', expression: 'request.userInfo.username != "mine"' }],
        validations: [{ expression: 'request.operation == "CREATE" && namespaceObject.metadata.name != "default"' }],
      },
      { matchResources: { objectSelector: { matchLabels: { strict: 'yes' } } } },
    );
    expect(put(api, 'free').code).toBe(201);
    expect(api.create(configMap('bound', {}, { labels: { strict: 'yes' } })).code).toBe(422);
    expect(api.create(configMap('bound', {}, { labels: { strict: 'yes' } }), { user: 'mine' }).code).toBe(201);
    expect(
      api.create({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'other', labels: { strict: 'yes' } } }).code,
    ).toBe(201);
  });

  it('has parameters', () => {
    const spec = {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConstraints: about(['secrets']),
      validations: [{ expression: 'object.metadata.name.size() <= int(params.data.max)' }],
    };
    const api = world(spec, { paramRef: { name: 'limits', namespace: 'default', parameterNotFoundAction: 'Deny' } });
    const secret = (name: string): Loose => api.create({ apiVersion: 'v1', kind: 'Secret', metadata: { name } });
    expect(words(secret('abc'))).toBe(
      `422 Invalid: ${denied('abc', 'failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction', 'secrets')}`,
    );
    put(api, 'limits', { max: '3' });
    api.settle(100_000);
    expect(secret('abc').code).toBe(201);
    expect(words(secret('abcd'))).toBe(
      `422 Invalid: ${denied('abcd', 'failed expression: object.metadata.name.size() <= int(params.data.max)', 'secrets')}`,
    );
  });

  it('sees an object that is deleted', () => {
    const api = world({
      matchConstraints: about(['configmaps'], { operations: ['DELETE'] }),
      validations: [{ expression: 'object == null && oldObject.metadata.name != "kept"' }],
    });
    put(api, 'kept');
    put(api, 'loose');
    expect(words(api.ask({ verb: 'delete', resource: 'configmaps', name: 'kept' }))).toContain('failed expression');
    expect(api.ask({ verb: 'delete', resource: 'configmaps', name: 'loose' }).code).toBe(200);
  });
});

describe('what is no policy', () => {
  const api = new ApiWorld('policies');
  it.each<[string, object, string]>([
    [
      'an expression that is none',
      policy({ validations: [{ expression: 'object.' }] }),
      'spec.validations[0].expression: Invalid value: "object.": compilation failed: ERROR: <input>:1:8: Syntax error',
    ],
    [
      'an unknown name',
      policy({ validations: [{ expression: 'objekt == null' }] }),
      `undeclared reference to 'objekt' (in container '')`,
    ],
    ['no bool', policy({ validations: [{ expression: '1 + 1' }] }), 'cel expression must evaluate to a bool'],
    [
      'nothing to check',
      policy({}),
      'spec.validations: Required value: validations or auditAnnotations must contain at least one item',
    ],
    [
      'nothing to match',
      policy({ matchConstraints: undefined, validations: [{ expression: 'true' }] }),
      'spec.matchConstraints: Required value',
    ],
    [
      'a strange operation',
      policy({ matchConstraints: about(['pods'], { operations: ['READ'] }), validations: [{ expression: 'true' }] }),
      'spec.matchConstraints.resourceRules[0].operations[0]: Unsupported value: "READ": supported values: "*", "CONNECT", "CREATE", "DELETE", "UPDATE"',
    ],
    ['a binding to nothing', binding({ policyName: '' }), 'spec.policyName: Required value'],
    ['a binding that does nothing', binding({ validationActions: [] }), 'spec.validationActions: Required value'],
    [
      'both deny and warn',
      binding({ validationActions: ['Deny', 'Warn'] }),
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
    ],
    [
      'a name and a selector',
      binding({ paramRef: { name: 'a', selector: {}, parameterNotFoundAction: 'Deny' } }),
      'spec.paramRef.name: Forbidden: name and selector are mutually exclusive',
    ],
  ])('%s', (_, body, text) => {
    const answer = api.create(body);
    expect(answer.code).toBe(422);
    expect((answer.body as Loose).message).toContain(text);
  });
});
