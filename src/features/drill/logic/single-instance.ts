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
  return names.some((one) => DATABASES.includes(one)) || /(^|-)(db|database)$/.test(names[0]);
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

/** Whether a copy of the pod would have different data, or couldn't use its disk. */
export const isSingleInstance = (cluster: HeadlessCluster, pod: KubeObject): boolean =>
  (databaseOf(pod) ?? singleWriterClaimOf(cluster, pod)) !== undefined;
