import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isNotFound, isStatusFailure } from '../../../apimachinery/status.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import { parseTime } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, duration, int, selectorFlag, text } from '../arguments/flags.ts';
import { builtIn, groupResourceOf, type Mapping, mappingOf, requireRegistered } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import type { Command, Invocation } from '../command.ts';
import { fail, failWith, usage } from '../errors.ts';
import { selectorFromLabelSelector } from '../../../apimachinery/labels.ts';
import { containerError, defaultContainer } from '../pod-target.ts';
import type { Session } from '../session.ts';
import { followLogs, LogReader } from './log-reader.ts';

/** Source: kubectl cmd/logs/logs.go. */
export const logs: Command = {
  name: 'logs',
  flags: [
    selectorFlag,
    text('container', 'c'),
    bool('follow', 'f'),
    bool('previous', 'p'),
    bool('timestamps'),
    bool('prefix'),
    bool('all-containers'),
    bool('all-pods'),
    bool('ignore-errors'),
    int('tail', -1),
    int('limit-bytes'),
    int('max-log-requests', 5),
    duration('since'),
    text('since-time'),
    duration('pod-running-timeout', '20s'),
    bool('insecure-skip-tls-verify-backend'),
  ],
  *run(session, invocation) {
    const { flags } = invocation;
    checkFlags(invocation);
    const asked = invocation.args.length === 2 ? { ...invocation, args: invocation.args.slice(0, 1) } : invocation;
    const readers = (yield* podsOf(session, asked)).flatMap((pod) =>
      containersOf(session, flags, pod, invocation.args[1] ?? flags.text('container')).map(
        (container) => new LogReader(session, flags, pod, container),
      ),
    );
    if (!flags.bool('follow')) for (const reader of readers) yield* reader.print();
    else {
      if (readers.length > Math.max(1, flags.int('max-log-requests')))
        fail(
          `you are attempting to follow ${readers.length} log streams, but maximum allowed concurrency is ${flags.int('max-log-requests')}, use --max-log-requests to increase the limit`,
        );
      yield* followLogs(readers);
    }
  },
};

const USAGE =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command";

/** Source: kubectl cmd/logs/logs.go, Complete and Validate. */
function checkFlags({ args, flags, path }: Invocation): void {
  if (args.length > 2) usage(USAGE, path);
  const since = flags.text('since-time');
  if (since !== '' && Number.isNaN(parseTime(since)))
    fail(`parsing time ${quote(since)} as "2006-01-02T15:04:05Z07:00": cannot parse ${quote(since)} as "2006"`);
  if (flags.text('selector') !== '' && args.length > 0) usage('only a selector (-l) or a POD name is allowed', path);
  if (flags.text('since-time') !== '' && flags.durationUs('since') !== 0)
    fail('at most one of `sinceTime` or `sinceSeconds` may be specified');
  if (flags.changed('since') && flags.durationUs('since') < 0) fail('--since must be greater than 0');
  if (flags.int('tail') < -1) fail('--tail must be greater than or equal to -1');
  if (flags.int('limit-bytes') < 0) fail('--limit-bytes must be greater than 0');
  const container = args[1] ?? flags.text('container');
  if (flags.bool('all-containers') && container !== '')
    fail(`--all-containers=true should not be specified with container name ${container}`);
}

function* podsOf(session: Session, { args, flags, path }: Invocation): Process<readonly KubeObject[]> {
  const selector = flags.text('selector');
  if (selector !== '') return yield* matching(session, selector);
  if (args.length === 0) usage(USAGE, path);
  const [type, name] = args[0].includes('/') ? args[0].split('/') : ['pods', args[0]];
  const mapping = yield* mappingOf(session, type);
  const object = yield* session.get(mapping, session.namespace, name);
  if (!isStatusFailure(object)) requireRegistered(mapping);
  if (isNotFound(object))
    fail(
      `error from server (NotFound): ${groupResourceOf(mapping)} "${name}" not found in namespace "${session.namespace}"`,
    );
  if (isStatusFailure(object)) return failWith(object);
  if (mapping.kind === 'Pod') return [object as KubeObject];
  return yield* ownPods(session, mapping, object as KubeObject, flags.bool('all-pods'));
}

function* matching(session: Session, labelSelector: string): Process<readonly KubeObject[]> {
  const pods = yield* session.list(builtIn('', 'pods'), session.namespace, { labelSelector });
  if (isStatusFailure(pods)) return failWith(pods);
  if (pods.length === 0) session.err(`No resources found in ${session.namespace} namespace.\n`);
  return pods as readonly KubeObject[];
}

function* ownPods(session: Session, mapping: Mapping, owner: KubeObject, all: boolean): Process<readonly KubeObject[]> {
  const selector =
    mapping.kind === 'Service' || mapping.kind === 'ReplicationController'
      ? { matchLabels: owner.spec.selector }
      : owner.spec?.selector;
  if (!selector)
    fail(
      `cannot get the logs from *${mapping.version}.${mapping.kind}: selector for *${mapping.version}.${mapping.kind} not implemented`,
    );
  const pods = yield* matching(session, selectorFromLabelSelector(selector).toString());
  if (all) return pods;
  if (pods.length > 1) session.err(`Found ${pods.length} pods, using pod/${pods[0].metadata.name}\n`);
  return pods.slice(0, 1);
}

function containersOf(session: Session, flags: Flags, pod: KubeObject, wanted: string): string[] {
  const { spec } = pod;
  const names = (spec.containers as readonly { name: string }[]).map(({ name }) => name);
  if (flags.bool('all-containers'))
    return [...((spec.initContainers ?? []) as readonly { name: string }[]).map(({ name }) => name), ...names];
  const error = containerError(session, pod, wanted, `container ${wanted} is not valid for pod ${pod.metadata.name}`);
  return error ? fail(error) : [wanted || defaultContainer(session, pod)];
}
