import { Support } from '../../contracts/support.ts';

// A name stands for a flag and for a line of a configuration file, without leading dashes and with `-` for `_`.
// Only single letters and environment variables have capitals.

const server = (name: string, implemented: string, inert?: string): Support =>
  new Support({
    title: `${name} settings`,
    implemented,
    implementedText: implemented.replace(/\S+/g, '`$&`').replace(/\s+/g, ', '),
    inert,
    noted: { '*': 'any other has no effect' },
  });

export const agnhostSettings = server('agnhost', 'http-port port', 'http udp-port');
export const apacheSettings = server(
  'Apache httpd',
  'C c f listen',
  'D group keepalive* loadmodule loglevel pidfile serveradmin servername serverroot user',
);
export const haproxySettings = server(
  'HAProxy',
  'backend balance=roundrobin bind c default-backend defaults f frontend global listen server',
  'W chroot daemon db group maxconn mode nbthread p pidfile user',
);
export const httpbinSettings = server('httpbin', 'port=8080 PORT=8080');
export const httpEchoSettings = server('http-echo', 'listen status-code text');
export const memcachedSettings = server('memcached', 'l listen p port=11211', 'c conn-limit t threads u user');
export const mongoSettings = server(
  'MongoDB',
  'bind-ip bind-ip-all bindip bindipall config dbpath=/data/db f net port',
  'journal noprealloc nojournal quiet smallfiles storage',
);
export const mysqlSettings = server(
  'MySQL and MariaDB',
  'bind-address defaults-extra-file defaults-file ignore-db-dir port skip-networking',
  'character-set-server default-authentication-plugin default-character-set pid-file skip-name-resolve socket user',
);
export const podinfoSettings = server(
  'podinfo',
  'grpc-port host port port-metrics ui-color ui-logo ui-message unhealthy unready',
  'grpc-service-name level random-delay=false random-error=false',
);
export const postgresSettings = server('PostgreSQL', 'c config-file h listen-addresses p=5432 port=5432 PGPORT=5432');
export const rabbitmqSettings = server('RabbitMQ', 'listeners.tcp.default=5672 management.tcp.port=15672');
export const redisServerSettings = server(
  'Redis',
  'appendonly bind dir port replicaof requirepass save slaveof stop-writes-on-bgsave-error',
  'appendfsync daemonize=no loglevel pidfile protected-mode=no tcp-backlog tcp-keepalive',
);
export const traefikSettings = server(
  'Traefik',
  'api.insecure entrypoints.NAME.address ping ping.entrypoint',
  'api api.dashboard global.* log log.*',
);
export const whoamiSettings = server('whoami', 'name port');
