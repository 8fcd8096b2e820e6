import { expect, test } from 'vitest';
import { mysqlWords } from './mysql-words.ts';
import { parseStatement } from './parse.ts';
import { postgresWords } from './postgres-words.ts';
import { SqlSession } from './session.ts';
import { SqlError } from './syntax.ts';
import { SqlStore } from './tables.ts';
import { statementsOf } from './tokens.ts';

/** A server whose disk is a map. */
function server(isMysql: boolean, random: () => number = () => 0): (sql: string) => unknown {
  const texts = new Map<string, string>();
  const files = {
    read: (path: string) => texts.get(path),
    write: (path: string, text: string) => void texts.set(path, text),
    remove: (path: string) => texts.delete(path),
    list: () => [],
    makeDirectory: () => undefined,
    removeDirectory: () => {},
  };
  const place = { folder: '/data', ending: '.table', marker: 'here', users: '/data/users' };
  const store = new SqlStore(files as never, place);
  store.save(new Map([['shop', new Map()]]));
  store.saveUsers(new Map([['root', '']]));
  const surroundings = {
    isAdministrator: true,
    unsimulated: () => {},
    isMysql,
    version: '8.4.7',
    host: 'db',
    user: 'root',
    database: 'shop',
    now: '2025-01-01 00:00:05',
    random,
  };
  return (script) => {
    let last: unknown;
    for (const { text } of statementsOf(`${script};`, isMysql).statements)
      try {
        const outcome = new SqlSession(store, surroundings, false).run(text);
        last = 'rows' in outcome ? outcome.rows : outcome.tag;
      } catch (error) {
        if (!(error instanceof SqlError)) throw error;
        return isMysql ? mysqlWords(error, text, 'MySQL') : postgresWords(error, text).split('\n')[0];
      }
    return last;
  };
}

const shelf = `CREATE TABLE goods (id INT PRIMARY KEY AUTO_INCREMENT, name VARCHAR(5), price DECIMAL(6,2), kind TEXT);
  INSERT INTO goods (name, price, kind) VALUES ('tea', 9.5, 'drink'), ('milk', 10, 'drink'), ('salt', NULL, 'spice')`;

test.each([
  ['SELECT name FROM goods ORDER BY price DESC LIMIT 2', [['milk'], ['tea']]],
  [
    'SELECT kind, COUNT(*), AVG(price) FROM goods GROUP BY kind',
    [
      ['drink', '2', '9.7500'],
      ['spice', '1', null],
    ],
  ],
  ['SELECT name FROM goods WHERE price IS NULL OR name IN ("tea", "x")', [['tea'], ['salt']]],
  ["SELECT CONCAT(UPPER(name), '!') FROM goods WHERE price BETWEEN 9 AND 9.9", [['TEA!']]],
  ["SELECT CASE WHEN price > 9.9 THEN 'dear' ELSE 'fair' END FROM goods WHERE id < 3", [['fair'], ['dear']]],
  ['SELECT a.name FROM goods a JOIN goods b ON a.id = b.id + 1 WHERE b.name = "tea"', [['milk']]],
  ['SELECT 0.1 + 0.2, 7 / 2, 1 / 0', [['0.3', '3.5', null]]],
  ["INSERT INTO goods (name) VALUES ('pepper')", "1406 (22001): Data too long for column 'name' at row 1"],
  ["INSERT INTO goods VALUES (1, 'a', 1, 'b')", "1062 (23000): Duplicate entry '1' for key 'goods.PRIMARY'"],
  ["INSERT INTO goods VALUES (1, 'a')", "1136 (21S01): Column count doesn't match value count at row 1"],
])('MySQL: %s', (sql, expected) => {
  const run = server(true);
  expect(run(shelf)).toBe('INSERT 0 3');
  expect(run(sql)).toEqual(expected);
});

test('what goes by chance is what is counted', () => {
  let draws = 0;
  const run = server(true, () => (draws++ % 2) * 999_999_999);
  run(shelf);
  expect(run('DELETE FROM goods WHERE RAND() < 0.5')).toBe('DELETE 2');
  expect(run('SELECT name FROM goods')).toEqual([['milk']]);
});

test('PostgreSQL reads names and types in its own way', () => {
  const run = server(false);
  run('CREATE TABLE "Goods" (id serial primary key, Price numeric(6,2), good boolean)');
  expect(run('SELECT * FROM Goods')).toBe('ERROR:  relation "goods" does not exist');
  expect(run(`INSERT INTO "Goods" (price, good) VALUES (1, 'yes'), ('2.5', true)`)).toBe('INSERT 0 2');
  expect(run('SELECT PRICE, good FROM "Goods" WHERE good')).toEqual([
    ['1.00', 't'],
    ['2.50', 't'],
  ]);
  expect(run('SELECT 7 / 2, 1 / 0')).toBe('ERROR:  division by zero');
});

test.each([
  `SELECT ${'('.repeat(5_000)}1${')'.repeat(5_000)}`,
  `SELECT ${'NOT '.repeat(50_000)}1`,
  `SELECT ${'1+'.repeat(50_000)}1`,
  'CREATE TABLE t (a enum(',
  "INSERT INTO t VALUES ('",
  'SELECT',
])('refuses what would never end: %.30s', (sql) => {
  expect(() => parseStatement(sql, { isMysql: true })).toThrow(SqlError);
});

test.each([
  ['ALTER TABLE t DROP CONSTRAINT one', 'ALTER TABLE DROP'],
  ['ALTER DATABASE shop RENAME TO store', 'ALTER DATABASE'],
  ['ALTER USER root RENAME TO admin', 'ALTER USER RENAME'],
  ['CREATE UNIQUE INDEX one ON t (lower(b))', 'CREATE UNIQUE INDEX'],
  ['CREATE EXTENSION pgcrypto', 'CREATE EXTENSION'],
  ['DROP VIEW v', 'DROP VIEW'],
  ['REVOKE SELECT (a) ON t FROM root', 'this form of REVOKE'],
  ['SET foreign_key_checks = 0, autocommit = 0', 'SET AUTOCOMMIT'],
  ['SELECT row_number() OVER (ORDER BY a) FROM t', 'OVER'],
  ["SELECT a FROM t WHERE b ~ '^x'", 'the ~ operator'],
  ["SELECT a FROM t WHERE b !~ '^x'", 'the !~ operator'],
  ["SELECT b NOT REGEXP '^x' FROM t", 'REGEXP'],
  ["SELECT now() - INTERVAL '1 day'", 'INTERVAL'],
  ['SELECT a FROM t WHERE EXISTS (SELECT 1)', 'subquery'],
  ['SELECT a FROM t UNION SELECT 1', 'UNION'],
  ['SELECT a FROM t EXCEPT SELECT 1', 'EXCEPT'],
  ['SELECT * FROM t NATURAL JOIN t', 'NATURAL'],
  ['SELECT a FROM t ORDER BY a NULLS LAST', 'NULLS LAST'],
])('reports `%s` as unsupported', (sql, feature) => {
  const script = `CREATE TABLE t (a INT, b TEXT); ${sql}`;
  expect(server(false)(script)).toBe(`ERROR:  ${feature} is not supported by Kubeglass`);
  expect(server(true)(script)).toBe(`1235 (42000): ${feature} is not supported by Kubeglass`);
});

test.each([
  ["SET client_encoding = 'UTF8'", 'SET'],
  ['GRANT ALL ON t TO root', 'GRANT'],
  ['DROP VIEW IF EXISTS v', 'DROP VIEW'],
  ['CREATE INDEX i ON t (a)', 'CREATE INDEX'],
  ['CREATE INDEX i ON missing (a)', 'ERROR:  relation "missing" does not exist'],
  ['CREATE TABLE u (a INT DEFAULT 0 NOT NULL)', 'CREATE TABLE'],
  ['SELECT a FROM t WHERE WHERE', 'ERROR:  syntax error at or near "WHERE"'],
])('answers `%s` as PostgreSQL does', (sql, expected) => {
  expect(server(false)(`CREATE TABLE t (a INT); ${sql}`)).toBe(expected);
});
