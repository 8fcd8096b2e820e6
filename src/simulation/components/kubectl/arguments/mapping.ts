import type { Process } from '../../../engine/index.ts';
import { kindByKind, kindByName, kindByResource, kinds } from '../../../kinds/registry.ts';
import { reviewKinds } from '../../../kinds/review/kinds.ts';
import { fail } from '../errors.ts';
import type { Session } from '../session.ts';
import { findCustom, knownCustom } from './discovered.ts';

/** A resource's API location and names, as kubectl sees them. A Kind satisfies this interface. */
export interface Mapping {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly kind: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  readonly subresources: readonly string[];
}

/** 'deployment.apps' or 'pod': the lower-case kind as kubectl prints it before a slash. */
export function printedKind(mapping: Mapping): string {
  const kind = mapping.kind.toLowerCase();
  return mapping.group === '' ? kind : `${kind}.${mapping.group}`;
}

export const groupResourceOf = (mapping: Mapping): string =>
  mapping.group === '' ? mapping.resource : `${mapping.resource}.${mapping.group}`;

/** Resolves a resource name from the command line, or fails with kubectl's error if the server has none. */
export function* mappingOf(session: Session, name: string): Process<Mapping> {
  const [resource, ...group] = name.split('.');
  const where = group.length > 0 && session.release.has('NamesMissingGroup') ? ` in group "${group.join('.')}"` : '';
  return (yield* findMapping(session, name)) ?? fail(`the server doesn't have a resource type "${resource}"${where}`);
}

/** Resolves a name qualified with a non-preferred version to the preferred one, as kubectl's mapper does. */
function inOlderVersion(name: string): Mapping | undefined {
  const [, bare, version, group] = /^([^.]+)\.(v\d\w*)\.(.+)$/.exec(name) ?? [];
  return bare !== undefined && `${group}/${version}` === 'autoscaling/v1' ? kindByName(`${bare}.${group}`) : undefined;
}

/** Like `mappingOf`, but returns undefined instead of failing. */
export function* findMapping(session: Session, name: string): Process<Mapping | undefined> {
  warnOfNamesakes(session, name.toLowerCase());
  return kindByName(name) ?? inOlderVersion(name) ?? (yield* customMapping(session, name));
}

const warned = new WeakSet<Session>();

/** Source: client-go restmapper/shortcut.go, expandResourceShortcut. */
function warnOfNamesakes(session: Session, name: string): void {
  const [, ...others] = kinds.filter(({ shortNames }) => shortNames.includes(name));
  if (others.length === 0 || warned.has(session)) return;
  warned.add(session);
  for (const other of others)
    session.err(`Warning: short name "${name}" could also match lower priority resource ${groupResourceOf(other)}\n`);
}

/** The mapping of an object's type, or undefined when the server serves none. A wholly lower-case kind is found too. */
export function* mappingOfType(
  session: Session,
  group: string,
  version: string,
  kind: string,
): Process<Mapping | undefined> {
  const known =
    kindByKind(group, kind) ??
    [...kinds, ...reviewKinds].find(
      (one) => one.group === group && (one.kind === kind || one.kind.toLowerCase() === kind),
    );
  if (known?.version === version) return known;
  if (known) return `${group}/${version}` === 'autoscaling/v1' ? { ...known, version } : undefined;
  return yield* findCustom(
    session,
    (one) => one.group === group && one.version === version && (one.kind === kind || one.kind.toLowerCase() === kind),
  );
}

/** Fails for a custom type, for commands that support only built-in types. */
export function requireRegistered({ group, version, kind }: Mapping): void {
  const known =
    kindByKind(group, kind) !== undefined || reviewKinds.some((one) => one.group === group && one.kind === kind);
  if (!known)
    fail(`no kind "${kind}" is registered for version "${group}/${version}" in scheme "pkg/scheme/scheme.go:28"`);
}

/** Returns the mapping of a built-in resource, such as an owner reference's or a scale target's. */
export const builtIn = (group: string, resource: string): Mapping => kindByResource(group, resource)!;

function* customMapping(session: Session, name: string): Process<Mapping | undefined> {
  const lower = name.toLowerCase();
  return yield* findCustom(session, (mapping) => namesOf(mapping).includes(lower));
}

function namesOf(mapping: Mapping): string[] {
  const bare = [mapping.resource, mapping.singular, mapping.kind.toLowerCase(), ...mapping.shortNames];
  return bare.flatMap((name) => [name, `${name}.${mapping.group}`, `${name}.${mapping.version}.${mapping.group}`]);
}

const groupOrder = ['', 'apps', 'autoscaling', 'batch'];

/** The resources of a category such as `all`, in the order of discovery; empty when it is no category. */
export function* categoryMembers(session: Session, category: string): Process<Mapping[]> {
  const rank = (mapping: Mapping): number => (groupOrder.indexOf(mapping.group) + 100) % 100;
  const builtIn = kinds
    .filter((kind) => kind.categories.includes(category))
    .sort((a, b) => rank(a) - rank(b) || (a.resource < b.resource ? -1 : a.resource > b.resource ? 1 : 0));
  const known = yield* knownCustom(session);
  // List each resource only in its preferred version, which comes first.
  const custom = known.filter(
    (one, i) =>
      one.categories.includes(category) &&
      known.findIndex(({ group, resource }) => group === one.group && resource === one.resource) === i,
  );
  return [...builtIn, ...custom];
}
