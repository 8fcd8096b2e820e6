import type { Definition, DefinitionCondition, DefinitionNames } from '../../../kinds/apiextensions/version.ts';
import { conditionOf, isConditionTrue } from '../../../kinds/apiextensions/version.ts';

/** A definition's names that don't conflict with others in its group, and the resulting conditions. */
export interface Naming {
  readonly acceptedNames: DefinitionNames;
  readonly conditions: readonly DefinitionCondition[];
}

type NamingVerdict = Pick<DefinitionCondition, 'status' | 'reason' | 'message'>;

/** Source: kubernetes v1.32 apiextensions-apiserver pkg/controller/status/naming_controller.go, calculateNamesAndConditions. */
export function calculateNames(definition: Definition, others: readonly Definition[]): Naming {
  const taken = new Taken(others);
  const wanted = definition.spec.names;
  const accepted = definition.status?.acceptedNames ?? { plural: '', kind: '' };
  let verdict: NamingVerdict = { status: 'True', reason: 'NoConflicts', message: 'no conflicts found' };
  const choose = (
    field: 'plural' | 'singular' | 'kind' | 'listKind',
    names: ReadonlySet<string>,
    reason: string,
  ): string | undefined => {
    if (wanted[field] === accepted[field] || !names.has(wanted[field] ?? '')) return wanted[field];
    verdict = { status: 'False', reason, message: `"${wanted[field]}" is already in use` };
    return accepted[field];
  };
  const plural = choose('plural', taken.resources, 'PluralConflict')!;
  const singular = choose('singular', taken.resources, 'SingularConflict');
  const shortNames = chosenShortNames(wanted, accepted, taken);
  if (shortNames.message !== undefined)
    verdict = { status: 'False', reason: 'ShortNamesConflict', message: shortNames.message };
  const kind = choose('kind', taken.kinds, 'KindConflict')!;
  const listKind = choose('listKind', taken.kinds, 'ListKindConflict');
  const { categories } = wanted;
  const names = {
    plural,
    ...(singular ? { singular } : {}),
    ...(shortNames.names?.length ? { shortNames: shortNames.names } : {}),
    kind,
    ...(listKind ? { listKind } : {}),
    ...(categories?.length ? { categories } : {}),
  };
  return {
    acceptedNames: names,
    conditions: [{ type: 'NamesAccepted', ...verdict }, established(definition, verdict)],
  };
}

/** The names used by the other definitions in the group. */
class Taken {
  readonly resources = new Set<string>();
  readonly kinds = new Set<string>();

  constructor(others: readonly Definition[]) {
    for (const { status } of others) {
      const {
        plural,
        singular = '',
        shortNames = [],
        kind,
        listKind = '',
      } = status?.acceptedNames ?? { plural: '', kind: '' };
      for (const name of [plural, singular, ...shortNames]) if (name !== '') this.resources.add(name);
      for (const name of [kind, listKind]) if (name !== '') this.kinds.add(name);
    }
  }
}

function chosenShortNames(
  wanted: DefinitionNames,
  accepted: DefinitionNames,
  taken: Taken,
): { readonly names: readonly string[] | undefined; readonly message?: string } {
  const known = accepted.shortNames ?? [];
  const clashes = (wanted.shortNames ?? [])
    .filter((name) => !known.includes(name) && taken.resources.has(name))
    .map((name) => `"${name}" is already in use`);
  if (clashes.length === 0) return { names: wanted.shortNames };
  return { names: accepted.shortNames, message: clashes.length === 1 ? clashes[0] : `[${clashes.join(', ')}]` };
}

/** Sets at most the "installing" state. Established becomes true only once the resource is served. */
function established(definition: Definition, names: NamingVerdict): DefinitionCondition {
  const { lastTransitionTime: _, ...old } = conditionOf(definition, 'Established') ?? {
    type: 'Established',
    status: 'False' as const,
    reason: 'NotAccepted',
    message: 'not all names are accepted',
  };
  if (old.status === 'True' || names.status !== 'True') return old;
  return {
    type: 'Established',
    status: 'False',
    reason: 'Installing',
    message: 'the initial names have been accepted',
  };
}

/** Returns whether the definition only needs its Established condition set. */
export const awaitsEstablishing = (definition: Definition): boolean =>
  definition.metadata.deletionTimestamp === undefined &&
  isConditionTrue(definition, 'NamesAccepted') &&
  !isConditionTrue(definition, 'Established');
