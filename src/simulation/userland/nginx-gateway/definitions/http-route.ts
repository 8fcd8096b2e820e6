import type { JsonSchema } from '../../../kinds/apiextensions/structural/schema.ts';
import {
  choice,
  conditions,
  group,
  headerName,
  hostname,
  kind,
  list,
  name,
  namespace,
  object,
  port,
  rules,
  sectionName,
  text,
} from './parts.ts';

const API = 'gateway.networking.k8s.io';
const EVERYTHING = [{ path: { type: 'PathPrefix', value: '/' } }];

const parentRef: JsonSchema = object(
  { group: { ...group, default: API }, kind: { ...kind, default: 'Gateway' }, namespace, name, sectionName, port },
  'name',
);

const ofPaths = (message: string, test: string): readonly [string, string] => [
  `${message} when type one of ['Exact', 'PathPrefix']`,
  `(self.type in ['Exact','PathPrefix']) ? ${test} : true`,
];

const path: JsonSchema = {
  ...object({
    type: { ...choice('Exact', 'PathPrefix', 'RegularExpression'), default: 'PathPrefix' },
    value: { type: 'string', maxLength: 1024, default: '/' },
  }),
  default: EVERYTHING[0].path,
  ...rules(
    ofPaths("value must be an absolute path and start with '/'", "self.value.startsWith('/')"),
    ...['//', '/./', '/../', '%2f', '%2F', '#'].map((part) =>
      ofPaths(`must not contain '${part}'`, `!self.value.contains('${part}')`),
    ),
    ...['/..', '/.'].map((end) => ofPaths(`must not end with '${end}'`, `!self.value.endsWith('${end}')`)),
  ),
};

const valueMatch = (ofName: JsonSchema): JsonSchema =>
  list(
    16,
    object(
      { type: { ...choice('Exact', 'RegularExpression'), default: 'Exact' }, name: ofName, value: text(4096) },
      'name',
      'value',
    ),
    { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] },
  );

const match: JsonSchema = object({
  path,
  method: choice('GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'CONNECT', 'OPTIONS', 'TRACE', 'PATCH'),
  headers: valueMatch(headerName),
  queryParams: valueMatch(headerName),
});

const pathModifier: JsonSchema = {
  ...object(
    {
      type: choice('ReplaceFullPath', 'ReplacePrefixMatch'),
      replaceFullPath: { type: 'string', maxLength: 1024 },
      replacePrefixMatch: { type: 'string', maxLength: 1024 },
    },
    'type',
  ),
  ...rules(
    ...['ReplaceFullPath', 'ReplacePrefixMatch'].map((type): readonly [string, string] => {
      const field = `r${type.slice(1)}`;
      return [
        `${field} must be specified when type is set to '${type}'`,
        `self.type == '${type}' ? has(self.${field}) : true`,
      ];
    }),
  ),
};

const headerValues: JsonSchema = list(16, object({ name: headerName, value: text(4096) }, 'name', 'value'), {
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': ['name'],
});
const headerModifier: JsonSchema = object({
  set: headerValues,
  add: headerValues,
  remove: list(16, { type: 'string' }),
});

const backend = {
  group: { ...group, default: '' },
  kind: { ...kind, default: 'Service' },
  name,
  namespace,
  port,
} as const;
const needsPort = rules([
  'Must have port for Service reference',
  "(size(self.group) == 0 && self.kind == 'Service') ? has(self.port) : true",
]);

/** Each filter's schema by type. Its configuration is in a field named after the type. */
const filters: Readonly<Record<string, JsonSchema>> = {
  RequestHeaderModifier: headerModifier,
  ResponseHeaderModifier: headerModifier,
  RequestMirror: object({ backendRef: { ...object(backend, 'name'), ...needsPort } }, 'backendRef'),
  RequestRedirect: object({
    scheme: choice('http', 'https'),
    hostname,
    path: pathModifier,
    port,
    statusCode: { type: 'integer', enum: [301, 302], default: 302 },
  }),
  URLRewrite: object({ hostname, path: pathModifier }),
  ExtensionRef: object({ group, kind, name }, 'group', 'kind', 'name'),
};
const fieldOf = (type: string): string =>
  type === 'URLRewrite' ? 'urlRewrite' : type[0].toLowerCase() + type.slice(1);

const filter: JsonSchema = {
  ...object(
    {
      type: choice(...Object.keys(filters)),
      ...Object.fromEntries(Object.entries(filters).map(([type, schema]) => [fieldOf(type), schema])),
    },
    'type',
  ),
  ...rules(
    ...Object.keys(filters).flatMap((type): (readonly [string, string])[] => {
      const field = fieldOf(type);
      return [
        [
          `filter.${field} must be nil if the filter.type is not ${type}`,
          `!(has(self.${field}) && self.type != '${type}')`,
        ],
        [
          `filter.${field} must be specified for ${type} filter.type`,
          `!(!has(self.${field}) && self.type == '${type}')`,
        ],
      ];
    }),
  ),
};

const rule: JsonSchema = {
  ...object({
    matches: list(64, match, { default: EVERYTHING }),
    filters: list(16, filter),
    backendRefs: list(16, {
      ...object(
        {
          ...backend,
          weight: { type: 'integer', format: 'int32', minimum: 0, maximum: 1_000_000, default: 1 },
          filters: list(16, filter),
        },
        'name',
      ),
      ...needsPort,
    }),
    timeouts: object({ request: { type: 'string' }, backendRequest: { type: 'string' } }),
  }),
  ...rules([
    'RequestRedirect filter must not be used together with backendRefs',
    '(has(self.backendRefs) && size(self.backendRefs) > 0) ? (!has(self.filters) || self.filters.all(f, !has(f.requestRedirect))): true',
  ]),
};

export const httpRoute: JsonSchema = {
  ...object(
    {
      spec: {
        ...object({
          parentRefs: list(32, parentRef),
          hostnames: list(16, hostname),
          rules: list(16, rule, { default: [{ matches: EVERYTHING }] }),
        }),
        description: 'The Gateways that it belongs to, and where their requests go by host, path, headers and weight.',
      },
      status: object(
        {
          parents: list(
            32,
            object({ parentRef, controllerName: text(253), conditions }, 'parentRef', 'controllerName'),
          ),
        },
        'parents',
      ),
    },
    'spec',
  ),
  description: 'HTTPRoute leads HTTP requests that come in by a Gateway to Services.',
};
