import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { kindByName } from '../../../kinds/registry.ts';
import { fail, type Failure, KubectlError } from '../errors.ts';
import { type ManifestObject, readManifests } from '../manifest/read.ts';
import { placeOf, type Session } from '../session.ts';
import { categoryMembers, type Mapping, mappingOf } from './mapping.ts';
import type { Flags } from './parse.ts';

/** An object, or a list of objects, that a command line refers to. */
export interface Target {
  readonly mapping: Mapping;
  /** '' for all namespaces and for cluster-scoped resources. */
  readonly namespace: string;
  /** If absent, the target is every object that matches the selectors. */
  readonly name?: string;
  readonly subresource?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** The object from the file, if the target came from one. */
  readonly manifest?: ManifestObject;
}

/** An object that was read from the server for a target. */
export interface Info {
  readonly mapping: Mapping;
  readonly namespace: string;
  readonly name: string;
  readonly object: KubeObject;
  readonly manifest?: ManifestObject;
}

export interface Targets {
  readonly targets: readonly Target[];
  readonly failures: readonly Failure[];
  /** True if one object was requested by name, so it's printed by itself instead of in a list. */
  readonly single: boolean;
}

interface TargetOptions {
  /** Whether a type without names means all its objects. Defaults to true. */
  readonly allowAll?: boolean;
  /**
   * If true, `--all` is a match-everything selector that conflicts with `--selector` and names. Otherwise it only
   * replaces missing names.
   */
  readonly allOrSelector?: boolean;
  /** True if `--selector` has a different meaning for this command. */
  readonly noSelector?: boolean;
}

const NOTHING_GIVEN = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`;

/**
 * Resolves the targets from the arguments and `-f`, `-l`, `--field-selector`, `-A` and `--all`. Source: cli-runtime
 * resource/builder.go.
 */
export function* targetsOf(
  session: Session,
  args: readonly string[],
  flags: Flags,
  options: TargetOptions = {},
): Process<Targets> {
  const files = [...flags.list('filename'), ...(flags.text('kustomize') === '' ? [] : [flags.text('kustomize')])];
  if (files.length > 0) return yield* targetsOfFiles(session, args, flags);
  if (args.length === 0 && selecting(flags, options)) fail('at least one resource must be specified to use a selector');
  if (args.length === 0) throw new KubectlError(`error: ${NOTHING_GIVEN}`);
  const labelSelector = (options.noSelector ? '' : flags.text('selector')) || undefined;
  if (options.allOrSelector && labelSelector !== undefined && flags.bool('all'))
    fail("setting 'all' parameter but found a non empty selector. ");
  const fieldSelector = flags.text('field-selector') || undefined;
  const namespace = flags.bool('all-namespaces') ? '' : session.namespace;
  const named = yield* namedTargets(session, args, namespace);
  if (named.some((target) => target.name !== undefined)) {
    const selected =
      labelSelector !== undefined ||
      fieldSelector !== undefined ||
      (options.allOrSelector === true && flags.bool('all'));
    if (selected)
      fail(
        args[0].includes('/')
          ? 'selectors and the all flag cannot be used when passing resource/name arguments'
          : 'name cannot be provided when a selector is specified',
      );
    if (flags.bool('all-namespaces') && named.some((target) => target.mapping.namespaced))
      fail('a resource cannot be retrieved by name across all namespaces');
    return { targets: named, failures: [], single: named.length === 1 };
  }
  if (options.allowAll === false && !labelSelector && !fieldSelector && !flags.bool('all'))
    fail('resource(s) were provided, but no name was specified');
  return { targets: named.map((target) => ({ ...target, labelSelector, fieldSelector })), failures: [], single: false };
}

const selecting = (flags: Flags, { allOrSelector = false }: TargetOptions): boolean =>
  (allOrSelector && flags.bool('all')) || flags.text('selector') !== '' || flags.text('field-selector') !== '';

function* targetsOfFiles(session: Session, args: readonly string[], flags: Flags): Process<Targets> {
  if (args.length > 0)
    fail(`when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well`);
  const { objects, failures } = yield* readManifests(session, flags);
  const targets = objects.map((manifest) => ({
    mapping: manifest.mapping,
    namespace: manifest.namespace,
    name: manifest.name,
    manifest,
  }));
  return { targets, failures, single: objects.length === 1 && failures.length === 0 };
}

/** `pods`, `pods,svc`, `pod a b`, `pod/a svc/b`. */
function* namedTargets(session: Session, args: readonly string[], namespace: string): Process<Target[]> {
  if (args.some((arg) => arg.includes('/'))) return yield* slashTargets(session, args, namespace);
  const mappings = yield* mappingsOf(session, args[0]);
  const names = args.slice(1);
  const at = (mapping: Mapping): string => (mapping.namespaced ? namespace : '');
  if (names.length === 0) return mappings.map((mapping) => ({ mapping, namespace: at(mapping) }));
  return mappings.flatMap((mapping) => names.map((name) => ({ mapping, namespace: at(mapping), name })));
}

function* slashTargets(session: Session, args: readonly string[], namespace: string): Process<Target[]> {
  const targets: Target[] = [];
  for (const arg of args) {
    const parts = arg.split('/');
    if (parts.length === 1) fail(SLASH_HINT);
    if (parts.length !== 2) fail(`arguments in resource/name form may not have more than one slash`);
    if (parts[0] === '' || parts[1] === '')
      fail('arguments in resource/name form must have a single resource and name');
    const mapping = yield* mappingOf(session, parts[0]);
    targets.push({ mapping, namespace: mapping.namespaced ? namespace : '', name: parts[1] });
  }
  return targets;
}

const SLASH_HINT =
  "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'";

function* mappingsOf(session: Session, list: string): Process<Mapping[]> {
  const mappings: Mapping[] = [];
  for (const name of list.split(',')) {
    const members = kindByName(name) === undefined ? yield* categoryMembers(session, name) : [];
    if (members.length > 0) mappings.push(...members);
    else mappings.push(yield* mappingOf(session, name));
  }
  return mappings.filter((mapping, i) => mappings.indexOf(mapping) === i);
}

/** Reads every target from the server, returning failures alongside the objects found. */
export function* readInfos(session: Session, found: Targets): Process<{ infos: Info[]; failures: Failure[] }> {
  const infos: Info[] = [];
  const failures: Failure[] = [...found.failures];
  for (const target of found.targets) {
    const objects = yield* readTarget(session, target);
    if (isStatusFailure(objects)) failures.push({ status: objects, context: unfound(target, objects) });
    else for (const object of objects as readonly KubeObject[]) infos.push(infoOf(target, object));
  }
  return { infos, failures };
}

/** Returns kubectl's prefix for the server's error when a list fails. Source: cli-runtime resource/selector.go. */
export function unfound(target: Target, { reason }: Status): string {
  if (target.name !== undefined || (reason !== 'NotFound' && reason !== 'BadRequest')) return '';
  const { group, version, resource } = target.mapping;
  if (!target.labelSelector && !target.fieldSelector)
    return `Unable to list "${group}/${version}, Resource=${resource}": `;
  return `Unable to find "${group}/${version}, Resource=${resource}" that match label selector "${target.labelSelector ?? ''}", field selector "${target.fieldSelector ?? ''}": `;
}

const infoOf = (target: Target, object: KubeObject): Info => ({
  mapping: target.mapping,
  namespace: object.metadata.namespace ?? '',
  name: object.metadata.name ?? '',
  object,
  manifest: target.manifest,
});

export function* readTarget(session: Session, target: Target): Process<readonly KubeObject[] | Status> {
  const { mapping, namespace, name, subresource, labelSelector, fieldSelector } = target;
  if (name === undefined) return yield* session.list(mapping, namespace, { labelSelector, fieldSelector });
  const object = subresource
    ? yield* session.send({ ...placeOf(mapping, namespace), verb: 'get', name, subresource })
    : yield* session.get(mapping, namespace, name);
  return isStatusFailure(object) ? object : [object as KubeObject];
}
