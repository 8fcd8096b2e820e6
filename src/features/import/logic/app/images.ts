import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { isKnownToLack } from '../../../../diagnosis/spec/tools.ts';
import { normalize } from '../../../../simulation/apimachinery/image-name.ts';
import { catalogue } from '../../../../simulation/outside/registry/catalogue.ts';
import { isOfficial } from '../../../../simulation/outside/registry/official.ts';
import { parseReference } from '../../../../simulation/outside/registry/reference.ts';
import { hasOfficialTag } from '../../../../simulation/outside/registry/tags.ts';
import { imageOf } from '../../../../simulation/userland/images/find.ts';
import type { StandInReason } from '../types.ts';

/** Where simulated images are published, besides the catalog. Most of Bitnami's have their own scripts and paths. */
const PUBLISHERS: readonly RegExp[] = [
  /^(public\.ecr\.aws\/(docker\/library|nginx)|mirror\.gcr\.io\/library|registry\.k8s\.io|k8s\.gcr\.io)\//,
  /^(gcr\.io|[a-z-]+\.pkg\.dev)\/google[-_]samples\//,
  /^(docker|quay|ghcr)\.io\/(alpine|dockersamples|grafana|nginxinc|prom|prometheus|stefanprodan|timescale)\//,
  /^(docker|quay)\.io\/(jenkins|keycloak|minio|mysql|postgis|valkey)\//,
  /^docker\.io\/(bitnami\w*\/(nginx|kubectl)|kennethreitz\/httpbin|mccutchen\/go-httpbin)$/,
];

/** Why an image runs as a stand-in, or undefined if its program is simulated. */
export function standInReason(image: string): StandInReason | undefined {
  const full = normalize(image);
  if (imageOf(full).isUnknown) return 'unknown';
  const { host, repository, tag } = parseReference(full);
  const name = `${host}/${repository}`.replace(/^docker\.io\/(library\/)?/, '');
  const entry = catalogue.find((one) => one.repository === name.replace(/^k8s\.gcr\.io/, 'registry.k8s.io'));
  if (!entry && !isOfficial(name) && !PUBLISHERS.some((one) => one.test(`${host}/${repository}`))) return 'publisher';
  if (tag.startsWith('sha256:')) return undefined;
  return (entry?.tags?.test(tag) ?? (name.includes('/') || hasOfficialTag(name, tag))) ? undefined : 'tag';
}

const STORE =
  /(^|[-_])(postgres(ql)?|postgis|pgbouncer|timescaledb|mysql|mariadb|mongo(db)?|redis|valkey|memcached|rabbitmq|kafka|zookeeper|nats|etcd|cassandra|elasticsearch|opensearch|clickhouse|cockroach|couchdb|influxdb|minio|neo4j|db|database)(-server)?$/;

/** Whether an image's name is that of a database, a cache or a queue. */
export const isDataStore = (image = ''): boolean =>
  STORE.test(parseReference(normalize(image)).repository.split('/').at(-1)!);

/** Settings that the simulated programs ignore, or whose file often comes from an agent that doesn't run here. */
const IGNORED_SETTING = /^((POSTGRES|MYSQL|MARIADB)_\w+_FILE|GF_SERVER_HTTP_PORT)=|^(PGPORT|port)=(?!5432)/;

/** Whether a container relies on a setting or a probe's tool that isn't simulated, so that only a stand-in can run it. */
export function needsStandIn(container: Container): boolean {
  const { env = [], args = [], command = [] } = container;
  const settings = [...env.map(({ name, value }) => `${name}=${value}`), ...args, ...command];
  // Before 5.7, WordPress logged in as root by default, and created its database.
  const isOldWordpress = /^wordpress:(4|5\.[0-6])\b/.test(container.image ?? '');
  return isOldWordpress || lacksProbeTool(container) || settings.some((one) => IGNORED_SETTING.test(one));
}

function lacksProbeTool({ image = '', startupProbe, readinessProbe, livenessProbe }: Container): boolean {
  const { programs = {}, otherwise } = imageOf(normalize(image));
  return [startupProbe, readinessProbe, livenessProbe]
    .flatMap((probe) => probe?.exec?.command?.[0] ?? [])
    .some((tool) => !otherwise && !isKnownToLack(image, tool) && !(tool.split('/').at(-1)! in programs));
}
