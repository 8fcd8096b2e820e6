import type { JsonSchema, ValidationRule } from '../../../kinds/apiextensions/structural/schema.ts';

/**
 * Schema fragments shared by the Gateway API's CRDs. Source: Gateway API v1.2, apis/v1 (behavior only, with the error
 * messages verbatim).
 */
export const text = (maxLength: number, more: JsonSchema = {}): JsonSchema => ({
  type: 'string',
  minLength: 1,
  maxLength,
  ...more,
});
export const list = (maxItems: number, items: JsonSchema, more: JsonSchema = {}): JsonSchema => ({
  type: 'array',
  maxItems,
  items,
  ...more,
});
export const object = (
  properties: NonNullable<JsonSchema['properties']>,
  ...required: readonly string[]
): JsonSchema => ({
  type: 'object',
  properties,
  ...(required.length > 0 ? { required } : {}),
});
export const choice = (...values: readonly string[]): JsonSchema => ({ type: 'string', enum: values });
export const rules = (...all: readonly (readonly [message: string, rule: string])[]): JsonSchema => ({
  'x-kubernetes-validations': all.map(([message, rule]): ValidationRule => ({ message, rule })),
});

const SUBDOMAIN = '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*';
export const hostname = text(253, { pattern: `^(\\*\\.)?${SUBDOMAIN}$` });
export const sectionName = text(253, { pattern: `^${SUBDOMAIN}$` });
export const namespace = text(63, { pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$' });
export const group: JsonSchema = { type: 'string', maxLength: 253, pattern: `^$|^${SUBDOMAIN}$` };
export const kind = text(63, { pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$' });
export const name = text(253);
export const port: JsonSchema = { type: 'integer', format: 'int32', minimum: 1, maximum: 65_535 };
export const headerName = text(256, { pattern: "^[A-Za-z0-9!#$%&'*+\\-.^_\\x60|~]+$" });

export const labelSelector: JsonSchema = object({
  matchLabels: { type: 'object', additionalProperties: { type: 'string' } },
  matchExpressions: {
    type: 'array',
    items: object(
      { key: { type: 'string' }, operator: { type: 'string' }, values: { type: 'array', items: { type: 'string' } } },
      'key',
      'operator',
    ),
  },
});

export const conditions: JsonSchema = list(
  8,
  object(
    {
      type: text(316),
      status: choice('True', 'False', 'Unknown'),
      reason: text(1024),
      message: { type: 'string', maxLength: 32_768 },
      observedGeneration: { type: 'integer', format: 'int64', minimum: 0 },
      lastTransitionTime: { type: 'string', format: 'date-time' },
    },
    'type',
    'status',
    'reason',
    'message',
    'lastTransitionTime',
  ),
  { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['type'] },
);

/** The default status of an object that no controller has reconciled yet. */
export const waiting = (...types: readonly string[]): JsonSchema => ({
  default: {
    conditions: types.map((type) => ({
      type,
      status: 'Unknown',
      reason: 'Pending',
      message: 'Waiting for controller',
      lastTransitionTime: '1970-01-01T00:00:00Z',
    })),
  },
});
