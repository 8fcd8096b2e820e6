import { ALPHABET } from '../../../../apimachinery/hash.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { createTwoWayMergePatch } from '../../../../apimachinery/patch/three-way.ts';
import { isStatusFailure } from '../../../../apimachinery/status.ts';
import type { Process } from '../../../../engine/index.ts';
import { text } from '../../arguments/flags.ts';
import { builtIn } from '../../arguments/mapping.ts';
import { readInfos, targetsOf } from '../../arguments/targets.ts';
import type { Command, Invocation } from '../../command.ts';
import { fail, failWith, failWithAll } from '../../errors.ts';
import { announceAttach, interact } from '../../interact.ts';
import { placeOf, type Session } from '../../session.ts';
import { printLog } from '../run-attached.ts';
import { waitForCondition } from '../wait.ts';
import { checkDebugFlags, debugContainer, debugFlags } from './options.ts';
import { copyOf, nodePod } from './pods.ts';

const deprecated = ({ release }: Session): string =>
  release.has('DebugsWithGeneralProfile')
    ? '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n'
    : '--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".\n';
const pods = builtIn('', 'pods');

/** Source: kubectl cmd/debug/debug.go. */
export const debug: Command = {
  name: 'debug',
  takesDashed: true,
  flags: debugFlags,
  inRelease: (release) =>
    release.has('DebugsWithGeneralProfile')
      ? { flags: debugFlags.map((flag) => (flag.name === 'profile' ? text('profile', undefined, 'general') : flag)) }
      : {},
  *run(session, invocation) {
    const { args, flags } = invocation;
    checkDebugFlags(invocation);
    if (flags.text('profile') === 'legacy') session.err(deprecated(session));
    const words = args.every((word) => !word.includes('/')) ? ['pods', ...args] : args;
    const { infos, failures } = yield* readInfos(
      session,
      yield* targetsOf(session, args.length === 0 ? [] : words, flags),
    );
    for (const { mapping, object } of infos) {
      if (mapping.kind === 'Node')
        yield* created(
          session,
          invocation,
          yield* nodeDebugger(session, invocation, object),
          flags.text('container') || 'debugger',
        );
      else if (mapping.kind !== 'Pod')
        fail(`"${mapping.group}/${mapping.version}, Kind=${mapping.kind}" not supported by debug`);
      else if (flags.text('copy-to') === '') yield* ephemeral(session, invocation, object);
      else yield* copied(session, invocation, object);
    }
    failWithAll(failures);
  },
};

function suffix(session: Session, { kind, metadata }: KubeObject): string {
  const about = `${kind}/${metadata.namespace}/${metadata.name}`;
  const draw = session.client.actor.engine.naming.next('kubectl/debug', about);
  return Array.from({ length: 5 }, () => ALPHABET[draw(ALPHABET.length)]).join('');
}

/** Returns the given container name, or generates one and prints it. */
function nameOf(session: Session, { flags }: Invocation, pod: KubeObject): string {
  const given = flags.text('container');
  if (given !== '') return given;
  if (flags.text('image') === '') return (pod.spec.containers as readonly { name: string }[])[0].name;
  const made = `debugger-${suffix(session, pod)}`;
  if (!flags.bool('quiet')) session.line(`Defaulting debug container name to ${made}.`);
  return made;
}

function* ephemeral(session: Session, invocation: Invocation, pod: KubeObject): Process<void> {
  const { flags } = invocation;
  const target = flags.text('target');
  if (target !== '' && !flags.bool('quiet'))
    session.line(
      `Targeting container "${target}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    );
  const name = nameOf(session, invocation, pod);
  const container = {
    ...debugContainer(name, invocation.dashed, flags),
    ...(target ? { targetContainerName: target } : {}),
  };
  const changed = {
    ...pod,
    spec: { ...pod.spec, ephemeralContainers: [...((pod.spec.ephemeralContainers ?? []) as object[]), container] },
  };
  const body = createTwoWayMergePatch(pod, changed, 'Pod');
  const reply = yield* session.send({
    ...placeOf(pods, session.namespace),
    verb: 'patch',
    name: pod.metadata.name,
    subresource: 'ephemeralcontainers',
    contentType: 'application/strategic-merge-patch+json',
    body,
  });
  if (isStatusFailure(reply)) return failWith(reply);
  yield* attachTo(session, invocation, reply as KubeObject, name);
}

function* copied(session: Session, invocation: Invocation, pod: KubeObject): Process<void> {
  const { flags } = invocation;
  const name = nameOf(session, invocation, pod);
  const copy = copyOf(pod, name, invocation);
  if (flags.bool('replace')) {
    const gone = yield* session.send({ ...placeOf(pods, session.namespace), verb: 'delete', name: pod.metadata.name });
    if (isStatusFailure(gone)) return failWith(gone);
  }
  yield* created(session, invocation, copy, name);
}

function* nodeDebugger(session: Session, invocation: Invocation, node: KubeObject): Process<KubeObject> {
  const pod = nodePod(node, suffix(session, node), invocation, session.namespace);
  if (!invocation.flags.bool('quiet'))
    session.line(
      `Creating debugging pod ${pod.metadata.name} with container ${invocation.flags.text('container') || 'debugger'} on node ${node.metadata.name}.`,
    );
  return pod;
}

function* created(session: Session, invocation: Invocation, pod: KubeObject, container: string): Process<void> {
  const reply = yield* session.send({ ...placeOf(pods, session.namespace), verb: 'create', body: pod });
  if (isStatusFailure(reply)) return failWith(reply);
  yield* attachTo(session, invocation, reply as KubeObject, container);
}

interface Status {
  readonly name: string;
  readonly state?: { readonly running?: object; readonly terminated?: object };
}

/** Attaches to the new container once it's running, if requested. */
function* attachTo(session: Session, { flags }: Invocation, pod: KubeObject, container: string): Process<void> {
  if (!(flags.changed('attach') ? flags.bool('attach') : flags.bool('stdin'))) return;
  const stateOf = ({ status }: KubeObject): Status['state'] =>
    [
      ...((status?.containerStatuses ?? []) as Status[]),
      ...((status?.ephemeralContainerStatuses ?? []) as Status[]),
    ].find(({ name }) => name === container)?.state;
  const started = (one: KubeObject): boolean => (stateOf(one)?.running ?? stateOf(one)?.terminated) !== undefined;
  yield* waitForCondition(session, pods, session.namespace, pod, started, WAIT_US);
  const now = yield* session.get(pods, session.namespace, pod.metadata.name!);
  if (!isStatusFailure(now) && stateOf(now as KubeObject)?.terminated)
    return yield* printLog(session, pod.metadata.name!, container);
  announceAttach(session);
  yield* interact(session, {
    subresource: 'attach',
    name: pod.metadata.name!,
    container,
    stdin: flags.bool('stdin'),
    tty: flags.bool('tty'),
    otherwise: () => printLog(session, pod.metadata.name!, container),
  });
}

const WAIT_US = 600_000_000;
