import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { HeadlessCluster, KubeObject } from '../../../session/index.ts';
import { claimsOf } from './workloads.ts';

/** Images that keep their own data, so that a second replica is a separate database unless it's set up to replicate. */
const DATABASES =
  `postgres postgresql postgis pgvector timescaledb timescaledb-ha spilo mysql mysql-server mariadb percona
  percona-server mssql mssql-server oracle-xe oracle-free db2 cockroach mongo mongodb mongodb-community-server couchdb
  couchbase cassandra scylla neo4j arangodb rethinkdb redis redis-stack redis-stack-server valkey keydb dragonfly memcached
  etcd zookeeper cp-zookeeper consul vault kafka cp-kafka redpanda rabbitmq nats activemq activemq-artemis mosquitto
  eclipse-mosquitto elasticsearch opensearch solr meilisearch typesense qdrant weaviate milvus clickhouse
  clickhouse-server influxdb questdb prometheus minio`.split(/\s+/);

const DATABASE_NAME = /(^|-)(db|database)$/;

/** For `kubernetes-zookeeper-3:1.0`: that name without its tag, `kubernetes-zookeeper` and `zookeeper`. */
export function productNamesOf(image: string): [name: string, product: string, suffix: string] {
  const [name = '', folder] = image
    .replace(/@.*/, '')
    .replace(/:[^/]*$/, '')
    .split('/')
    .reverse();
  const product = name === 'server' ? (folder ?? name) : name.replace(/-?\d[\d.]*(-.*)?$|-(alpine|photon)$/, '');
  return [name, product, product.split('-').at(-1)!];
}

/** Also matches names such as `postgresql-15`, `mssql/server` and `catalog-db`, but not `redis-exporter`. */
export function isDatabase(image: string): boolean {
  const names = productNamesOf(image);
  return names.some((one) => DATABASES.includes(one)) || DATABASE_NAME.test(names[0]);
}

/** The default ports of common databases and message brokers. */
const DATABASE_PORTS = [1433, 2181, 2379, 3306, 5432, 5672, 6379, 9042, 9092, 9200, 27_017];

/** Whether an unlisted image seems to be a database. `django-postgres` may be a client, so it needs a database's port. */
export function runsDatabase({ image = '', ports = [] }: Container): boolean {
  const listens = ports.some(({ containerPort }) => DATABASE_PORTS.includes(containerPort));
  return listens || DATABASE_NAME.test(productNamesOf(image)[0]);
}

/** The image of the pod's first container that is a known database, cache or message broker. */
export const databaseOf = ({ spec }: KubeObject): string | undefined =>
  (spec.containers as Container[]).map(({ image = '' }) => image).find(isDatabase);

/** The name of the pod's first claim that only one node can write to. */
export const singleWriterClaimOf = (cluster: HeadlessCluster, pod: KubeObject): string | undefined =>
  claimsOf(cluster, pod).find(({ spec }) => !spec.accessModes.some((mode: string) => mode.endsWith('Many')))?.metadata
    .name;

/** Whether all replicas mount the same such claim, which keeps them on one node. */
export const sharesSingleWriterClaim = (cluster: HeadlessCluster, workload: KubeObject): boolean =>
  singleWriterClaimOf(cluster, { ...workload, spec: workload.spec.template.spec }) !== undefined;

/** The name of the workload's first claim template, unless its replicas also share a disk. */
export const claimTemplateOf = (cluster: HeadlessCluster, workload: KubeObject | undefined): string | undefined =>
  workload?.kind === 'StatefulSet' && !sharesSingleWriterClaim(cluster, workload)
    ? workload.spec.volumeClaimTemplates?.[0]?.metadata.name
    : undefined;

/** Whether a copy of the pod would be a separate database, or would have no disk that it can use. */
export const isSingleInstance = (cluster: HeadlessCluster, pod: KubeObject, workload?: KubeObject): boolean =>
  databaseOf(pod) !== undefined ||
  (singleWriterClaimOf(cluster, pod) !== undefined && !claimTemplateOf(cluster, workload));
