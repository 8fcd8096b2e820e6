import type { ProgramFiles } from '../../contracts/programs.ts';

/** The configuration that a server requires in order to start. */
interface Demand {
  /** Environment variables that must all be set. */
  readonly variables?: readonly string[];
  /** A file that must exist. */
  readonly file?: string;
  readonly text: string;
}

const couchdb = `*************************************************************
ERROR: CouchDB 3.0+ will no longer run in "Admin Party"
       mode. You *MUST* specify an admin user and
       password, either via your own .ini file mapped
       into the container at /opt/couchdb/etc/local.ini
       or inside /opt/couchdb/etc/local.d, or with
       "-e COUCHDB_USER=admin -e COUCHDB_PASSWORD=password"
       to set it via "docker run".
*************************************************************
`;

const mssql = `The SQL Server End-User License Agreement (EULA) must be accepted before SQL
Server can start. The license terms for this product can be downloaded from
http://go.microsoft.com/fwlink/?LinkId=746388.

You can accept the EULA by specifying the --accept-eula command line option,
setting the ACCEPT_EULA environment variable, or using the mssql-conf tool.
`;

const dub = (name: string): string =>
  `===> User\nuid=1000(appuser) gid=1000(appuser) groups=1000(appuser)\n===> Configuring ...\n${name} is required.\nCommand [/usr/local/bin/dub ensure ${name}] FAILED !\n`;

const demands: Readonly<Record<string, Demand>> = {
  couchdb: { variables: ['COUCHDB_USER', 'COUCHDB_PASSWORD'], text: couchdb },
  mssql: { variables: ['ACCEPT_EULA'], text: mssql },
  'cp-kafka': { variables: ['KAFKA_ADVERTISED_LISTENERS'], text: dub('KAFKA_ADVERTISED_LISTENERS') },
  'cp-schema-registry': { variables: ['SCHEMA_REGISTRY_HOST_NAME'], text: dub('SCHEMA_REGISTRY_HOST_NAME') },
  'cp-zookeeper': { variables: ['ZOOKEEPER_CLIENT_PORT'], text: dub('ZOOKEEPER_CLIENT_PORT') },
  pgadmin4: {
    variables: ['PGADMIN_DEFAULT_EMAIL', 'PGADMIN_DEFAULT_PASSWORD'],
    text: 'You need to define the PGADMIN_DEFAULT_EMAIL and PGADMIN_DEFAULT_PASSWORD or PGADMIN_DEFAULT_PASSWORD_FILE environment variables.\n',
  },
};

/** Returns the message that a server exits with if required configuration is missing, or undefined if it can start. */
export function demandOf(
  name: string,
  variables: ReadonlyMap<string, string>,
  files: Pick<ProgramFiles, 'read'>,
): string | undefined {
  const demand = Object.hasOwn(demands, name) ? demands[name] : undefined;
  const lacks =
    demand?.variables?.some((one) => !variables.get(one)) ??
    (demand?.file !== undefined && files.read(demand.file) === undefined);
  return lacks ? demand?.text : undefined;
}
