import {
  prefixEnd,
  type KeyValue,
  type RangeRequest,
  type RangeResponse,
  type TxnResponse,
  type WatchResponse,
} from '../../contracts/etcd.ts';
import { type Process, Signal, type Stream } from '../../engine/index.ts';
import { ask, askAny, type EtcdCommand, fail } from './call.ts';

/** The key prefix under which Kubernetes stores its objects. */
const REGISTRY = '/registry/';
const wants = ({ options }: EtcdCommand, name: string): boolean => options.has(name) && options.get(name) !== 'false';

/**
 * Returns the key range that a command selects: one key, a prefix, all keys from one on, or an explicit range. Returns
 * undefined if no key was given.
 */
function rangeOf(command: EtcdCommand): Pick<RangeRequest, 'key' | 'rangeEnd'> | undefined {
  const [key, rangeEnd] = command.args;
  if (key === undefined) return undefined;
  if (wants(command, 'from-key')) return { key, rangeEnd: '\0' };
  if (!wants(command, 'prefix')) return rangeEnd === undefined ? { key } : { key, rangeEnd };
  return { key, rangeEnd: key === '' ? '\0' : prefixEnd(key) };
}

/** Kubernetes stores protobuf, but the simulation stores objects and prints them as readable JSON. */
const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

function print(command: EtcdCommand, { kvs, count, revision }: RangeResponse): void {
  const { call, options } = command;
  const [onlyKeys, onlyValues] = [wants(command, 'keys-only'), wants(command, 'print-value-only')];
  if (options.get('write-out') === 'json') return call.out(`${JSON.stringify({ revision, kvs, count })}\n`);
  if (options.get('write-out') === 'fields') return kvs.forEach((kv) => call.out(fieldsOf(kv)));
  if (wants(command, 'count-only')) return;
  for (const { key, value } of kvs) {
    if (!onlyValues) call.out(`${key}\n`);
    call.out(onlyKeys ? '\n' : `${textOf(value)}\n`);
  }
}

const fieldsOf = ({ key, createRevision, modRevision, version, value, lease }: KeyValue): string =>
  `"Key" : ${JSON.stringify(key)}\n"CreateRevision" : ${createRevision}\n"ModRevision" : ${modRevision}\n"Version" : ${version}\n"Value" : ${JSON.stringify(textOf(value))}\n"Lease" : ${lease}\n`;

/** `get KEY [--prefix] [--keys-only] [--rev N] [--limit N] [-w json|fields]`. */
export function* get(command: EtcdCommand): Process<number> {
  const range = rangeOf(command);
  if (!range) return fail(command, 'get command needs one argument as key and an optional argument as range_end');
  const number = (name: string): number => Number(command.options.get(name) ?? 0);
  const request = { ...range, revision: number('rev'), limit: number('limit') };
  const answer = yield* askAny<RangeResponse>(command, { method: 'range', request }, range.key);
  if (typeof answer === 'string') return fail(command, answer);
  print(command, answer);
  return 0;
}

/** `put KEY VALUE`. Keys under /registry/ are refused, because the API server couldn't decode a plain string there. */
export function* put(command: EtcdCommand): Process<number> {
  const [key, value] = command.args;
  if (key === undefined || value === undefined)
    return fail(command, 'put command needs 1 argument and input from stdin or 2 arguments');
  if (key === '') return fail(command, 'etcdserver: key is not provided');
  if (key.startsWith(REGISTRY))
    return fail(
      command,
      `${key} belongs to kube-apiserver: a text there would break every list that reads it. Use kubectl`,
    );
  const request = { compare: [], success: [{ op: 'put', key, value } as const], failure: [] };
  const answer = yield* askAny<TxnResponse>(command, { method: 'txn', request }, key);
  if (typeof answer === 'string') return fail(command, answer);
  command.call.out('OK\n');
  return 0;
}

/** `del KEY [--prefix]`. It bypasses the API server, so there is no admission and no cleanup. */
export function* del(command: EtcdCommand): Process<number> {
  const range = rangeOf(command);
  if (!range) return fail(command, 'del command needs one argument as key and an optional argument as range_end');
  const request = { compare: [], success: [{ op: 'delete', ...range } as const], failure: [] };
  const answer = yield* askAny<TxnResponse>(command, { method: 'txn', request }, range.key);
  if (typeof answer === 'string') return fail(command, answer);
  command.call.out(`${answer.responses[0]?.length ?? 0}\n`);
  return 0;
}

/** `watch KEY [--prefix] [--rev N]`. It runs until Ctrl-C. */
export function* watch(command: EtcdCommand): Process<number> {
  const range = rangeOf(command);
  const { call, admin, endpoints, options } = command;
  if (!range) return fail(command, 'watch in non-interactive mode requires an argument as key');
  const request = { ...range, startRevision: Number(options.get('rev') ?? 0) };
  const answer = yield* ask<{ readonly stream: Stream }>(admin, endpoints[0]!, { method: 'watch', request }, range.key);
  if (typeof answer === 'string') return fail(command, answer);
  const ended = new Signal();
  const { stream } = answer;
  stream.onMessage = (body) => {
    for (const { type, kv } of (body as WatchResponse).events)
      call.out(`${type === 'put' ? 'PUT' : 'DELETE'}\n${kv.key}\n${kv.value === null ? '' : textOf(kv.value)}\n`);
  };
  stream.onClose = () => ended.notify();
  try {
    yield* ended.wait();
    return fail(command, 'watch is canceled by the server');
  } finally {
    stream.close();
  }
}
