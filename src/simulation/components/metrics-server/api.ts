import { compareStrings } from '../../apimachinery/equality.ts';
import { goDuration } from '../../apimachinery/go-format.ts';
import { isSelectorError, parseSelector } from '../../apimachinery/label-selector-parser.ts';
import { everything } from '../../apimachinery/labels.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { addQuantities, bytesQuantity, formatQuantity } from '../../apimachinery/quantity.ts';
import type { ApiRequest, ApiResponse, Table } from '../../apimachinery/request.ts';
import { badRequest, notFound, type Status, unknownPath } from '../../apimachinery/status.ts';
import { formatTime } from '../../apimachinery/time.ts';
import type { SharedInformer } from '../../client-go/index.ts';
import type { Release } from '../../versions/index.ts';
import type { Usage } from './points.ts';
import type { Scraper } from './scraper.ts';

const GROUP = 'metrics.k8s.io';
const API_VERSION = `${GROUP}/v1beta1`;

interface Times {
  readonly timestamp: string;
  readonly window: string;
}

/** Serves metrics.k8s.io from the last scrape. Source: kubernetes-sigs/metrics-server v0.7 pkg/api/{pod,node,table}.go. */
export class MetricsApi {
  private readonly scraper: Scraper;
  private readonly pods: SharedInformer<KubeObject>;
  private readonly nodes: SharedInformer<KubeObject>;

  constructor(scraper: Scraper, pods: SharedInformer<KubeObject>, nodes: SharedInformer<KubeObject>) {
    this.scraper = scraper;
    this.pods = pods;
    this.nodes = nodes;
  }

  answer(request: ApiRequest, nowUs: number, release: Release): ApiResponse<unknown> {
    const { verb, resource, name, namespace = '' } = request;
    if (
      (resource !== 'pods' && resource !== 'nodes') ||
      request.subresource !== undefined ||
      (verb !== 'get' && verb !== 'list')
    )
      return failed(unknownPath(verb, GROUP, resource, name));
    const informer = resource === 'pods' ? this.pods : this.nodes;
    const apiVersion = request.version === 'v1' && release.has('MetricsV1') ? `${GROUP}/v1` : API_VERSION;
    const measure = (object: KubeObject): KubeObject | undefined => {
      const metrics = resource === 'pods' ? this.podMetrics(object, nowUs) : this.nodeMetrics(object, nowUs);
      return metrics && { ...metrics, apiVersion };
    };
    if (verb === 'get') {
      const object = informer.get(namespace, name!);
      const metrics = object && measure(object);
      if (!object) return failed(notFound('', resource, name!));
      if (!metrics) return failed(notFound(GROUP, resource, resource === 'pods' ? `${namespace}/${name}` : name!));
      return { code: 200, body: request.accept === 'table' ? tableOf([metrics]) : metrics };
    }
    const selector = request.query?.labelSelector ? parseSelector(request.query.labelSelector) : everything;
    if (isSelectorError(selector)) return failed(badRequest(selector.error));
    const chosen = [...informer.store.values()].filter(
      ({ metadata }) =>
        (namespace === '' || metadata.namespace === namespace) &&
        selector.matches(metadata.labels ?? {}) &&
        hasFields(metadata, request.query?.fieldSelector),
    );
    const items = chosen
      .sort(byName)
      .map(measure)
      .filter((one) => one !== undefined);
    if (request.accept === 'table') return { code: 200, body: tableOf(items) };
    return {
      code: 200,
      body: {
        kind: resource === 'pods' ? 'PodMetricsList' : 'NodeMetricsList',
        apiVersion,
        metadata: {},
        items,
      },
    };
  }

  /** Returns undefined until every container has metrics. */
  private podMetrics({ metadata, status }: KubeObject, nowUs: number): KubeObject | undefined {
    const keys = this.scraper.pods.get(`${metadata.namespace}/${metadata.name}`);
    if (!keys || status?.phase !== 'Running') return undefined;
    const containers: object[] = [];
    let earliest: Usage | undefined;
    for (const key of keys) {
      const usage = this.scraper.containers.usage(key);
      if (!usage) return undefined;
      containers.push({ name: key.slice(key.lastIndexOf('/') + 1), usage: quantities(usage) });
      if (!earliest || usage.atUs < earliest.atUs) earliest = usage;
    }
    return earliest && { ...head('PodMetrics', metadata, nowUs), ...times(earliest), containers };
  }

  private nodeMetrics({ metadata }: KubeObject, nowUs: number): KubeObject | undefined {
    const usage = this.scraper.nodes.usage(metadata.name!);
    return usage && { ...head('NodeMetrics', metadata, nowUs), ...times(usage), usage: quantities(usage) };
  }
}

const failed = (status: Status): ApiResponse<unknown> => ({ code: status.code ?? 500, body: status });
const quantities = ({ cpuNano, memoryBytes }: Usage): object => ({
  cpu: formatQuantity({ nano: cpuNano, format: 'DecimalSI' }),
  memory: bytesQuantity(memoryBytes),
});
const times = ({ atUs, windowUs }: Usage): Times => ({
  timestamp: formatTime(atUs),
  window: goDuration(Math.floor(windowUs / 1_000) * 1_000),
});

function head(kind: string, { name, namespace, labels }: KubeObject['metadata'], nowUs: number): KubeObject {
  return {
    kind,
    apiVersion: API_VERSION,
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      creationTimestamp: formatTime(nowUs),
      ...(labels === undefined ? {} : { labels }),
    },
  };
}

const byName = (a: KubeObject, b: KubeObject): number =>
  compareStrings(a.metadata.namespace ?? '', b.metadata.namespace ?? '') ||
  compareStrings(a.metadata.name!, b.metadata.name!);

/** Only `metadata.name` and `metadata.namespace` are supported as field selectors. */
function hasFields({ name, namespace }: KubeObject['metadata'], selector = ''): boolean {
  return selector.split(',').every((term) => {
    const match = /^metadata\.(name|namespace)(!?=)=?(.*)$/.exec(term);
    return match === null || ((match[1] === 'name' ? name : namespace) === match[3]) === (match[2] === '=');
  });
}

/** What `kubectl get pods.metrics.k8s.io` prints. */
function tableOf(items: readonly KubeObject[]): Table {
  const column = (name: string, format: string): Table['columnDefinitions'][number] => ({
    name,
    type: 'string',
    format,
    description: name === 'Name' ? 'Name of the resource' : '',
    priority: 0,
  });
  const rows = items.map((item) => {
    const usages = (
      item.containers
        ? (item.containers as { usage: { cpu: string; memory: string } }[]).map(({ usage }) => usage)
        : [item.usage]
    ) as { cpu: string; memory: string }[];
    const sum = (of: 'cpu' | 'memory'): string => usages.reduce((total, usage) => addQuantities(total, usage[of]), '0');
    return { cells: [item.metadata.name!, sum('cpu'), sum('memory'), item.window as string], object: item };
  });
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: {},
    columnDefinitions: [
      column('Name', 'name'),
      column('cpu', 'quantity'),
      column('memory', 'quantity'),
      column('Window', 'duration'),
    ],
    rows,
  };
}
