import type { Secret } from 'kubernetes-types/core/v1.d.ts';
import { encodeBase64 } from '../../apimachinery/base64.ts';
import { parseGoDuration } from '../../apimachinery/go-format.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isNotFound } from '../../apimachinery/status.ts';
import { formatTime, shortHumanDuration } from '../../apimachinery/time.ts';
import { type Client, isFailure, resources } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import {
  type BootstrapToken,
  bootstrapTokenOf,
  TOKEN_TYPE,
  tokenSecretName,
} from '../../kinds/core/bootstrap-token.ts';
import type { Given } from './command-line.ts';
import { adminClient } from './admin.ts';
import { hashOf } from './certificates.ts';
import { knownEndpoint } from './endpoint.ts';
import { JOINING, type KubeadmContext, KubeadmError, PKI } from './context.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz0123456789';
const TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;
const DAY = '24h0m0s';

/** Splits a token of the form `id.secret`. Throws if it's malformed. */
export function partsOf(token: string): readonly [id: string, secret: string] {
  const [, id, secret] = TOKEN.exec(token) ?? [];
  if (id === undefined || secret === undefined)
    throw new KubeadmError(
      `the bootstrap token "${token}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    );
  return [id, secret];
}

export function newToken({ self }: KubeadmContext): string {
  const draw = self.engine.naming.next('bootstrap-token', self.machine.name);
  const letters = Array.from({ length: 22 }, () => LETTERS[draw(LETTERS.length)]).join('');
  return `${letters.slice(0, 6)}.${letters.slice(6)}`;
}

/**
 * Creates the Secret for a bootstrap token. Source: kubernetes v1.32 cmd/kubeadm/app/apis/bootstraptoken/v1/utils.go,
 * BootstrapTokenToSecret.
 */
export function* createToken(
  context: KubeadmContext,
  client: Client,
  token: string,
  ttl = DAY,
  description = '',
  letsJoin = true,
): Process<void> {
  const lifeUs = parseGoDuration(ttl);
  if (lifeUs === undefined)
    throw new KubeadmError(`invalid argument "${ttl}" for "--ttl" flag: time: invalid duration "${ttl}"`);
  const [id, secret] = partsOf(token);
  const data = {
    ...(description === '' ? {} : { description }),
    ...(letsJoin ? { 'auth-extra-groups': JOINING } : {}),
    ...(lifeUs === 0 ? {} : { expiration: formatTime(context.self.engine.nowUs + lifeUs) }),
    'token-id': id,
    'token-secret': secret,
    ...(letsJoin ? { 'usage-bootstrap-authentication': 'true', 'usage-bootstrap-signing': 'true' } : {}),
  };
  const reply = yield* client.resource(resources.secrets).create({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: tokenSecretName(id), namespace: 'kube-system' },
    type: TOKEN_TYPE,
    data: Object.fromEntries(Object.entries(data).map(([key, text]) => [key, encodeBase64(text)])),
  } as unknown as Typed<Secret>);
  if (isFailure(reply)) throw new KubeadmError(`a token with id "${id}" already exists`);
}

/** Builds the `kubeadm join` command. For a control plane join, pass the certificate key, or `''` if there is none. */
export function joinCommand(context: KubeadmContext, token: string, between = ' ', certificateKey?: string): string {
  const hash = hashOf(context.files.read(`${PKI}/ca.crt`) ?? '');
  const worker = `kubeadm join ${knownEndpoint(context)} --token ${token} ${between}--discovery-token-ca-cert-hash ${hash}`;
  if (certificateKey === undefined) return worker;
  const key = certificateKey === '' ? '' : ` --certificate-key ${certificateKey}`;
  return `${worker} ${between.trimStart()}--control-plane${key}`;
}

/** `kubeadm token create|list|delete|generate`. Source: kubernetes v1.32 cmd/kubeadm/app/cmd/token.go. */
export function* token(context: KubeadmContext, { words, flags }: Given, verb: string): Process<void> {
  const { out } = context;
  if (verb === 'generate') return out(`${newToken(context)}\n`);
  if (verb === 'create') {
    const made = words[0] ?? newToken(context);
    partsOf(made);
    yield* createToken(context, adminClient(context), made, flags.get('--ttl'), flags.get('--description'));
    const line = flags.has('--print-join-command')
      ? joinCommand(context, made, ' ', flags.get('--certificate-key'))
      : made;
    return out(`${line}\n`);
  }
  yield* verb === 'list' ? list(context) : remove(context, words);
}

function* list(context: KubeadmContext): Process<void> {
  const query = { fieldSelector: `type=${TOKEN_TYPE}` };
  const reply = yield* adminClient(context).resource(resources.secrets).list('kube-system', { query });
  if (isFailure(reply)) throw new KubeadmError(`failed to list bootstrap tokens: ${reply.message}`);
  const tokens = reply.items.flatMap((secret) => bootstrapTokenOf(secret) ?? []);
  const rows = tokens.map((one) => rowOf(one, context.self.engine.nowUs));
  if (rows.length > 0)
    context.out(table([['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'], ...rows]));
}

function rowOf(token: BootstrapToken, nowUs: number): readonly string[] {
  const { id, secret, expiration, expiresUs, usages, description, groups } = token;
  return [
    `${id}.${secret}`,
    expiration === '' ? '<forever>' : shortHumanDuration(expiresUs - nowUs),
    expiration || '<never>',
    usages.join(',') || '<none>',
    description || '<none>',
    groups.join(',') || '<none>',
  ];
}

/** Columns as Go's tabwriter lays them out. */
export function table(rows: readonly (readonly string[])[], gap = 3): string {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)) + gap);
  return rows
    .map((row) => `${row.map((cell, at) => (at === row.length - 1 ? cell : cell.padEnd(widths[at]))).join('')}\n`)
    .join('');
}

function* remove(context: KubeadmContext, words: readonly string[]): Process<void> {
  if (words.length === 0)
    throw new KubeadmError('missing subcommand; \'token delete\' is missing token of form "[a-z0-9]{6}"');
  for (const word of words) {
    const id = /^[a-z0-9]{6}$/.test(word) ? word : partsOf(word)[0];
    const reply = yield* adminClient(context).resource(resources.secrets).delete('kube-system', tokenSecretName(id));
    if (isNotFound(reply) || isFailure(reply))
      throw new KubeadmError(`failed to delete bootstrap token "${id}": ${reply.message}`);
    context.out(`bootstrap token "${id}" deleted\n`);
  }
}
