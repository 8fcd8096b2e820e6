import { canonicalJson } from '../../apimachinery/equality.ts';
import { JsonPathSyntaxError, parseTemplate, type Step } from '../../apimachinery/jsonpath/parse.ts';
import { JsonPathError, walk } from '../../apimachinery/jsonpath/walk.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { parseTime } from '../../apimachinery/time.ts';
import { ageOf } from '../age.ts';
import { nameColumn } from '../columns.ts';
import type { Printer, PrinterColumn } from '../kind.ts';
import { addDefaults } from './structural/default.ts';
import type { DefinitionColumn, DefinitionVersion } from './version.ts';

type Cell = string | number | boolean | null;

/**
 * The columns printed after the name if a version declares none. Source: kubernetes v1.32 apiextensions-apiserver
 * pkg/apiserver/customresource_handler.go, getOrCreateServingInfoFor.
 */
const defaultColumns: readonly DefinitionColumn[] = [
  {
    name: 'Age',
    type: 'date',
    jsonPath: '.metadata.creationTimestamp',
    description:
      'CreationTimestamp is a timestamp representing the server time when this object was created. It is not guaranteed to be set in happens-before order across separate operations. Clients may not set this value. It is represented in RFC3339 form and is in UTC.\n\nPopulated by the system. Read-only. Null for lists. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata',
  },
];

/**
 * Prints a CRD version's additionalPrinterColumns. A cell is null if the object has no suitable value. Source:
 * kubernetes v1.32 apiextensions-apiserver pkg/registry/customresource/tableconvertor/tableconvertor.go.
 */
export function customPrinter({ additionalPrinterColumns, schema }: DefinitionVersion): Printer {
  const asked = additionalPrinterColumns?.length ? additionalPrinterColumns : defaultColumns;
  const columns = asked.map((column) => ({ column, steps: stepsOf(column.jsonPath) }));
  return {
    columns: [nameColumn, ...asked.map(columnOf)],
    row: (object: KubeObject, nowUs) => {
      // The stored object may lack defaults, such as the default status before a controller first updates it.
      const whole = addDefaults(object, schema?.openAPIV3Schema);
      return [object.metadata.name ?? '', ...columns.map(({ column, steps }) => cellOf(column, steps, whole, nowUs))];
    },
  };
}

function columnOf({ name, type, format = '', description, jsonPath, priority = 0 }: DefinitionColumn): PrinterColumn {
  return {
    name,
    type,
    format,
    priority,
    description: description || `Custom resource definition column (in JSONPath format): ${jsonPath}`,
  };
}

/** Parses a column's JSONPath. Returns undefined if it's malformed. */
function stepsOf(jsonPath: string): readonly Step[] | undefined {
  try {
    const [piece] = parseTemplate(`{${jsonPath}}`);
    return piece?.type === 'path' ? piece.steps : undefined;
  } catch (error) {
    if (error instanceof JsonPathSyntaxError) return undefined;
    throw error;
  }
}

/** Splits a path such as `.spec.replicas` into its field names. */
export function fieldsOf(jsonPath: string): readonly string[] {
  return (stepsOf(jsonPath) ?? []).flatMap((step) => (step.type === 'field' ? [step.name] : []));
}

function cellOf(
  { type }: DefinitionColumn,
  steps: readonly Step[] | undefined,
  object: KubeObject,
  nowUs: number | undefined,
): Cell {
  const value = steps && firstAt(steps, object);
  if (value === undefined || value === null) return null;
  switch (type) {
    case 'string':
      return typeof value === 'object' ? canonicalJson(value) : String(value);
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null;
    case 'number':
      return typeof value === 'number' ? value : null;
    case 'boolean':
      return typeof value === 'boolean' ? value : null;
    case 'date':
      return typeof value === 'string' ? dateCell(value, nowUs) : null;
  }
}

function firstAt(steps: readonly Step[], object: KubeObject): unknown {
  try {
    return walk(steps, [object], object)[0];
  } catch (error) {
    if (error instanceof JsonPathError) return undefined;
    throw error;
  }
}

function dateCell(text: string, nowUs: number | undefined): string {
  const us = parseTime(text);
  return Number.isNaN(us) || (nowUs !== undefined && us > nowUs + 2_000_000) ? '<invalid>' : ageOf(text, nowUs);
}
