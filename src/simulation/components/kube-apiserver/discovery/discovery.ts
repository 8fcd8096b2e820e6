import { getOrInsert } from '../../../../protocol/collections.ts';
import { apiVersionOf } from '../../../apimachinery/group.ts';
import type { NonResourceRequest, NonResourceResponse } from '../../../apimachinery/request.ts';
import { serviceUnavailable } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import type { Release } from '../../../versions/index.ts';
import type { Extension } from '../aggregator/extensions.ts';
import { refuse } from '../non-resource.ts';
import type { ApiServer } from '../server.ts';
import { apiGroup, apiGroupDiscoveryList, apiGroupList, apiResourceList, apiVersions } from './documents.ts';
import { health, text } from './health.ts';
import { openApiModule } from './lazy.ts';
import { apiFeaturesModule } from '../lazy.ts';
import { aggregatedResources, laterResources } from './unmodelled.ts';
import { servedGroups, type ServedGroup, type ServedVersion } from './resources.ts';
import { serverVersion } from './version.ts';
import { laterDescriptionsModule, laterSchemasModule } from '../../../kinds/schema/lazy.ts';

const HANDLE_US = 60;

/** Serves the API server's discovery, health and version endpoints. */
export class Discovery {
  private known: readonly ServedGroup[] = [];
  private knownExtensions = '';
  private knownGeneration = -1;
  private readonly specs = new Map<string, object>();
  private readonly server: ApiServer;

  constructor(server: ApiServer) {
    this.server = server;
  }

  *handle(request: NonResourceRequest): Process<NonResourceResponse> {
    yield HANDLE_US;
    if (!this.server.access.open) yield* this.server.access.waitUntilOpen();
    const starting = /^\/apis\b/.test(request.path) && this.server.extensions.prepare();
    if (starting) yield* starting;
    const refusal = refuse(this.server.access, request);
    if (refusal === undefined && request.path.includes('openapi'))
      for (const module of [
        openApiModule,
        ...(this.release.hasSchemaChanges ? [laterSchemasModule, laterDescriptionsModule] : []),
      ])
        yield* module.load();
    const response = refusal ? json(refusal, 'application/json', refusal.code) : yield* this.answer(request);
    this.server.counts.count('get', response.code);
    return response;
  }

  private get groups(): readonly ServedGroup[] {
    const { resources } = this.server;
    const extensions = this.server.extensions.all();
    const key = JSON.stringify(extensions);
    if (resources.generation !== this.knownGeneration || key !== this.knownExtensions) {
      this.knownExtensions = key;
      const simulated = aggregatedResources(this.release).filter(({ group, version }) =>
        extensions.some((one) => one.isAvailable && one.group === group && one.version === version),
      );
      this.known = servedGroups(resources.kinds(), [...laterResources(this.release), ...simulated], this.release);
      this.knownGeneration = resources.generation;
      this.specs.clear();
    }
    return this.known;
  }

  private *answer({ path, accept, search }: NonResourceRequest): Process<NonResourceResponse> {
    const parts = path.split('/').filter((part) => part !== '');
    switch (parts[0]) {
      case 'api':
      case 'apis':
        return this.apis(parts, accept);
      case 'openapi':
        return this.openApi(parts, accept);
      case 'version':
        return parts.length === 1 ? indented(serverVersion(this.release)) : missing();
      case 'healthz':
      case 'livez':
      case 'readyz':
        return yield* health(parts, String(search ?? ''), () => this.checkEtcd());
      case 'metrics':
        return parts.length === 1 ? (yield* apiFeaturesModule.load()).serverMetrics(this.server) : missing();
      case undefined:
        return json({ paths: this.paths() });
      default:
        return missing();
    }
  }

  private *checkEtcd(): Process<boolean> {
    return this.server.self.engine.leniency.ignoresRecoverySettings === true || (yield* this.server.etcd.checkHealth());
  }

  private apis(parts: readonly string[], accept: string): NonResourceResponse {
    const core = parts[0] === 'api';
    const [name, version] = core ? ['', parts[1]] : [parts[1], parts[2]];
    const all = withExtensions(this.groups, this.server.extensions.all());
    if (parts.length === 1) {
      const aggregated = aggregatedVersion(accept);
      const groups = all.filter((group) => (group.name === '') === core);
      if (aggregated !== undefined)
        return json(
          apiGroupDiscoveryList(aggregated, groups),
          `application/json;g=apidiscovery.k8s.io;v=${aggregated};as=APIGroupDiscoveryList`,
        );
      return json(core ? apiVersions(this.address) : apiGroupList(all));
    }
    const group = all.find((one) => one.name === name);
    if (group === undefined) return missing();
    if (!core && version === undefined) return json(apiGroup(group));
    const served = group.versions.find((one) => one.version === version);
    if (served?.isStale)
      return json(serviceUnavailable('the server is currently unable to handle the request'), undefined, 503);
    return served === undefined || parts.length > (core ? 2 : 3) ? missing() : json(apiResourceList(name!, served));
  }

  private openApi(parts: readonly string[], accept: string): NonResourceResponse {
    if (parts[1] === 'v2' && parts.length === 2) return this.openApiV2(accept);
    if (parts[1] !== 'v3') return missing();
    if (parts.length === 2) return json(openApiModule.get().openApiIndex(this.groups, this.release));
    const core = parts[2] === 'api';
    const name = core ? '' : parts[3];
    const version = core ? parts[3] : parts[4];
    const served = this.groups.find((group) => group.name === name)?.versions.find((one) => one.version === version);
    if (served === undefined) return missing();
    return json(this.spec(name!, served));
  }

  private spec(group: string, served: ServedVersion): object {
    const key = apiVersionOf({ group, version: served.version });
    return getOrInsert(this.specs, key, () => openApiModule.get().openApiSpec(group, served, this.release));
  }

  /** The JSON document is complete. The protobuf one has only a version and title, because its clients can use v3. */
  private openApiV2(accept: string): NonResourceResponse {
    const { OPENAPI_V2_CONTENT_TYPE, OPENAPI_V2_PROTOBUF, openApiV2Document, openApiV2Protobuf } = openApiModule.get();
    if (accept.includes(OPENAPI_V2_PROTOBUF))
      return { code: 200, contentType: OPENAPI_V2_CONTENT_TYPE, body: openApiV2Protobuf(this.release) };
    return json(
      openApiV2Document(
        this.groups.flatMap(({ name, versions }) => versions.map((served) => this.spec(name, served))),
        this.release,
      ),
    );
  }

  private paths(): string[] {
    const versions = this.groups.flatMap(({ name, versions: all }) =>
      name === '' ? ['/api', '/api/v1'] : [`/apis/${name}`, ...all.map(({ version }) => `/apis/${name}/${version}`)],
    );
    return [
      ...versions,
      '/apis',
      '/healthz',
      '/livez',
      '/metrics',
      '/openapi/v2',
      '/openapi/v3',
      '/readyz',
      '/version',
    ];
  }

  private get release(): Release {
    return this.server.self.release;
  }

  private get address(): string {
    return `${this.server.options.advertiseAddress ?? '172.18.0.2'}:6443`;
  }
}

/** Adds the versions whose resources are unknown, because their server is unavailable or isn't simulated. */
function withExtensions(groups: readonly ServedGroup[], extensions: readonly Extension[]): readonly ServedGroup[] {
  const byName = new Map(groups.map(({ name, versions }) => [name, versions]));
  for (const { group, version, isAvailable } of extensions) {
    const versions = byName.get(group) ?? [];
    if (!versions.some((one) => one.version === version))
      byName.set(group, [...versions, { version, resources: [], isStale: !isAvailable }]);
  }
  return [...byName].map(([name, versions]) => ({ name, versions }));
}

const json = (body: object, contentType = 'application/json', code = 200): NonResourceResponse => ({
  code,
  contentType,
  body,
});
const indented = (body: object): NonResourceResponse => ({
  code: 200,
  contentType: 'application/json',
  body: JSON.stringify(body, null, 2),
});

/** A 404 is plain text outside the API, and inside it for an unknown group. */
function missing(): NonResourceResponse {
  return text(404, '404 page not found\n');
}

function aggregatedVersion(accept: string): 'v2' | 'v2beta1' | undefined {
  for (const one of accept.split(',')) {
    if (!one.includes('as=APIGroupDiscoveryList')) continue;
    if (/;v=v2(;|$)/.test(one.trim())) return 'v2';
    if (one.includes('v=v2beta1')) return 'v2beta1';
  }
  return undefined;
}
