import { getOrInsert, memoized } from '../../../../protocol/collections.ts';
import { deepEqual, sortedEntries } from '../../../apimachinery/equality.ts';
import { duplicate, type FieldError, forbidden, invalid, required } from '../../../apimachinery/field.ts';
import type { CelEnvironment } from '../../cel/environment.ts';
import { celModule } from '../../cel/lazy.ts';
import { type CelError, type CelProgram, isCelError } from '../../cel/program.ts';
import { type Shape, shapeOf } from '../../cel/shape.ts';
import { correlatedItem } from './correlate.ts';
import { additionalSchema, isMap, type JsonSchema, propertyOf, type ValidationRule } from './schema.ts';

/** Whether the schema has a validation rule at any depth. */
const hasRules = memoized((schema: JsonSchema): boolean => {
  const parts = [...Object.values(schema.properties ?? {}), schema.items, additionalSchema(schema)];
  return (
    (schema['x-kubernetes-validations']?.length ?? 0) > 0 || parts.some((part) => part !== undefined && hasRules(part))
  );
});

/** A compiled validation rule. */
interface CompiledRule {
  readonly rule: ValidationRule;
  readonly program: CelProgram | CelError;
  readonly message: CelProgram | CelError | undefined;
  readonly usesOldSelf: boolean;
  /** Undefined if the value's type is unknown. */
  readonly shape: Shape | undefined;
}

/** Compiles the rules of one schema node. */
export function compileRules(schema: JsonSchema, isResource: boolean): readonly CompiledRule[] {
  const own = schema['x-kubernetes-validations'] ?? [];
  const [definite, optional] = [
    environmentOf(schema, isResource, false),
    own.some(isOptional) ? environmentOf(schema, isResource, true) : undefined,
  ];
  return own.map((rule): CompiledRule => {
    const { environment, shape } = (isOptional(rule) ? optional : undefined) ?? definite;
    const program = environment.compile(rule.rule.trim(), 'bool');
    const message =
      rule.messageExpression === undefined ? undefined : environment.compile(rule.messageExpression.trim(), 'string');
    return { rule, program, message, usesOldSelf: !isCelError(program) && program.uses('oldSelf'), shape };
  });
}

const isOptional = ({ optionalOldSelf }: ValidationRule): boolean => optionalOldSelf === true;

function environmentOf(
  schema: JsonSchema,
  isResource: boolean,
  optional: boolean,
): { readonly environment: CelEnvironment; readonly shape: Shape | undefined } {
  const environment = celModule.get().CelEnvironment.create();
  const shape = shapeOf(schema, environment, isResource);
  environment.declareVariable('self', shape?.type ?? 'dyn');
  environment.declareVariable('oldSelf', optional ? `optional<${shape?.type ?? 'dyn'}>` : (shape?.type ?? 'dyn'));
  return { environment, shape };
}

/** The position in the object and its schema at which a rule is evaluated. */
interface RulePlace {
  readonly schema: JsonSchema;
  readonly at: string;
  readonly isResource: boolean;
  /** Whether the update left an enclosing value unchanged. */
  readonly unchanged: boolean;
}

/**
 * The `x-kubernetes-validations` of a schema. Source: kubernetes v1.32
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go.
 * Differs: validation rules have no cost budget.
 */
export class RuleValidator {
  readonly empty: boolean;
  private readonly compiled = new Map<JsonSchema, readonly CompiledRule[]>();
  private readonly schema: JsonSchema;

  constructor(schema: JsonSchema) {
    this.schema = schema;
    this.empty = !hasRules(schema);
  }

  /** `old` is the object before an update. Violations that it already had are ignored (validation ratcheting). */
  validate(object: unknown, old: unknown): readonly FieldError[] {
    if (this.empty) return [];
    const errors: FieldError[] = [];
    this.visit(object, old, { schema: this.schema, at: '', isResource: true, unchanged: false }, errors);
    return errors;
  }

  private visit(value: unknown, old: unknown, place: RulePlace, errors: FieldError[]): void {
    const { schema } = place;
    if (value === null || value === undefined || !hasRules(schema)) return;
    const unchanged = place.unchanged || (old !== undefined && deepEqual(value, old));
    if (schema['x-kubernetes-validations']?.length) this.check(value, old, { ...place, unchanged }, errors);
    if (Array.isArray(value)) this.visitList(value, old, { ...place, unchanged }, errors);
    else if (isMap(value)) this.visitMap(value, old, { ...place, unchanged }, errors);
  }

  private visitList(
    list: readonly unknown[],
    old: unknown,
    { schema, at, unchanged }: RulePlace,
    errors: FieldError[],
  ): void {
    const { items } = schema;
    if (items === undefined) return;
    for (const [i, item] of list.entries())
      this.visit(item, correlatedItem(item, schema, old), inside(items, `${at}[${i}]`, unchanged), errors);
  }

  private visitMap(
    map: Readonly<Record<string, unknown>>,
    old: unknown,
    { schema, at, unchanged }: RulePlace,
    errors: FieldError[],
  ): void {
    const correlates = schema['x-kubernetes-map-type'] !== 'atomic' && isMap(old);
    const additional = additionalSchema(schema);
    for (const [key, value] of sortedEntries(map)) {
      const property = propertyOf(schema, key);
      const before = correlates ? old[key] : undefined;
      if (property !== undefined)
        this.visit(value, before, inside(property, at === '' ? key : `${at}.${key}`, unchanged), errors);
      else if (additional !== undefined)
        this.visit(value, before, inside(additional, `${at}[${key}]`, unchanged), errors);
    }
  }

  private check(
    value: unknown,
    old: unknown,
    { schema, at, isResource, unchanged }: RulePlace,
    errors: FieldError[],
  ): void {
    const rules = getOrInsert(this.compiled, schema, () => compileRules(schema, isResource));
    for (const compiled of rules) {
      const optional = isOptional(compiled.rule);
      if (compiled.usesOldSelf ? old === undefined && !optional : unchanged) continue;
      const error = breach(compiled, variablesOf(compiled, value, old, optional), at, schema.type ?? '');
      if (error !== undefined) errors.push(error);
    }
  }
}

function variablesOf(
  { shape, usesOldSelf }: CompiledRule,
  value: unknown,
  old: unknown,
  optional: boolean,
): Readonly<Record<string, unknown>> {
  const make = (json: unknown): unknown => (shape === undefined || json === undefined ? json : shape.valueOf(json));
  if (!usesOldSelf) return { self: make(value) };
  return { self: make(value), oldSelf: optional ? celModule.get().CelEnvironment.optional(make(old)) : make(old) };
}

const inside = (schema: JsonSchema, at: string, unchanged: boolean): RulePlace => ({
  schema,
  at,
  isResource: schema['x-kubernetes-embedded-resource'] === true,
  unchanged,
});

/** Evaluates a rule. Returns its error, or undefined if the rule holds. */
function breach(
  { rule, program, message }: CompiledRule,
  variables: Readonly<Record<string, unknown>>,
  at: string,
  type: string,
): FieldError | undefined {
  const words = (rule.message ?? '').trim() || rule.rule.trim();
  const place = at === '' ? undefined : at;
  if (isCelError(program)) return invalid(place, type, `rule compile error: ${program.message}`);
  const result = program.evaluate(variables);
  if (result === true) return undefined;
  if (isCelError(result)) return invalid(place, type, evaluationWords(result, words));
  const field = `${at}${rule.fieldPath ?? ''}`.replace(/^\./, '');
  return withReason(field === '' ? undefined : field, type, detailOf(rule, message, variables), rule.reason);
}

function evaluationWords({ message }: CelError, rule: string): string {
  if (message.startsWith('no such overload'))
    return `'${message}': call arguments did not match a supported operator, function or macro signature for rule: ${rule}`;
  return `${message} evaluating rule: ${rule}`;
}

function detailOf(
  rule: ValidationRule,
  message: CelProgram | CelError | undefined,
  variables: Readonly<Record<string, unknown>>,
): string {
  const made = message === undefined || isCelError(message) ? undefined : message.evaluate(variables);
  const text = typeof made === 'string' ? made.trim() : '';
  if (text !== '' && !text.includes('\n') && text.length <= 5_000) return text;
  return rule.message ? rule.message.trim() : `failed rule: ${rule.rule.trim()}`;
}

function withReason(at: string | undefined, type: string, detail: string, reason: string | undefined): FieldError {
  switch (reason) {
    case 'FieldValueForbidden':
      return forbidden(at, detail);
    case 'FieldValueRequired':
      return required(at, detail);
    case 'FieldValueDuplicate':
      return duplicate(at, type);
    default:
      return invalid(at, type, detail);
  }
}
