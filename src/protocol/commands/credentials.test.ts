import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { shop } from '../index.ts';
import { holdsCredential, mentionsCredential } from './credentials.ts';
import { mentionsSecret } from './secret-commands.ts';

/** A text as it is, in a session, and in a manifest in a session. */
const spellingsOf = (text: string): string[] => [
  text,
  JSON.stringify({ text, next: 'field' }),
  JSON.stringify({ manifest: JSON.stringify([{ text }]) }),
];

test.each([
  'args: [--db-password=made-up]',
  'args: ["--password", "made-up"]',
  '{"args":["--password","made-up"]}',
  'args:\n  - --requirepass\n  - made-up',
  'app --api-key made-up-key',
  'url=postgres://app:made-up@db/app',
  'redis://:made-up@cache:6379',
  'jdbc:mysql://db/app?user=a&password=made-up',
  'env: [{name: DB_PASSWORD, value: a}]',
  '- name: DB_PASS\r\n  value: "made up"',
  '- value: made-up\n  name: JWT_SECRET',
  '- name: A\n  value: b\n- name: GITHUB_TOKEN\n  value: made-up-token',
  '{"name":"AWS_SECRET_ACCESS_KEY","value":"made/up+key"}',
  'data:\n  password: 1234\n  user: app',
  'data: {password: made-up, user: app}',
  '{"clientSecret": "made-up"}',
  'password = made-up',
  "define( 'DB_PASSWORD', 'made-up' );",
  '<property name="password" value="made-up"/>',
  '<password>made-up</password>',
  "$CFG->dbpass = 'made-up';",
  'app:made-up@tcp(db:3306)/app',
  'PASSWORD=environment',
  "DB_PASSWORD = os.environ.get('DB_PASSWORD', 'made-up')",
  "password: process.env.DB_PASSWORD || 'made-up',",
  'PASSWORD=no-one-knows',
  "CREATE USER app IDENTIFIED BY 'made-up'",
  'kubectl set env deploy/db MYSQL_PWD=made-up',
  "bash -c 'PGPASSWORD='\\''made-up'\\'' psql'",
  'helm install db ./db --set auth.password=made-up',
  'mysql -h db -uroot -pmade-up',
  'redis-cli -h cache -a made-up ping',
  'curl -u admin:made-up http://web',
  'curl -H "Authorization: Bearer made-up-token" web',
  '-----BEGIN RSA PRIVATE KEY-----',
])('%j has a credential', (text) => {
  expect(spellingsOf(text).map(mentionsCredential)).toEqual([true, true, true]);
});

test.each([
  'key: app',
  "DB_PASSWORD = os.environ.get('DB_PASSWORD', '')",
  'password: process.env.DB_PASSWORD,',
  "'PASSWORD': os.environ['DB_PASSWORD'],",
  "define('DB_PASSWORD', getenv('DB_PASSWORD'));",
  'password = System.getenv("DB_PASSWORD")',
  "password = ENV.fetch('DB_PASSWORD')",
  '<password>${db.password}</password>',
  'An object is identified by its name.',
  'topologyKey: kubernetes.io/hostname',
  'secret: {secretName: database}',
  'secret:\n  secretName: database',
  'existingSecret: database-login',
  'PASSWORD_FILE=/run/secrets/db',
  'env: [{name: PASSWORD_FILE, value: /run/secrets/db}]',
  '--private-key=/etc/tls/tls.key',
  '--password=$(DB_PASSWORD)',
  'PGPASSWORD="$PASSWORD" psql',
  'postgres://app:$(DB_PASSWORD)@db/app',
  'password: {{ .Values.password }}',
  'password: ""',
  '- name: DB_PASSWORD\n  valueFrom: {secretKeyRef: {name: db, key: password}}',
  '- name: A\n  value: some-text\n- name: DB_PASSWORD\n  valueFrom: {}',
  '{"requiresEnv":["DB_PASSWORD","DB_USER"]}',
  'env: [{name: DB_PASSWORD, value: hidden-12}]',
  'postgres://app:placeholder@db',
  'automountServiceAccountToken: false',
  'MYSQL_ALLOW_EMPTY_PASSWORD=yes',
  'kubectl get pods --token=wrong',
  'kubeadm join cp:6443 --token abcdef.0123456789abcdef',
  'kubectl create token default',
  'docker run --password-stdin image',
  'mysql -h db -P3306 -p',
  'mysql -p"$MYSQL_ROOT_PASSWORD"',
  'kubectl patch deploy mysql -p \'{"spec":{}}\'',
  'http://web:8080/users/@me',
  'Guess the password: it is in a Secret.',
])('%j has none', (text) => {
  expect(spellingsOf(text).map(mentionsCredential)).toEqual([false, false, false]);
});

test('a manifest that is typed line by line is read as a whole, and the shop has no credential', () => {
  const typed = ['- name: DB_PASSWORD\n', '  value: made-up\n'].map((input) => ({
    atUs: 1,
    command: { type: 'terminal', terminal: 'page', input } as const,
  }));
  expect([holdsCredential(typed), holdsCredential(shop.commands)]).toEqual([true, false]);
});

test('no built-in lesson or scenario without a Secret has a credential', () => {
  const files = globSync('{lessons,answers}/**/*.{md,yaml}');
  const asks = (text: string): boolean => mentionsCredential(text) && !mentionsSecret(text);
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((file) => asks(readFileSync(file, 'utf8')))).toEqual([]);
});

// Quadratic time would take hours, so the limit of the test catches it.
test.each(['a', '-', ' ', '\\', '"', '://a:', ' --a', 'curl ', 'mysql ', 'name: a ', 'value: ', 'token:$a', 'token '])(
  'two megabytes of %j are searched',
  (part) => {
    expect(mentionsCredential(part.repeat(2_000_000 / part.length))).toBe(false);
  },
);
