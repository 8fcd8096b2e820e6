import { describe, expect, test } from 'vitest';
import { openTerminal } from '../../../../tests/harness/session-run.ts';

const { run, wait } = openTerminal({ nodes: 1 });
run('kubectl run pg --image=postgres:17 --env=POSTGRES_PASSWORD=x');
run('kubectl run my --image=mysql:8.4 --env=MYSQL_ALLOW_EMPTY_PASSWORD=1 --env=MYSQL_DATABASE=shop');
wait(90);

/** Each line is a user, a statement, and part of its output. The lines run in order. */
const steps = (text: string): string[][] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.split(' | '));

const postgres = `
postgres | CREATE TABLE users (id int PRIMARY KEY, mail text, age smallint, price numeric(4,2), token uuid) | CREATE TABLE
postgres | CREATE TABLE orders (id int PRIMARY KEY, who int REFERENCES users ON DELETE CASCADE ON UPDATE CASCADE NOT NULL, qty int CHECK (qty > 0), a int, b int, UNIQUE (a, b), CONSTRAINT some_ab CHECK (a > 0 OR b > 0)) | CREATE TABLE
postgres | CREATE TABLE parts (o int REFERENCES orders (id) ON DELETE SET NULL, n int) | CREATE TABLE
postgres | CREATE TABLE pairs (a int REFERENCES users (id), b int, PRIMARY KEY (a, b)) | CREATE TABLE
postgres | CREATE TABLE lost (a int REFERENCES typo (id)) | relation "typo" does not exist
postgres | INSERT INTO users VALUES (1, 'a'), (2, 'a'), (3, 'c') | INSERT 0 3
postgres | INSERT INTO orders VALUES (1, 99, 1, 1, 1) | violates foreign key constraint "orders_who_fkey"
postgres | INSERT INTO orders VALUES (1, NULL, 1, 1, 1) | null value in column "who"
postgres | INSERT INTO orders VALUES (1, 1, -5, 1, 1) | violates check constraint "orders_qty_check"
postgres | INSERT INTO orders VALUES (1, 1, 1, 0, 0) | violates check constraint "some_ab"
postgres | INSERT INTO orders VALUES (1, 1, 1, 1, 1), (2, 1, NULL, NULL, 0), (3, 2, 1, NULL, 0) | INSERT 0 3
postgres | INSERT INTO orders VALUES (4, 1, 1, 1, 1) | Key (a, b)=(1, 1) already exists.
postgres | INSERT INTO orders VALUES (4, 1, 1, 1, 1) ON CONFLICT DO NOTHING | INSERT 0 0
postgres | UPDATE orders SET a = 1, b = 1 | violates unique constraint "orders_a_b_key"
postgres | UPDATE orders SET qty = 0 | violates check constraint
postgres | UPDATE orders SET who = 7 | Key (who)=(7) is not present in table "users".
postgres | INSERT INTO pairs VALUES (3, 1), (3, 1) | violates unique constraint "pairs_pkey"
postgres | INSERT INTO pairs VALUES (3, NULL) | null value in column "b"
postgres | INSERT INTO pairs VALUES (3, 1), (3, 2); INSERT INTO parts VALUES (1, 1) | INSERT 0 1
postgres | DELETE FROM users WHERE id = 3 | Key (id)=(3) is still referenced from table "pairs".
postgres | UPDATE users SET id = 5 WHERE id = 3 | on table "users" violates foreign key constraint "pairs_a_fkey"
postgres | CREATE UNIQUE INDEX mails ON users (mail) | "mails"
postgres | ALTER TABLE users ADD CONSTRAINT small CHECK (id < 2) | "small"
postgres | UPDATE users SET id = 8 WHERE id = 2; DELETE FROM users WHERE id = 1; SELECT concat('who=', sum(who)) FROM orders | who=8
postgres | SELECT concat('null=', count(*)) FROM parts WHERE o IS NULL | null=1
postgres | CREATE UNIQUE INDEX mails ON users (mail); INSERT INTO users VALUES (9, 'c') | violates unique constraint "mails"
postgres | ALTER TABLE ONLY parts ADD CONSTRAINT fk FOREIGN KEY (n) REFERENCES users (id) | violates foreign key constraint "fk"
postgres | INSERT INTO users (id, age) VALUES (9, 40000) | smallint out of range
postgres | INSERT INTO users (id, price) VALUES (9, 100) | numeric field overflow
postgres | INSERT INTO users (id, token) VALUES (9, 'x') | invalid input syntax for type uuid: "x"
postgres | DROP TABLE users | cannot drop table users because other objects depend on it
postgres | TRUNCATE orders | cannot truncate a table referenced in a foreign key constraint
postgres | CREATE USER reader; GRANT SELECT ON ALL TABLES IN SCHEMA public TO reader; REVOKE ALL ON pairs FROM reader | REVOKE
reader | SELECT concat('n=', count(*)) FROM orders | n=1
reader | SELECT * FROM pairs | permission denied for table pairs
reader | DELETE FROM orders | permission denied for table orders
reader | DROP TABLE parts | must be owner of table parts
reader | CREATE TABLE mine (a int) | permission denied for schema public
reader | CREATE DATABASE mine | permission denied to create database
reader | CREATE USER other | permission denied to create role
reader | ALTER USER reader PASSWORD 'new' | ALTER ROLE
postgres | GRANT ALL ON SCHEMA public TO reader; ALTER TABLE parts OWNER TO reader | ALTER TABLE
postgres | ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT SELECT, INSERT ON TABLES TO reader; CREATE TABLE later (a int) | CREATE TABLE
reader | CREATE TABLE mine (a int); INSERT INTO mine VALUES (1); INSERT INTO later VALUES (1); DROP TABLE parts | DROP TABLE
postgres | CREATE ROLE team; CREATE ROLE kim LOGIN | CREATE ROLE
team | SELECT 1 | role "team" is not permitted to log in
kim | SELECT 1 | 1
postgres | DROP TABLE users CASCADE; INSERT INTO pairs VALUES (99, 1) | INSERT 0 1
`;

const refused = `
postgres | CREATE TABLE odd (a text CHECK (a ~ '^x')); INSERT INTO odd VALUES ('y') | CHECK (a ~ '^x') on table odd is not supported
postgres | CREATE TABLE odd (a text CHECK (ascii(a) > 1)); INSERT INTO odd VALUES ('y') | ascii in the constraint odd_a_check is not supported
postgres | CREATE TABLE odd (a date); INSERT INTO odd VALUES ('2025-13-01') | the date '2025-13-01' is not supported
postgres | CREATE UNIQUE INDEX one ON later (a); DROP INDEX one | DROP INDEX is not supported
postgres | REVOKE CONNECT ON DATABASE postgres FROM reader | this form of REVOKE is not supported
postgres | CREATE TABLE odd (a jsonb); INSERT INTO odd VALUES ('{}'), ('{') | not valid JSON is not supported
postgres | BEGIN | spans requests is not supported
`;

const mysql = `
root | CREATE TABLE a (id int PRIMARY KEY, n tinyint unsigned CHECK (n <> 7), e enum('x','y') COLLATE utf8mb4_bin NOT NULL DEFAULT 'x', t int ON UPDATE 5); SELECT 1 | 1
root | CREATE TABLE b (a int, c int, UNIQUE KEY ac (a, c), FOREIGN KEY (a) REFERENCES a (id)); INSERT INTO b VALUES (1, 1) | ERROR 1452
root | INSERT INTO a (id, n) VALUES (1, 7) | Check constraint 'a_chk_1' is violated.
root | INSERT INTO a (id, n) VALUES (1, -1) | ERROR 1264
root | INSERT INTO a (id, e) VALUES (1, 'z') | ERROR 1265
root | INSERT INTO a (id) VALUES (1); UPDATE a SET n = 1; SELECT t FROM a | 5
root | INSERT INTO b VALUES (1, 2), (1, 2) | Duplicate entry '1-2' for key 'b.ac'
root | INSERT INTO b VALUES (1, 2); DELETE FROM a | ERROR 1451
root | DROP TABLE a | ERROR 3730
root | SET foreign_key_checks = 0; INSERT INTO b VALUES (8, 8); SET foreign_key_checks = 1; SELECT sum(a) FROM b | 9
root | SET foreign_key_checks = 0; SET foreign_key_checks = 1; INSERT INTO b VALUES (9, 9) | ERROR 1452
root | CREATE USER 'kim'@'%'; GRANT SELECT, INSERT ON shop.* TO 'kim'@'%'; REVOKE INSERT ON shop.* FROM kim; SELECT 1 | 1
kim | SELECT sum(a) FROM b | 9
kim | INSERT INTO b VALUES (1, 3) | INSERT command denied to user 'kim'
kim | DROP TABLE b | DROP command denied to user 'kim'
kim | CREATE USER eve | ERROR 1227
kim | GRANT ALL ON shop.* TO kim | ERROR 1044
root | GRANT ALL PRIVILEGES ON *.* TO kim WITH GRANT OPTION; SELECT 1 | 1
kim | DROP TABLE b; CREATE USER eve; GRANT SELECT ON shop.a TO eve; SELECT 42 | 42
`;

describe.each([
  ['PostgreSQL', postgres + refused.trimStart(), 'pg -- psql -d postgres -At -U', '-c'],
  ['MySQL', mysql, 'my -- mysql -N shop -u', '-e'],
])('%s', (_, text, client, flag) => {
  test.each(steps(text))('%s: %s', (user, sql, expected) => {
    const output = run(`kubectl exec ${client} ${user} ${flag} "${sql}"`);
    if (/^\d+$/.test(expected)) expect(output).toBe(`${expected}\n`);
    else expect(output).toContain(expected);
  });
});
