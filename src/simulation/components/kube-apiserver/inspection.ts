import type { KubeApiserverInspection } from '../../../protocol/insides/kube-apiserver.ts';
import type { ApiRequest } from '../../apimachinery/request.ts';
import type { ApiServer } from './server.ts';

/** Counts completed requests. */
export class RequestCounts {
  readonly byVerb = new Map<string, number>();
  readonly byCode = new Map<string, number>();
  /** Counts by verb, resource and response code. */
  readonly byRequest = new Map<string, number>();

  /** `request` is absent for non-resource URLs. */
  count(verb: string, code: number, request?: ApiRequest): void {
    add(this.byVerb, verb);
    add(this.byCode, classes[Math.floor(code / 100)] ?? 'other');
    if (request !== undefined) add(this.byRequest, keyOf(request, code));
  }
}

const add = (counts: Map<string, number>, key: string): void => void counts.set(key, (counts.get(key) ?? 0) + 1);

/** Parts in the order of `requestLabels` in discovery/metrics.ts. */
const keyOf = (
  { verb, group, version, resource, subresource = '', namespace = '', name = '' }: ApiRequest,
  code: number,
): string =>
  `${code} ${group} ${resource} ${name !== '' ? 'resource' : namespace !== '' ? 'namespace' : 'cluster'} ${subresource} ${verb} ${version}`;

const classes = ['other', 'other', '2xx', '3xx', '4xx', '5xx'];

export function inspectionOf(server: ApiServer): KubeApiserverInspection {
  const resources = [...server.resources.all()]
    .map(({ qualified, cacher }) => ({
      resource: qualified,
      objects: cacher.shelves.size,
      watchers: cacher.watchers.size,
    }))
    .filter(({ objects, watchers }) => objects > 0 || watchers > 0);
  const webhookRequests = server.admission.webhooks.log.reports();
  return {
    requestsByVerb: Object.fromEntries(server.counts.byVerb),
    requestsByCode: Object.fromEntries(server.counts.byCode),
    readingInFlight: server.reading.taken,
    writingInFlight: server.writing.taken,
    waiting: server.reading.waiting + server.writing.waiting,
    watchers: resources.reduce((sum, { watchers }) => sum + watchers, 0),
    resources,
    clients: clientsOf(server),
    recentRequests: server.recent.reports(),
    ...(webhookRequests.length > 0 && { webhookRequests }),
  };
}

const NAMED_RESOURCES = 2;

function clientsOf({ resources }: ApiServer): KubeApiserverInspection['clients'] {
  const watched = new Map<string, string[]>();
  for (const { kind, cacher } of resources.all())
    for (const component of cacher.watchers.byClient.keys()) {
      const list = watched.get(component) ?? watched.set(component, []).get(component)!;
      if (kind.resource === 'pods') list.unshift(kind.resource);
      else list.push(kind.resource);
    }
  return [...watched].map(([component, all]) => ({
    component,
    count: all.length,
    first: all.slice(0, NAMED_RESOURCES),
  }));
}
