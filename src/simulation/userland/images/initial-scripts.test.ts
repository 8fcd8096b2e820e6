import { describe, expect, test } from 'vitest';
import { openTerminal } from '../../../../tests/harness/session-run.ts';

type Strings = Readonly<Record<string, string>>;

const { run, wait } = openTerminal({ nodes: 1 });
const NOTE =
  "Kubeglass note: these parts of the init scripts were skipped, because they aren't simulated or depend on one that isn't: ";
let count = 0;

/** Starts a database with these init scripts, in place of the one before. */
function start(image: string, files: Strings, variables: Strings, args?: readonly string[]) {
  run('kubectl delete pod --all --force');
  const name = `db-${++count}`;
  const env = Object.entries(variables).map(([key, value]) => ({ name: key, value }));
  const volumeMounts = [{ name: 'init', mountPath: '/docker-entrypoint-initdb.d' }];
  const containers = [{ name: 'db', image, args, env, volumeMounts }];
  const spec = { restartPolicy: 'Never', containers, volumes: [{ name: 'init', configMap: { name } }] };
  const items = [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: files },
    { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec },
  ];
  for (const item of items) run(`kubectl create -f - <<'END'\n${JSON.stringify(item)}\nEND`);
  wait(60);
  const log = run(`kubectl logs ${name}`);
  return {
    log,
    phase: run(`kubectl get pod ${name} -o jsonpath={.status.phase}`),
    skipped: log.split('\n').flatMap((line) => (line.startsWith(NOTE) ? line.slice(NOTE.length, -1) : [])),
    exec: (command: string): string => run(`kubectl exec ${name} -- ${command}`),
  };
}

const postgres = (files: Strings, variables: Strings = { POSTGRES_DB: 'shop' }) =>
  start('postgres:17', files, { POSTGRES_PASSWORD: 'x', ...variables });
const mysql = (files: Strings, image = 'mysql:8.4') =>
  start(image, files, { MYSQL_ROOT_PASSWORD: 'x', MYSQL_DATABASE: 'shop', MYSQL_USER: 'app', MYSQL_PASSWORD: 'y' });
const psql = (sql: string, database = 'shop'): string => `psql -U postgres -d ${database} -At -c '${sql}'`;
const query = (sql: string): string => `env MYSQL_PWD=x mysql -N shop -e '${sql}'`;

const PG_DUMP = String.raw`--
-- PostgreSQL database dump
--
\restrict abc123
SET statement_timeout = 0;
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA shop;
CREATE EXTENSION IF NOT EXISTS "uuid-ossp" WITH SCHEMA public;
CREATE TYPE public.mood AS ENUM ('sad', 'ok');
CREATE FUNCTION public.touch() RETURNS trigger LANGUAGE plpgsql AS $_$
BEGIN
  DELETE FROM public.books; -- it's only a body
  RETURN NEW;
END;
$_$;
CREATE TABLE public.books (id integer NOT NULL, title character varying(80));
ALTER TABLE public.books OWNER TO postgres;
CREATE TABLE public.tags (id integer, names text[]);
INSERT INTO public.books VALUES (1, 'a;b');
DO $$ BEGIN PERFORM 1; DELETE FROM public.books; END $$;
COPY public.books (id, title) FROM stdin;
2	O'Brien; DROP TABLE books;
3	\N
\.
INSERT INTO public.tags VALUES (1, '{a}');
INSERT INTO public.books VALUES (4, 'd');
ALTER TABLE ONLY public.books ADD CONSTRAINT books_pkey PRIMARY KEY (id);
GRANT ALL ON SCHEMA public TO PUBLIC;
`;

const MYSQL_DUMP = `-- MySQL dump 10.13
/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
SET SQL_MODE = "NO_AUTO_VALUE_ON_ZERO";
START TRANSACTION;
CREATE DATABASE IF NOT EXISTS shop;
COMMIT;
USE shop
DROP TABLE IF EXISTS \`books\`;
CREATE TABLE \`books\` (
  \`id\` int NOT NULL AUTO_INCREMENT,
  \`kind\` enum('a','b') COLLATE utf8mb4_bin DEFAULT NULL,
  PRIMARY KEY (\`id\`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4;
LOCK TABLES \`books\` WRITE;
INSERT INTO \`books\` VALUES (1,'a'),(2,'it\\'s;');
UNLOCK TABLES;
DELIMITER ;;
/*!50003 CREATE*/ /*!50003 TRIGGER t BEFORE INSERT ON books FOR EACH ROW BEGIN SET @a = 1; END */;;
DELIMITER $$
CREATE PROCEDURE wipe() BEGIN SELECT 1; DELETE FROM books; END$$
DELIMITER ;
CREATE VIEW recent AS SELECT * FROM books;
SELECT * FROM recent;
INSERT INTO books VALUES (3, 'b');
`;

const APP = `CREATE TABLE users (id serial PRIMARY KEY);
CREATE TABLE orders (user_id int REFERENCES users, qty int CHECK (qty > 0));
CREATE FUNCTION touch() RETURNS trigger AS $$ BEGIN RETURN NEW; END; $$ LANGUAGE plpgsql;
CREATE TRIGGER touched BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION touch();
INSERT INTO users VALUES (1); INSERT INTO orders VALUES (1, 1); UPDATE orders SET qty = 2;
CREATE ROLE readers NOLOGIN; CREATE USER app; GRANT readers TO app; GRANT SELECT ON orders TO readers;
GRANT USAGE, SELECT ON users_id_seq TO app; GRANT EXECUTE ON FUNCTION touch() TO app;`;

describe('PostgreSQL', () => {
  test('commits each statement of a file, and keeps its transactions', () => {
    const sql = String.raw`CREATE DATABASE a; CREATE DATABASE "b-2";
      \c "b-2";
      CREATE TABLE t (n int);
      BEGIN; INSERT INTO t VALUES (1); ROLLBACK;
      BEGIN; INSERT INTO t VALUES (2); COMMIT;`;
    const { exec, skipped } = postgres({ 'a.sql': sql, 'empty.sql': '' });
    expect(exec(psql('SELECT n FROM t', 'b-2'))).toBe('2\n');
    expect(skipped).toEqual([]);
  });

  test("skips what isn't simulated in a dump, with one note", () => {
    const { exec, skipped, log } = postgres({ 'dump.sql': PG_DUMP });
    expect(exec(psql('SELECT * FROM books'))).toBe('1|a;b\n4|d\n');
    expect(skipped).toEqual([
      '\\restrict, SET, SELECT, CREATE SCHEMA, CREATE EXTENSION, CREATE TYPE, CREATE FUNCTION, CREATE TABLE, DO, COPY, INSERT',
    ]);
    expect(log).not.toMatch(/ERROR|invalid command/);
    expect(exec(psql('CREATE EXTENSION citext'))).toContain('not supported by Kubeglass');
  });

  test.each([
    'CREATE TABLE t (a text[]); INSERT INTO t VALUES (NULL); CREATE INDEX i ON t (a);',
    "CREATE TABLE t (id uuid DEFAULT uuid_generate_v4(), at interval); INSERT INTO t (at) VALUES ('1 day');",
    'CREATE TABLE t (a int); ALTER TABLE t RENAME TO u; CREATE TABLE t (b int); INSERT INTO t (b) VALUES (1);',
    'CREATE SCHEMA a; CREATE TABLE t (n int); SET search_path TO a; CREATE TABLE t (n int);',
    "DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE ROLE r NOLOGIN; ALTER ROLE r PASSWORD 'x';",
    "SELECT 'CREATE DATABASE a' WHERE NOT EXISTS (SELECT FROM pg_database)\\gexec\n\\c a\nCREATE TABLE t (n int);",
    "\\set name 'a'\n\\echo it's fine\n\\connect -reuse-previous=on \"dbname='shop'\"\n\\i other.sql",
    "--no space, and it's a comment\nCREATE TABLE t (p text); INSERT INTO t VALUES ('C:\\'); SELECT E'\\';';",
  ])('starts after %j', (sql) => expect(postgres({ 'a.sql': sql }).phase).toBe('Running'));

  test.each([
    ['CREATE EXTENSION citext; ALTER DATABASE shop OWNER TO postgres; CREATE DATABASE shop;', 'already exists'],
    ['CREATE USER postgres;', 'role "postgres" already exists'],
    ['CREATE VIEW v AS SELECT 1; INSERT INTO typo VALUES (1);', 'relation "typo" does not exist'],
    ['CREATE TABLE t (n int PRIMARY KEY); INSERT INTO t VALUES (1), (1);', 'duplicate key'],
    ['CREAT TABLE t (n int);', 'syntax error at or near "CREAT"'],
    ['CREATE TABLE t (n int,\n);', 'syntax error at or near ")"'],
    ['BEGIN; CREATE DATABASE a; COMMIT;', 'cannot run inside a transaction block'],
    ['\\c typo', 'database "typo" does not exist'],
  ])('stops at %j', (sql, error) => {
    expect(postgres({ 'a.sql': sql })).toMatchObject({ phase: 'Failed', log: expect.stringContaining(error) });
  });

  test('runs psql in a shell script in the same way', () => {
    const script = `#!/bin/bash
set -e
psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" --dbname "$POSTGRES_DB" <<-EOSQL
	CREATE DATABASE a;
	CREATE DATABASE b;
	CREATE EXTENSION citext;
	DO \\$\\$ BEGIN PERFORM 1; END \\$\\$;
EOSQL
psql -c 'CREATE EXTENSION hstore'
createdb c
psql -v ON_ERROR_STOP=1 -d c -c 'CREATE TABLE t (n int)'
cd /docker-entrypoint-initdb.d
psql -v ON_ERROR_STOP=1 -d b -f rows.txt`;
    const files = { 'a.sh': script, 'b.sql.gz': '', 'rows.txt': 'CREATE TABLE t (n int); INSERT INTO t VALUES (7);' };
    const { exec, skipped, log } = postgres(files, {});
    expect(exec(psql('SELECT n FROM t', 'b')), log).toBe('7\n');
    expect(skipped).toEqual(['createdb, CREATE EXTENSION, DO, CREATE TABLE, b.sql.gz']);
  });

  test("starts with an app's schema, and refuses only the typed writes that a trigger would change", () => {
    const { exec, skipped } = postgres({ 'a.sql': APP });
    expect(skipped).toEqual(['CREATE FUNCTION, CREATE TRIGGER, the effect of CREATE TRIGGER on table orders']);
    expect(exec(psql('UPDATE orders SET qty = 3'))).toContain('CREATE TRIGGER on table orders is not supported');
    expect(exec(psql('INSERT INTO orders VALUES (1, 1)'))).toBe('INSERT 0 1\n');
    expect(exec("psql -U app -d shop -Atc 'SELECT count(*) FROM orders'")).toBe('2\n');
    expect(exec('pg_dump -U app shop')).toContain('permission denied for table users');
    expect(exec("psql -U readers -d shop -c 'SELECT 1'")).toContain('role "readers" is not permitted to log in');
  });

  test('runs the same schema as a migration, with notes', () => {
    const { exec } = postgres({ 'a.txt': APP });
    const output = exec(
      `sh -c 'psql -U postgres -qv ON_ERROR_STOP=1 -f /docker-entrypoint-initdb.d/a.txt && echo done'`,
    );
    expect(output).toContain("Kubeglass note: CREATE TRIGGER isn't simulated, so it's skipped.");
    expect(output).toContain('done');
    expect(exec(psql('UPDATE orders SET qty = 3', 'postgres'))).toContain('not supported by Kubeglass');
  });

  test('has bash and pg_hba.conf, also on Alpine', () => {
    const files = { 'a.sh': 'set -e; names=(a b); sed -i s/scram-sha-256/trust/ "$PGDATA/pg_hba.conf"' };
    expect(start('postgres:17-alpine', files, { POSTGRES_PASSWORD: 'x' }).phase).toBe('Running');
  });

  test('stops when a shell script fails', () => expect(postgres({ 'a.sh': 'exit 4' }).phase).toBe('Failed'));
});

describe.each(['mysql:8.4', 'mariadb:11.4'])('%s', (image) => {
  test("skips what isn't simulated in a dump", () => {
    const { exec, skipped, log } = mysql({ 'dump.sql': MYSQL_DUMP }, image);
    expect(exec(query('SELECT id FROM books')), log).toBe('1\n2\n3\n');
    expect(skipped).toEqual(['SET, CREATE DATABASE, CREATE PROCEDURE, CREATE VIEW, SELECT']);
  });

  test('runs its client in a shell script in the same way', () => {
    const script = `set -e
mysql_tzinfo_to_sql /usr/share/zoneinfo | mysql -uroot -p"$MYSQL_ROOT_PASSWORD" mysql
mysql -uroot -p"$MYSQL_ROOT_PASSWORD" shop <<EOF
SET GLOBAL max_connections = 500;
CREATE TABLE t (n int); INSERT INTO t VALUES (7);
EOF`;
    const { exec, log } = mysql({ 'a.sh': script }, image);
    expect(exec(query('SELECT n FROM t')), log).toBe('7\n');
  });
});

describe('MySQL', () => {
  test("gives the image's user its own database, and restores a dump over foreign keys", () => {
    const { exec } = mysql({});
    const asApp = (sql: string): string => exec(`env MYSQL_PWD=y mysql -uapp -N shop -e '${sql}'`);
    const schema = 'CREATE TABLE a (n int PRIMARY KEY); CREATE TABLE b (n int, FOREIGN KEY (n) REFERENCES a (n))';
    expect(asApp(`${schema}; INSERT INTO a VALUES (1); SELECT n FROM a`)).toBe('1\n');
    expect(asApp('CREATE DATABASE other')).toContain('ERROR 1044');
    expect(exec(`env MYSQL_PWD=x sh -c 'mysqldump shop | mysql shop && echo restored'`)).toBe('restored\n');
  });

  test.each([
    "CREATE USER 'kim'@'localhost' IDENTIFIED BY 'a'; CREATE USER 'kim'@'%' IDENTIFIED BY 'a'; FLUSH PRIVILEGES;",
    "DELETE FROM mysql.user WHERE user = ''; DROP USER ''@'localhost'; SELECT 1 FROM DUAL;",
    "CREATE TABLE t (a int, b text, FULLTEXT words (b)); INSERT INTO t VALUES (1, 'a');",
    'CREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY); INSERT INTO t VALUES (0), (0);',
  ])('starts after %j', (sql) => expect(mysql({ 'a.sql': sql }).phase).toBe('Running'));

  test.each([
    ['SET time_zone = "+00:00";\nCREATE DATABASE shop;', 'ERROR 1007 (HY000) at line 2'],
    ["CREATE USER 'app'@'%' IDENTIFIED BY 'y';", 'ERROR 1396'],
    ['USE typo;', 'ERROR 1049'],
  ])('stops at %j', (sql, error) => {
    expect(mysql({ 'a.sql': sql })).toMatchObject({ phase: 'Failed', log: expect.stringContaining(error) });
  });
});

test('MongoDB starts without running its scripts, and says so', () => {
  const files = { 'a.js': 'db.createUser({ user: "app" });', 'b.sh': 'mongoimport x', 'c.json': '{}' };
  expect(start('mongo:8', files, {})).toMatchObject({ phase: 'Running', skipped: ['a.js, b.sh'] });
});

test("MariaDB starts with a password's hash", () => {
  expect(start('mariadb:11.4', {}, { MARIADB_ROOT_PASSWORD_HASH: '*AB' }).phase).toBe('Running');
});

test.each([
  ["'secret'", 'secret'],
  ['1k', '1k'],
])('Redis reads the password %s', (written, password) => {
  const files = { 'redis.conf': `requirepass ${written}` };
  const { exec } = start('redis:7', files, {}, ['/docker-entrypoint-initdb.d/redis.conf']);
  expect(exec(`redis-cli --no-auth-warning -a '${password}' ping`)).toBe('PONG\n');
});

describe('a password in a file', () => {
  const path = '/docker-entrypoint-initdb.d/password';
  test.each([
    ['postgres:17', { POSTGRES_PASSWORD_FILE: path }, psql('SELECT 1', 'postgres')],
    ['mysql:8.4', { MYSQL_ROOT_PASSWORD_FILE: path, MYSQL_DATABASE: 'shop' }, query('SELECT 1')],
    [
      'mongo:8',
      { MONGO_INITDB_ROOT_USERNAME: 'root', MONGO_INITDB_ROOT_PASSWORD_FILE: path },
      "mongosh -u root -p x --eval 'db.a.countDocuments() + 1'",
    ],
  ])('works for %s', (image, variables, command) => {
    expect(start(image, { password: 'x\n' }, variables).exec(command)).toBe('1\n');
  });

  test('must exist', () => {
    expect(start('postgres:17', {}, { POSTGRES_PASSWORD_FILE: path }).log).toContain('No such file or directory');
  });
});
