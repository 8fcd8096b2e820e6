import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { SimulationCommand, StandInCommand } from '../../../protocol/commands/commands.ts';
import { MAX_COMMAND_LENGTH } from '../../../protocol/sessions/excess.ts';
import { freshSession, SETTLED_US } from '../../../protocol/sessions/fresh-session.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import {
  type ClusterShape,
  DEFAULT_SHAPE,
  DEFAULT_STARTUP_SECONDS,
  IMPORT_LIMITS,
  type ImportFile,
  type ImportOptions,
  type ImportRefusal,
  type ImportSummary,
  MAX_APP_PODS,
} from './types.ts';
import type { SessionFile } from '../../../protocol/sessions/session-file.ts';
import { type NodeSpec, onVersion } from '../../../protocol/scenarios/topology.ts';
import { compareStrings } from '../../../simulation/apimachinery/equality.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { ZONE_LABEL } from '../../../simulation/apimachinery/well-known.ts';
import { isKind, keyOf, nameOf } from '../../../simulation/cluster/commands/import-objects.ts';
import { type Release, releaseOf } from '../../../simulation/versions/index.ts';
import { admit } from './admit.ts';
import { adaptToControllers, definitionsFor } from './app/controllers.ts';
import { appSetup, type Setup, withUsers } from './app/plan.ts';
import { withPlanned } from './app/stand-ins.ts';
import { idOf } from './app/workloads.ts';
import { forCreation, simulatePodSpecs } from './clean.ts';
import { isDumped } from './dump.ts';
import { type Manifests, manifestsIn } from './files.ts';
import { asksTooMuch, countPods, substitutedLength } from './growth.ts';
import { nodesOfShape } from './node-pools.ts';
import { takeNodes, topologyOf } from './nodes.ts';
import { containersOf, Inventory, podSpecOf } from './objects.ts';
import { inferOwners } from './owners.ts';
import { readAsMeant } from './pasted.ts';
import { addPlaceholders } from './placeholders.ts';
import { expandedLength, type Found, KUBECONFIG_MESSAGE, readObjects } from './read.ts';
import { keepRunning, placePods } from './running.ts';
import { PLACEHOLDER } from './secret-copies.ts';
import { replaceSecrets } from './secrets.ts';
import { simulateStorage } from './storage.ts';
import { versionFor } from './version.ts';
import { secretHiderFor } from './user-files/hide-secrets.ts';
import { repeatedKeyMistakes } from './user-files/repeated-keys.ts';
import { UserFiles } from './user-files/user-files.ts';
import { IS_LESSON, isLessonText } from '../../../protocol/teaching/lesson-text.ts';

/** What an import will do. It holds no value of a Secret. */
export interface ImportPlan {
  readonly summary: ImportSummary;
  /** Its playhead is an estimate of when the pods will have started, and an app's users have results. */
  readonly session: SessionFile;
  readonly startupSeconds: number;
  /** Whether its trial looks for mistakes. */
  readonly isChecked: boolean;
  /** Where each object was found, by `keyOf`. */
  readonly places: ReadonlyMap<string, Omit<Found, 'object'>>;
}

/** ConfigMap values beyond this length, in characters, are replaced if the objects don't fit into a session. */
const MAX_VALUE_LENGTH = 1_000;

/** Used to estimate how long the pods take to start, in virtual time. The controllers' rate limits set the pod rate. */
const START_SECONDS = 45;
const MAX_PROBE_SECONDS = 600;
const PODS_PER_SECOND = 10;

const tooLarge = (limit: keyof typeof IMPORT_LIMITS): ImportRefusal => ({ code: 'too-large', limit });

/**
 * Reads files and decides what to create. It runs no simulation, and bad input is a value, never an exception. Every
 * lazy module must be loaded. `onRead` gets the manifests, unless the files are too large to read.
 */
export function planImport(
  given: readonly ImportFile[],
  options: ImportOptions = {},
  onRead?: (manifests: Manifests) => void,
): ImportPlan | ImportRefusal {
  const excess = excessBeforeParsing(given);
  if (excess) return excess;
  const inventory = new Inventory();
  const { problems } = inventory;
  const manifests = manifestsIn(given, options, problems);
  const { files: texts, hasChart } = manifests;
  onRead?.(manifests);
  const files = options.asWritten ? texts.map((file) => readAsMeant(file, problems)) : texts;
  if (expandedLength(files) > IMPORT_LIMITS.characters) return tooLarge('characters');
  const found = files.flatMap((file) => readObjects(file, problems));
  if (found.some(({ object }) => asksTooMuch(object))) return tooLarge('pods');
  if (found.length > 0) return planObjects(found, { ...manifests, files }, inventory, options);
  const isKubeconfig = problems.some(({ message }) => message === KUBECONFIG_MESSAGE);
  if (hasChart || isKubeconfig) return { code: hasChart ? 'helm-chart' : 'kubeconfig', problems };
  const causes = given.flatMap(wrongFile);
  const explained = new Set<string | undefined>(causes.map(({ path }) => path));
  return { code: 'empty', problems: [...causes, ...problems.filter(({ path }) => !explained.has(path))] };
}

/** Why a file has no objects, where the parser would say nothing or mislead. */
function wrongFile({ path, text }: ImportFile): { readonly path: string; readonly message: string }[] {
  if (text.trim() === '') return [{ path, message: 'is empty' }];
  if (isLessonText(text)) return [{ path, message: IS_LESSON }];
  const hasData = text.split('\n').some((line) => !/^(#|---$|$)/.test(line.trim()));
  return hasData ? [] : [{ path, message: 'is empty except for comments and separators' }];
}

/** Replaces the Secret values, and fills the inventory with the objects that the cluster is to get. */
function takeObjects(
  found: readonly Found[],
  files: readonly ImportFile[],
  inventory: Inventory,
  options: ImportOptions,
) {
  const release = releaseOf(versionFor(found).kubernetesVersion);
  if (!(options.asWritten || options.runsApp) || found.some(isDumped)) {
    const objects = found.map(({ object }) => object);
    if (options.hidesAllCopies) objects.forEach(secretHiderFor(files));
    replaceSecrets(objects);
    admit(found, inventory, release);
    return {};
  }
  const written = new UserFiles(found, files, inventory, { release, without: options.without ?? [] });
  const originals = options.runsApp ? copyOfApp(written.withValues, release, options.shape) : undefined;
  admit([...written.accepted, ...(originals ? definitionsFor(found) : [])], inventory, release);
  written.findMistakes(originals !== undefined);
  return { written, asApp: originals && { originals, inventory, ...adaptToControllers(inventory) } };
}

function planObjects(
  found: readonly Found[],
  { files, used, kustomizations, otherFiles }: Manifests,
  inventory: Inventory,
  options: ImportOptions,
): ImportPlan | ImportRefusal {
  const version = versionFor(found);
  const { written, asApp } = takeObjects(found, files, inventory, options);
  if (containersIn(inventory.objects).some((one) => substitutedLength(one) > MAX_COMMAND_LENGTH))
    return tooLarge('characters');
  const ownNodes = takeNodes(inventory);
  const areOwnNodes = ownNodes.length > 0 && !options.shape;
  if ((options.shape?.nodes ?? ownNodes.length) > IMPORT_LIMITS.nodes) return tooLarge('nodes');
  const nodes = complete(inventory, areOwnNodes ? ownNodes : [], options.shape ?? DEFAULT_SHAPE, written);
  const pods = countPods(inventory, nodes.length, areOwnNodes);
  if (pods > IMPORT_LIMITS.pods) return tooLarge('pods');
  const { objects, added, limitations, problems } = inventory;
  const manifest = written?.serialize(objects.map(forCreation)) ?? serialize(objects.map(forCreation));
  if (manifest.length > MAX_COMMAND_LENGTH) return tooLarge('characters');
  const cluster = {
    nodes: ownNodes.length,
    zones: new Set(ownNodes.flatMap(({ labels }) => labels?.[ZONE_LABEL] ?? [])).size,
  };
  const { standIns = true, startupSeconds = DEFAULT_STARTUP_SECONDS } = options;
  const images = written?.images ?? imagesOf(objects);
  const choices = { chosen: options.chosenStandIns ?? [], unpullable: written?.unpullable ?? [] };
  const setup = asApp
    ? appSetup(topologyOf(nodes, false), { ...asApp, images, ...choices, startupSeconds })
    : plainSetup(inventory, nodes, standIns ? { type: 'stand-in', images, startupSeconds } : undefined);
  const planned = setup.commands.flatMap((one) => (one.type === 'behavior' ? one.behaviors : []));
  const ids = new Set<string | undefined>(objects.map(idOf));
  const behaviors = options.behaviors?.flatMap((own) => (ids.has(own.workload) ? withPlanned(own, planned) : []));
  const commands: SimulationCommand[] = [...setup.commands, { type: 'import', manifest }];
  if (behaviors?.length) commands.splice(-1, 0, { type: 'behavior', behaviors });
  const session = {
    ...freshSession('1', onVersion(setup.topology, version.kubernetesVersion)),
    commands: commands.map((command) => ({ atUs: SETTLED_US, command })),
    playheadUs:
      SETTLED_US + (secondsToStart(objects, setup) + startupSeconds + Math.ceil(pods / PODS_PER_SECOND)) * SECOND_US,
  };
  return {
    summary: {
      ...(setup.app && { app: setup.app }),
      ...(written && { written: written.summary }),
      ...((options.asWritten ?? options.runsApp) && { repeatedKeys: repeatedKeyMistakes(files, used) }),
      found: countKinds(found),
      ...(ownNodes.length > 0 ? { cluster } : {}),
      ...version,
      kustomizations,
      ...(otherFiles.length > 0 ? { otherFiles } : {}),
      images,
      added,
      secretsReplaced: found.filter(({ object }) => isKind(object, 'Secret')).length,
      limitations,
      problems,
    },
    session: withUsers(session, setup.app?.entrances),
    startupSeconds,
    isChecked: options.asWritten ?? asApp !== undefined,
    places: new Map(found.map(({ object, joinedAt: _, ...place }) => [keyOf(nameOf(object)), place])),
  };
}

/** A simulated program can fail its liveness probe, so the cluster opens only once that has had time to restart it. */
function secondsToStart(objects: readonly KubeObject[], { app }: Setup): number {
  const delays = objects
    .flatMap((object) => podSpecOf(object)?.containers ?? [])
    .flatMap(({ image = '', livenessProbe }) => (app?.simulated.includes(image) && livenessProbe) || [])
    .map(
      ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }) =>
        initialDelaySeconds + periodSeconds * (failureThreshold + 1),
    );
  return Math.min(MAX_PROBE_SECONDS, Math.max(START_SECONDS, ...delays));
}

/** Stand-ins without a behavior look up no names, and a dump has its own DNS. */
const plainSetup = (inventory: Inventory, nodes: readonly NodeSpec[], standIns: StandInCommand | undefined): Setup => ({
  topology: topologyOf(nodes, !standIns && !inventory.get('Service', 'kube-system', 'kube-dns')),
  commands: standIns?.images.length ? [standIns] : [],
});

/** An inventory that keeps the values of Secrets, to guess from. Undefined for a large app. */
function copyOfApp(found: readonly Found[], release: Release, shape = DEFAULT_SHAPE): Inventory | undefined {
  const copy = new Inventory();
  admit(found, copy, release);
  return Math.max(countPods(copy, shape.nodes), copy.objects.filter(podSpecOf).length) > MAX_APP_PODS
    ? undefined
    : copy;
}

/** Makes the objects able to run, and returns the cluster's nodes: the dump's own, or else those of the shape. */
function complete(
  inventory: Inventory,
  ownNodes: readonly NodeSpec[],
  shape: ClusterShape,
  written?: UserFiles,
): readonly NodeSpec[] {
  const areOwnNodes = ownNodes.length > 0;
  if (!areOwnNodes) for (const patch of inventory.ofKind('Node')) inventory.delete(patch);
  keepRunning(inventory);
  simulatePodSpecs(inventory);
  inferOwners(inventory, ownNodes.length);
  addPlaceholders(inventory, written?.namespaces);
  placePods(inventory, ownNodes);
  const nodes = areOwnNodes ? ownNodes : nodesOfShape(shape, inventory, written !== undefined);
  simulateStorage(inventory, nodes, areOwnNodes);
  return nodes;
}

/** Parsing a large YAML dump takes seconds, so its nodes and running pods are first counted by their lines. */
function excessBeforeParsing(files: readonly ImportFile[]): ImportRefusal | undefined {
  const count = (pattern: RegExp): number =>
    files.reduce((sum, { text }) => sum + (text.match(pattern)?.length ?? 0), 0);
  if (files.reduce((sum, { text }) => sum + text.length, 0) > IMPORT_LIMITS.characters) return tooLarge('characters');
  if (expandedLength(files) > IMPORT_LIMITS.characters) return tooLarge('characters');
  if (files.length > 1) return undefined;
  if (count(/^(?: {2})?kind: Node\r?$/gm) > IMPORT_LIMITS.nodes) return tooLarge('nodes');
  return count(/^ {2,4}phase: Running\r?$/gm) > IMPORT_LIMITS.pods ? tooLarge('pods') : undefined;
}

function serialize(objects: readonly KubeObject[]): string {
  const whole = JSON.stringify(objects);
  if (whole.length <= MAX_COMMAND_LENGTH) return whole;
  for (const { data = {}, binaryData = {} } of objects.filter((object) => isKind(object, 'ConfigMap'))) {
    for (const key of Object.keys(data)) if (data[key].length > MAX_VALUE_LENGTH) data[key] = PLACEHOLDER;
    for (const key of Object.keys(binaryData)) binaryData[key] = '';
  }
  return JSON.stringify(objects);
}

function countKinds(found: readonly Found[]): ImportSummary['found'] {
  const counts = new Map<string, number>();
  for (const { object } of found)
    if (object.kind !== 'Event') counts.set(object.kind, (counts.get(object.kind) ?? 0) + 1);
  return [...counts]
    .map(([kind, count]) => ({ kind, count }))
    .sort((a, b) => b.count - a.count || compareStrings(a.kind, b.kind));
}

const containersIn = (objects: readonly KubeObject[]): Container[] =>
  objects.flatMap((object) => containersOf(podSpecOf(object) ?? { containers: [] }));

const imagesOf = (objects: readonly KubeObject[]): string[] =>
  [...new Set(containersIn(objects).flatMap(({ image }) => (image ? [image] : [])))].sort(compareStrings);
