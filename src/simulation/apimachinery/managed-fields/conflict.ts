import { append } from '../../../protocol/collections.ts';
import { quote } from '../go-format.ts';
import { failure, type Status } from '../status.ts';
import type { Manager } from './managers.ts';
import { pathText } from './path-element.ts';
import type { Conflict } from './apply.ts';

/** `"kubectl" using apps/v1`. Source: managedfields/internal/conflict.go, printManager. */
function ownerText({ manager, operation, apiVersion, subresource }: Manager): string {
  const name = subresource === '' ? quote(manager) : `${quote(manager)} with subresource ${quote(subresource)}`;
  return operation === 'Update' ? `${name} using ${apiVersion}` : name;
}

/** Source: managedfields/internal/conflict.go, NewConflictError; apimachinery pkg/api/errors, NewApplyConflict. */
export function applyConflict(conflicts: readonly Conflict[]): Status {
  const causes = conflicts.map(({ owner, path }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${ownerText(owner)}`,
    field: pathText(path),
  }));
  return failure(409, 'Conflict', messageOf(conflicts), { causes });
}

function messageOf(conflicts: readonly Conflict[]): string {
  const [first] = conflicts;
  if (conflicts.length === 1)
    return `Apply failed with 1 conflict: conflict with ${ownerText(first.owner)}: ${pathText(first.path)}`;
  const lines = new Map<string, string[]>();
  for (const { owner, path } of conflicts) append(lines, `conflicts with ${ownerText(owner)}:`, `- ${pathText(path)}`);
  return `Apply failed with ${conflicts.length} conflicts: ${[...lines].flatMap(([heading, paths]) => [heading, ...paths]).join('\n')}`;
}
