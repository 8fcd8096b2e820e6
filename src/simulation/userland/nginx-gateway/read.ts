import type { KubeObject } from '../../apimachinery/meta.ts';
import { addDefaults } from '../../kinds/apiextensions/structural/default.ts';
import type { JsonSchema } from '../../kinds/apiextensions/structural/schema.ts';
import { validateValue } from '../../kinds/apiextensions/structural/validate.ts';

const known = new WeakMap<KubeObject, KubeObject | undefined>();

/**
 * Applies the Gateway API's defaults to an object. Returns undefined if it doesn't fit the schema, which can happen if
 * a user installed a different CRD with the same name.
 */
export function readAs<T extends KubeObject>(object: T, schema: JsonSchema): T | undefined {
  if (!known.has(object)) {
    const whole = addDefaults(object, schema);
    known.set(object, validateValue(whole, schema, '').length === 0 ? whole : undefined);
  }
  return known.get(object) as T | undefined;
}
