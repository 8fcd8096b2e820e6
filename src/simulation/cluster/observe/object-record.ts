import type { Node, Pod, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { memoized } from '../../../protocol/collections.ts';
import type { Amounts, Cell, NodeSummary, ObjectRecord, PodSummary } from '../../../protocol/index.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { definitionValidationModule } from '../../kinds/apiextensions/lazy.ts';
import { compareVersions } from '../../kinds/apiextensions/version-order.ts';
import type { Definition } from '../../kinds/apiextensions/version.ts';
import { nameAndAge } from '../../kinds/columns.ts';
import { nodeStatusText } from '../../kinds/core/node/printer.ts';
import { summarise } from '../../kinds/core/pod/printer.ts';
import { podCeiling, podRequests, type Resources, resourcesOf } from '../../kinds/core/pod/requests.ts';
import {
  actualSpec,
  countedSpec,
  mayBeResized,
  RESIZE_IN_PROGRESS,
  RESIZE_PENDING,
  resizeCondition,
} from '../../kinds/core/pod/resize-status.ts';
import type { Printer } from '../../kinds/kind.ts';
import { storedKinds } from '../../kinds/registry.ts';

/** Facts about an object that aren't stored in it. */
export interface Circumstances {
  /** When a pod will be evicted from its node. */
  readonly evictedAtUs?: number;
  /** The definition of a custom resource. */
  readonly definition?: Definition;
}

/**
 * Builds the record that the page receives for an object. kubectl's columns and the summaries are computed here, once
 * for each change.
 */
export function recordOf(
  resource: string,
  object: KubeObject,
  { evictedAtUs, definition }: Circumstances = {},
): ObjectRecord {
  const record = { resource, object, cells: cellsOf(printers.get(resource) ?? printerOf(definition), object) };
  if (resource === 'pods') return { ...record, pod: podSummary(object as unknown as Pod, evictedAtUs) };
  if (resource === 'nodes') return { ...record, node: nodeSummary(object as unknown as Node) };
  return record;
}

/** If two API groups have the same resource name, the first one wins, as in kubectl. */
const printers: ReadonlyMap<string, Printer> = new Map(
  storedKinds.map(({ resource, printer }) => [resource, printer] as const).reverse(),
);

export const isBuiltIn = (resource: string): boolean => printers.has(resource);

/** kubectl asks for the version that discovery prefers. */
const printerOf = (definition: Definition | undefined): Printer =>
  definition === undefined ? nameAndAge : customPrinterOf(definition);

const customPrinterOf = memoized(({ spec: { versions } }: Definition): Printer => {
  const [preferred] = versions.filter(({ served }) => served).sort((a, b) => compareVersions(b.name, a.name));
  // The write of the definition has loaded it.
  return preferred === undefined ? nameAndAge : definitionValidationModule.get().customPrinter(preferred);
});

function cellsOf({ columns, row }: Printer, object: KubeObject): Readonly<Record<string, Cell>> {
  const cells: Record<string, Cell> = {};
  row(object).forEach((cell, index) => {
    const { name, priority, format } = columns[index]!;
    if (priority === 0 && format !== 'name') cells[name] = cell;
  });
  return cells;
}

function podSummary(pod: Pod, evictedAtUs: number | undefined): PodSummary {
  const { reason: status, ready, total, restarts } = summarise(pod);
  const isLeaving = evictedAtUs !== undefined && !pod.metadata?.deletionTimestamp;
  return {
    status,
    ready,
    total,
    restarts,
    ...boundsOf(pod.spec ? countedSpec(pod) : noSpec),
    ...(mayBeResized(pod) && resizeOf(pod)),
    ...(isLeaving ? { evictedAtUs } : {}),
  };
}

function resizeOf(pod: Pod): Pick<PodSummary, 'resize'> {
  const condition = resizeCondition(pod, RESIZE_PENDING) ?? resizeCondition(pod, RESIZE_IN_PROGRESS);
  if (!condition) return {};
  const { reason, message = '' } = condition;
  const state = (['Deferred', 'Infeasible', 'Error'] as const).find((known) => known === reason) ?? 'InProgress';
  const [from, to] = [actualSpec(pod), pod.spec!].map((spec) => boundsOf(spec).requests);
  return { resize: { state, from, to, message } };
}

const noSpec: PodSpec = { containers: [] };

const boundsOf = memoized((spec: PodSpec): Pick<PodSummary, 'requests' | 'limits'> => {
  const { milliCpu, memoryBytes } = podCeiling(spec);
  return {
    requests: amountsOf(podRequests(spec)),
    limits: {
      ...(milliCpu === undefined ? {} : { cpuMillicores: milliCpu }),
      ...(memoryBytes === undefined ? {} : { memoryBytes }),
    },
  };
});

function nodeSummary(node: Node): NodeSummary {
  const { allocatable } = node.status ?? {};
  return {
    status: nodeStatusText(node),
    allocatable: amountsOf(resourcesOf(allocatable as Readonly<Record<string, string>> | undefined)),
  };
}

const amountsOf = ({ milliCpu, memoryBytes }: Resources): Amounts => ({ cpuMillicores: milliCpu, memoryBytes });
