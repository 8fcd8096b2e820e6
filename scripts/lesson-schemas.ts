import * as z from 'zod/mini';
import { frontMatter, stepBlock } from '../src/features/lesson/logic/schema.ts';
import { descriptions } from './lesson-field-descriptions.ts';

type Json = Record<string, unknown>;

/** A step of a test can also be an action. */
const INCLUDED: Readonly<Record<string, string>> = { steps: 'action' };

/** Parts that several fields use become definitions, instead of being repeated. */
function sharedParts() {
  const registry = z.registry<{ id: string }>();
  const condition = stepBlock.shape.check.def.innerType.def.element;
  registry.add(condition, { id: 'condition' });
  registry.add((condition.shape.not.def.innerType as z.ZodMiniLazy).def.getter(), { id: 'test' });
  registry.add(stepBlock.shape.setup.def.innerType.def.options[0], { id: 'action' });
  return registry;
}

/** Zod can't convert the custom checks of `whole` and `decimal`, but their error parameters state the range. */
function addRange({ zodSchema, jsonSchema }: { zodSchema: z.core.$ZodType; jsonSchema: Json }): void {
  for (const check of zodSchema._zod.def.checks ?? []) {
    const { code, limit } = (check._zod.def as { params?: { code: string; limit: string } }).params ?? {};
    if (code !== 'range' && code !== 'between') continue;
    const [minimum, maximum] = limit!.split('–').map(Number);
    Object.assign(jsonSchema, { type: code === 'range' ? 'integer' : 'number', minimum, maximum });
  }
}

/** Adds a description to each property. `parent` is the field or definition that `schema` belongs to. */
function describe(schema: unknown, parent: string): void {
  if (typeof schema !== 'object' || schema === null) return;
  const { properties = {}, definitions = {}, ...rest } = schema as Record<string, Record<string, Json>>;
  for (const [name, property] of Object.entries(properties)) {
    const description =
      descriptions[`${parent}.${name}`] ?? descriptions[`${INCLUDED[parent]}.${name}`] ?? descriptions[name];
    if (description === undefined) throw new Error(`Add ${parent}.${name} to scripts/lesson-field-descriptions.ts`);
    describe(property, name);
    // Draft 7 ignores everything next to a $ref.
    properties[name] = { description, ...('$ref' in property ? { allOf: [property] } : property) };
  }
  for (const [name, definition] of Object.entries(definitions)) describe(definition, name);
  for (const part of Object.values(rest)) describe(part, parent);
}

function jsonSchemaOf(schema: z.ZodMiniType, name: string, title: string): Json {
  const options = { target: 'draft-7', io: 'input', metadata: sharedParts(), override: addRange } as const;
  // A copy, because Zod uses one object for a schema that appears twice.
  const json = JSON.parse(JSON.stringify(z.toJSONSchema(schema, options))) as Json;
  describe(json, name);
  return { $schema: json['$schema'], title, ...json };
}

/** The files in public/schemas. To update them, run `npx vitest run src/features/lesson/tests/json-schemas.test.ts -u`. */
export const lessonSchemas = () => ({
  'lesson-front-matter.json': jsonSchemaOf(frontMatter, 'front', 'Front matter of a Kubeglass lesson'),
  'lesson-step.json': jsonSchemaOf(stepBlock, 'step', 'Step block of a Kubeglass lesson'),
});
