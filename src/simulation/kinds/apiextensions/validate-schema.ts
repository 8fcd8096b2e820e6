import { sortedEntries } from '../../apimachinery/equality.ts';
import { type FieldError, forbidden, invalid, notSupported, type Path, required } from '../../apimachinery/field.ts';
import { isCelError } from '../cel/program.ts';
import { fieldReference } from './structural/field-reference.ts';
import { goInterface } from './structural/go-interface.ts';
import { prune } from './structural/prune.ts';
import { goRule } from './structural/go-rule.ts';
import { compileRules } from './structural/rules.ts';
import { additionalSchema, isMap, type JsonSchema } from './structural/schema.ts';
import { validateStructural } from './structural/validate-structural.ts';
import { validateValue } from './structural/validate.ts';
import { listErrors } from './validate-lists.ts';

/**
 * Validates the schema of a CRD version. Source: kubernetes v1.32
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go,
 * validateCustomResourceDefinitionValidation.
 */
export function validateSchema(schema: JsonSchema, at: Path): FieldError[] {
  const structural = validateStructural(schema, at);
  const defaults = structural.length > 0 ? [] : defaultErrors(schema, at, true);
  const errors = [
    ...(schema.nullable === true
      ? [forbidden(`${at.toString()}.nullable`, 'nullable cannot be true at the root')]
      : []),
    ...structural,
    ...defaults,
  ];
  const walker = new SchemaWalker(errors.length === 0);
  walker.visit(schema, { at, isRoot: true, noDefaults: undefined, oldSelfForbidden: undefined, logic: false });
  return [...errors, ...walker.schemaErrors, ...walker.ruleErrors];
}

/**
 * Checks that defaults match their schema and have no unknown fields. Source: schema/defaulting/validation.go,
 * ValidateDefaults.
 */
function defaultErrors(schema: JsonSchema, at: Path, isRoot = false): FieldError[] {
  const errors: FieldError[] = [];
  if (schema.default !== undefined) {
    const place = at.child('default');
    if (isMap(schema.default) && prune({ value: schema.default }, { properties: { value: schema } }).unknown.length > 0)
      errors.push(invalid(place, goInterface(schema.default), 'must not have unknown fields'));
    errors.push(
      ...validateValue(schema.default, schema, '').map((error) => ({
        ...error,
        field: `${place.toString()}${error.field === '' || error.field === '<nil>' ? '' : `.${error.field}`}`,
      })),
    );
  }
  if (schema.items !== undefined) errors.push(...defaultErrors(schema.items, at.child('items')));
  for (const [name, property] of sortedEntries(schema.properties))
    if (!isRoot || !metaFields.has(name)) errors.push(...defaultErrors(property, at.child('properties').key(name)));
  return errors;
}

const metaFields = new Set(['metadata', 'kind', 'apiVersion']);
const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];

/** The traversal's position in the schema, and the restrictions that apply there. */
interface Position {
  readonly at: Path;
  readonly isRoot: boolean;
  /** The reason why defaults are forbidden here, if they are. */
  readonly noDefaults: string | undefined;
  /** The enclosing path whose items can't be correlated with old values, which makes `oldSelf` unusable. */
  readonly oldSelfForbidden: Path | undefined;
  /** True inside allOf and the other logical junctors, where rules aren't compiled. */
  readonly logic: boolean;
}

/** Source: the same file, ValidateCustomResourceDefinitionOpenAPISchema. */
class SchemaWalker {
  readonly schemaErrors: FieldError[] = [];
  readonly ruleErrors: FieldError[] = [];
  private readonly compiles: boolean;

  constructor(compiles: boolean) {
    this.compiles = compiles;
  }

  visit(schema: JsonSchema, position: Position): void {
    const before = this.schemaErrors.length;
    this.schemaErrors.push(...standardErrors(schema, position), ...combinationErrors(schema, position.at));
    this.visitParts(schema, position);
    this.schemaErrors.push(...listErrors(schema, position.at), ...ruleTextErrors(schema, position.at));
    const sound = this.schemaErrors.length === before && this.compiles && !position.logic;
    if (sound && schema['x-kubernetes-validations']?.length) this.ruleErrors.push(...ruleErrors(schema, position));
  }

  private visitParts(schema: JsonSchema, position: Position): void {
    const { at } = position;
    const below = (place: Path, change: Partial<Position> = {}): Position => ({
      ...position,
      at: place,
      isRoot: false,
      ...change,
    });
    const additional = additionalSchema(schema);
    if (additional !== undefined) this.visit(additional, below(at.child('additionalProperties')));
    const atomic = schema['x-kubernetes-map-type'] === 'atomic';
    for (const [name, property] of sortedEntries(schema.properties)) {
      const noDefaults = position.isRoot && metaFields.has(name) ? `in top-level ${name}` : position.noDefaults;
      this.visit(
        property,
        below(at.child('properties').key(name), {
          noDefaults,
          oldSelfForbidden: position.oldSelfForbidden ?? (atomic ? at : undefined),
        }),
      );
    }
    for (const name of ['allOf', 'oneOf', 'anyOf'] as const)
      schema[name]?.forEach((one, i) => this.visit(one, below(at.child(name).index(i), { logic: true })));
    if (schema.not !== undefined) this.visit(schema.not, below(at.child('not'), { logic: true }));
    const correlates = schema['x-kubernetes-list-type'] === 'map';
    if (isMap(schema.items))
      this.visit(
        schema.items,
        below(at.child('items'), { oldSelfForbidden: position.oldSelfForbidden ?? (correlates ? undefined : at) }),
      );
  }
}

/** OpenAPI keywords that CRDs don't support. */
const unsupported = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'] as const;

function standardErrors(schema: JsonSchema, { at, noDefaults }: Position): FieldError[] {
  const errors: FieldError[] = [];
  const { type = '' } = schema;
  if (type !== '' && !types.includes(type)) errors.push(notSupported(at.child('type'), type, types));
  if (schema.default !== undefined && noDefaults !== undefined)
    errors.push(forbidden(at.child('default'), `must not be set ${noDefaults}`));
  for (const name of unsupported)
    if ((schema as Readonly<Record<string, unknown>>)[name] !== undefined)
      errors.push(forbidden(at.child(name), `${name} is not supported`));
  if (type === 'null')
    errors.push(forbidden(at.child('type'), 'type cannot be set to null, use nullable as an alternative'));
  if (Array.isArray(schema.items))
    errors.push(forbidden(at.child('items'), 'items must be a schema object and not an array'));
  return errors;
}

function combinationErrors(schema: JsonSchema, at: Path): FieldError[] {
  const errors: FieldError[] = [];
  const { additionalProperties: additional, properties = {} } = schema;
  if (schema.uniqueItems === true)
    errors.push(
      forbidden(
        at.child('uniqueItems'),
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    );
  const closed = additional === false || isMap(additional);
  if (closed && Object.keys(properties).length > 0)
    errors.push(
      forbidden(at.child('additionalProperties'), 'additionalProperties and properties are mutual exclusive'),
    );
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.push(invalid(at.child('x-kubernetes-preserve-unknown-fields'), false, 'must be true or undefined'));
  return errors;
}

const reasons = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];
const hasNewlines = (text: string): boolean => /[\n\r]/.test(text);

function ruleTextErrors(schema: JsonSchema, at: Path): FieldError[] {
  return (schema['x-kubernetes-validations'] ?? []).flatMap((rule, i) => {
    const place = at.child('x-kubernetes-validations').index(i);
    const { message = '', messageExpression = '', fieldPath = '', reason } = rule;
    const text = (rule.rule ?? '').trim();
    const errors: FieldError[] = [];
    if (text === '') errors.push(required(place.child('rule'), 'rule is not specified'));
    else if (message !== '' && message.trim() === '')
      errors.push(invalid(place.child('message'), message, 'message must be non-empty if specified'));
    else if (hasNewlines(message.trim()))
      errors.push(invalid(place.child('message'), message, 'message must not contain line breaks'));
    else if (hasNewlines(text) && message.trim() === '')
      errors.push(required(place.child('message'), 'message must be specified if rule contains line breaks'));
    if (messageExpression !== '' && messageExpression.trim() === '')
      errors.push(required(place.child('messageExpression'), 'messageExpression must be non-empty if specified'));
    if (reason !== undefined && !reasons.includes(reason))
      errors.push(notSupported(place.child('reason'), reason, reasons));
    if (fieldPath !== '' && fieldPath.trim() === '')
      errors.push(invalid(place.child('fieldPath'), fieldPath, 'fieldPath must be non-empty if specified'));
    if (hasNewlines(fieldPath))
      errors.push(invalid(place.child('fieldPath'), fieldPath, 'fieldPath must not contain line breaks'));
    if (fieldPath !== '' && 'problem' in fieldReference(fieldPath, schema))
      errors.push(invalid(place.child('fieldPath'), fieldPath, 'fieldPath must be a valid path'));
    return errors;
  });
}

function ruleErrors(schema: JsonSchema, { at, isRoot, oldSelfForbidden }: Position): FieldError[] {
  return compileRules(schema, isRoot || schema['x-kubernetes-embedded-resource'] === true).flatMap(
    ({ rule, program, message, usesOldSelf }, i) => {
      const place = at.child('x-kubernetes-validations').index(i);
      const errors: FieldError[] = [];
      if (isCelError(program)) errors.push(invalid(place.child('rule'), goRule(rule), program.message));
      if (isCelError(message))
        errors.push(
          invalid(
            place.child('messageExpression'),
            goRule(rule),
            message.message.replace('compilation failed: ', 'messageExpression compilation failed: '),
          ),
        );
      if (usesOldSelf && oldSelfForbidden !== undefined)
        errors.push(
          invalid(
            place.child('rule'),
            rule.rule,
            `oldSelf cannot be used on the uncorrelatable portion of the schema within ${oldSelfForbidden.toString()}`,
          ),
        );
      if (!usesOldSelf && rule.optionalOldSelf !== undefined && !isCelError(program))
        errors.push(
          invalid(
            place.child('optionalOldSelf'),
            rule.optionalOldSelf,
            'may not be set if oldSelf is not used in rule',
          ),
        );
      return errors;
    },
  );
}
