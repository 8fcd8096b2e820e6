import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { isDatabase, productNamesOf } from './single-instance.ts';

/** A product that stores data in files. */
interface Store {
  /** The names of its images. */
  readonly images: string;
  /** Where its common images keep the data by default, the official image first. */
  readonly paths: string;
  /** The environment variables and flags that move the data. */
  readonly settings?: string;
  /** Set if it's often run as a cache. It then counts only if its configuration matches. */
  readonly persists?: RegExp;
}

const STORES: readonly Store[] = [
  {
    images: 'postgres postgresql postgis pgvector timescaledb timescaledb-ha spilo',
    paths: '/var/lib/postgresql/data /var/lib/postgresql /bitnami/postgresql /var/lib/pgsql/data /home/postgres/pgdata',
    settings: 'PGDATA POSTGRESQL_DATA_DIR -D',
  },
  {
    images: 'mysql mysql-server mariadb percona percona-server',
    paths: '/var/lib/mysql /bitnami/mysql /bitnami/mariadb',
    settings: '--datadir',
  },
  {
    images: 'mongo mongodb mongodb-community-server percona-server-mongodb',
    paths: '/data/db /bitnami/mongodb',
    settings: '--dbpath',
  },
  {
    images: 'redis redis-stack redis-stack-server valkey keydb dragonfly',
    paths: '/data /bitnami/redis/data /bitnami/valkey/data',
    settings: '--dir',
    persists: /^[^#\n]*(appendonly[ ="']+yes|\bsave[ ="']+\d|AOF_ENABLED=yes)/m,
  },
  { images: 'nats', paths: '/tmp/nats /data', settings: '--store_dir -sd', persists: /(^|\s)-js\b|jetstream/ },
  { images: 'mssql mssql-server', paths: '/var/opt/mssql/data', settings: 'MSSQL_DATA_DIR' },
  { images: 'oracle-xe oracle-free', paths: '/opt/oracle/oradata' },
  { images: 'db2', paths: '/database' },
  { images: 'cockroach', paths: '/cockroach/cockroach-data', settings: '--store' },
  { images: 'couchdb', paths: '/opt/couchdb/data /bitnami/couchdb' },
  { images: 'couchbase', paths: '/opt/couchbase/var' },
  { images: 'cassandra', paths: '/var/lib/cassandra /bitnami/cassandra /cassandra_data' },
  { images: 'scylla', paths: '/var/lib/scylla' },
  { images: 'neo4j rethinkdb', paths: '/data' },
  { images: 'arangodb', paths: '/var/lib/arangodb3' },
  { images: 'etcd', paths: '/default.etcd /var/lib/etcd /bitnami/etcd', settings: 'ETCD_DATA_DIR --data-dir' },
  { images: 'zookeeper cp-zookeeper', paths: '/data /var/lib/zookeeper /bitnami/zookeeper', settings: 'ZOO_DATA_DIR' },
  { images: 'kafka cp-kafka', paths: '/var/lib/kafka/data /bitnami/kafka', settings: 'KAFKA_LOG_DIRS' },
  { images: 'redpanda', paths: '/var/lib/redpanda/data' },
  { images: 'rabbitmq', paths: '/var/lib/rabbitmq /bitnami/rabbitmq/mnesia /opt/bitnami/rabbitmq/.rabbitmq/mnesia' },
  { images: 'activemq activemq-artemis', paths: '/opt/apache-activemq/data /var/lib/artemis-instance' },
  { images: 'elasticsearch', paths: '/usr/share/elasticsearch/data /bitnami/elasticsearch', settings: 'path.data' },
  { images: 'opensearch', paths: '/usr/share/opensearch/data /bitnami/opensearch', settings: 'path.data' },
  { images: 'solr', paths: '/var/solr /bitnami/solr' },
  { images: 'meilisearch', paths: '/meili_data', settings: 'MEILI_DB_PATH --db-path' },
  { images: 'typesense', paths: '/data', settings: 'TYPESENSE_DATA_DIR --data-dir' },
  { images: 'qdrant', paths: '/qdrant/storage' },
  { images: 'weaviate', paths: '/var/lib/weaviate', settings: 'PERSISTENCE_DATA_PATH' },
  { images: 'clickhouse clickhouse-server', paths: '/var/lib/clickhouse /bitnami/clickhouse' },
  { images: 'influxdb', paths: '/var/lib/influxdb2 /var/lib/influxdb /var/lib/influxdb3 /bitnami/influxdb' },
  { images: 'questdb', paths: '/var/lib/questdb' },
  { images: 'prometheus', paths: '/prometheus /opt/bitnami/prometheus/data', settings: '--storage.tsdb.path' },
  { images: 'minio', paths: '/data /export /bitnami/minio/data', settings: 'server' },
];

/** A database's image also serves as a toolbox, a router or an agent, and those store nothing. */
const TOOLS =
  /(^|[;&|\n]\s*|bin\/|(?:-\w*c|--|exec|do|until|while|then) )(sleep|tail|psql|pg_\w+|pgbench|mysql|mysqldump|mysqladmin|mariadb|mongos|mongosh|mongodump|etcdctl|cqlsh|\w+-cli|\w+-sentinel|kafka-(?!server)[\w.-]+)(\s|$)|--sentinel|--agent/;
const SERVERS = /entrypoint|\b(mysqld|mariadbd|mongod|exec postgres|pg_ctl)\b|-server\b(?!.*--sentinel)/;

export interface DataDirectories {
  /** The likeliest is first. */
  readonly paths: readonly string[];
  /** Whether the container's own settings name the directory. */
  readonly isExplicit: boolean;
  /** Whether the name only suggests a database, as `catalog-db` and `django-postgres` do. */
  readonly isGuess: boolean;
}

const commandLineOf = ({ command = [], args = [] }: Container): string => [...command, ...args].join(' ');

/** The container's command line and environment, one to a line. */
export const settingsOf = (container: Container): string =>
  [commandLineOf(container), ...(container.env ?? []).map(({ name, value = '' }) => `${name}=${value}`)].join('\n');

function explicitPath({ settings }: Store, container: Container): string | undefined {
  const names = settings?.replaceAll('.', '\\.').replaceAll(' ', '|');
  return (
    names && new RegExp(`(?:^|\\s)(?:${names})[= ]["']?(/[\\w./-]*)(?=[\\s"',]|$)`).exec(settingsOf(container))?.[1]
  );
}

/**
 * Where a container keeps its data. Undefined unless it runs the server of a known database or message broker.
 * `configuration` is the text of the ConfigMaps that it mounts.
 */
export function dataDirectoriesOf(container: Container, configuration: string): DataDirectories | undefined {
  const { image = '' } = container;
  const line = commandLineOf(container);
  if (TOOLS.test(line) && !SERVERS.test(line)) return undefined;
  const [name, product, suffix] = productNamesOf(image);
  const [exact, similar] = [[name, product], [suffix]].map((names) =>
    STORES.find(({ images }) => images.split(' ').some((one) => names.includes(one))),
  );
  const store = exact ?? similar;
  if (!store) {
    const paths = STORES.flatMap((one) => one.paths.split(' ')).filter((path) => /^\/(var\/lib|data)\//.test(path));
    return isDatabase(image) ? { paths, isExplicit: false, isGuess: true } : undefined;
  }
  if (store.persists && !store.persists.test(`${settingsOf(container)}\n${configuration}`)) return undefined;
  const explicit = explicitPath(store, container);
  const defaults = store.paths.split(' ');
  const own = defaults.filter((path) => image.includes('bitnami') && path.includes(`/bitnami/${product}`));
  return { paths: explicit ? [explicit] : [...own, ...defaults], isExplicit: Boolean(explicit), isGuess: !exact };
}
