import { memoized } from '../../../protocol/collections.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Table, TableColumnDefinition, TableRow } from '../../apimachinery/request.ts';
import type { Printer } from '../../kinds/kind.ts';
import { withManagedFields } from './field-manager/present.ts';
import type { Scope } from './scope.ts';

const columnsOf = memoized((printer: Printer): readonly TableColumnDefinition[] =>
  printer.columns.map(({ name, type, format, description, priority }) => ({
    name,
    type,
    format: format ?? (name === 'Name' ? 'name' : ''),
    description,
    priority,
  })),
);

/**
 * Converts objects to a server-side Table. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/endpoints/handlers/response.go, asTable.
 */
export function tableOf(
  printer: Printer,
  objects: readonly KubeObject[],
  metadata: Table['metadata'],
  nowUs: number,
  scope: Scope,
): Table {
  const rows = objects.map((object): TableRow => ({
    cells: printer.row(object, nowUs),
    ...rowObject(object, scope),
  }));
  return { kind: 'Table', apiVersion: 'meta.k8s.io/v1', metadata, columnDefinitions: columnsOf(printer), rows };
}

function rowObject(object: KubeObject, { query: { includeObject: include }, release }: Scope): { object?: KubeObject } {
  if (include === 'None') return {};
  return { object: include === 'Object' ? withManagedFields(object, release) : partialMetadata(object) };
}

/** Returns one object in the form that the client accepts. */
export function presentOne(
  scope: Scope,
  object: KubeObject,
  nowUs: number,
  printer: Printer = scope.resource.kind.printer,
): unknown {
  const { request } = scope;
  if (request.accept === 'partial-metadata') return partialMetadata(object);
  if (request.accept !== 'table') return object;
  return tableOf(printer, [object], { resourceVersion: object.metadata.resourceVersion }, nowUs, scope);
}

/** Returns only an object's metadata. */
export function partialMetadata(object: KubeObject): KubeObject {
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata: object.metadata };
}
