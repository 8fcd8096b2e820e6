import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { WatchAnswer } from '../../../client-go/index.ts';
import type { ContainerOutput } from '../../../contracts/kubelet.ts';
import type { Process } from '../../../engine/index.ts';
import { type ArchiveMember, packArchive } from '../../../apimachinery/archive.ts';
import { bool, text } from '../arguments/flags.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Command } from '../command.ts';
import { fail, failWith, KubectlError } from '../errors.ts';
import { Mailbox } from '../mailbox.ts';
import { defaultContainer } from '../pod-target.ts';
import { placeOf, type Session } from '../session.ts';
import { refuses } from '../../../contracts/leniency.ts';
import { NO_SPACE } from '../../../contracts/no-space.ts';
import { goArchiveErrors, unpackArchive } from '../../../apimachinery/unpack-archive.ts';

/** `[[namespace/]pod:]path`. */
interface CopyPlace {
  readonly namespace: string;
  /** '' for a local path. */
  readonly pod: string;
  readonly path: string;
}

/** Copies files as an archive, using `tar` in the container. Source: kubectl cmd/cp/cp.go. */
export const cp: Command = {
  name: 'cp',
  flags: [text('container', 'c'), bool('no-preserve'), text('retries')],
  *run(session, { args, flags }) {
    if (args.length !== 2) fail('source and destination are required');
    const [from, to] = args.map((word) => placeOfWord(session, word));
    if (from.pod !== '' && to.pod !== '') fail('one of src or dest must be a local file specification');
    if (from.pod === '' && to.pod === '') fail('one of src or dest must be a remote file specification');
    if (from.path === '' || to.path === '') fail('filepath can not be empty');
    const remote = from.pod === '' ? to : from;
    const members = from.pod === '' ? localMembers(session, from.path) : [];
    const pod = yield* session.get(builtIn('', 'pods'), remote.namespace, remote.pod);
    if (isStatusFailure(pod)) return failWith(pod);
    const container = flags.text('container') || defaultContainer(session, pod as KubeObject);
    const run: Run = (command, input) => runIn(session, remote, container, command, input);
    if (from.pod === '') yield* toPod(session, run, members, from.path, to.path);
    else yield* fromPod(session, run, from.path, to.path);
  },
};

type Run = (
  command: readonly string[],
  input?: string,
) => Process<{ readonly output: string; readonly errors: string; readonly exitCode: number }>;

function placeOfWord({ namespace }: Session, word: string): CopyPlace {
  const colon = word.indexOf(':');
  if (colon < 0) return { namespace: '', pod: '', path: word };
  const parts = word.slice(0, colon).split('/');
  if (colon === 0 || parts.length > 2)
    return fail('filespec must match the canonical format: [[namespace/]pod:]file/path');
  return { namespace: parts.length === 2 ? parts[0] : namespace, pod: parts.at(-1)!, path: word.slice(colon + 1) };
}

const baseOf = (path: string): string => path.replace(/\/+$/, '').split('/').at(-1)!;
const folderOf = (path: string): string => path.replace(/\/*[^/]+\/*$/, '') || (path.startsWith('/') ? '/' : '.');

/** Returns the archive members for a local path. The root member's name is ''. */
function localMembers({ context }: Session, path: string, name = ''): ArchiveMember[] {
  const content = context.readFile?.(path);
  if (content !== undefined) return [{ path: name, isDirectory: false, content }];
  const names = context.listFiles?.(path) ?? fail(`${path} doesn't exist in local filesystem`);
  return [
    { path: name, isDirectory: true, content: '' },
    ...names.flatMap((one) => localMembers({ context } as Session, `${path}/${one}`, `${name}/${one}`)),
  ];
}

/** Copies into the destination if it's an existing directory, and otherwise to that name. */
function* toPod(
  session: Session,
  run: Run,
  members: readonly ArchiveMember[],
  from: string,
  to: string,
): Process<void> {
  const isFolder = (yield* run(['test', '-d', to])).exitCode === 0;
  const target = isFolder ? `${to.replace(/\/+$/, '')}/${baseOf(from)}` : to;
  const archive = packArchive(members.map((member) => ({ ...member, path: `${baseOf(target)}${member.path}` })));
  const { output, errors, exitCode } = yield* run(['tar', '-xmf', '-', '-C', folderOf(target)], archive);
  if (exitCode === 0) return;
  session.out(output);
  session.err(errors);
  throw new KubectlError(`command terminated with exit code ${exitCode}`, exitCode);
}

function* fromPod(session: Session, run: Run, from: string, to: string): Process<void> {
  const { output } = yield* run(['tar', 'cf', '-', from]);
  const prefix = from.replace(/^\/+|\/+$/g, '');
  const { members, problem: damage } = unpackArchive(output);
  if (damage) fail(goArchiveErrors[damage]);
  // Like the real kubectl, this shows tar's error and still exits with 0.
  if (members.length === 0) session.err(`tar: ${from}: No such file or directory, or it can't be read\n`);
  for (const { path, isDirectory, content } of members) {
    const place = `${to.replace(/\/+$/, '')}${path.slice(prefix.length)}`;
    if (isDirectory) {
      session.context.makeDirectory?.(place);
      continue;
    }
    if (session.context.listFiles?.(place) !== undefined) fail(`open ${place}: is a directory`);
    const problem = session.context.writeFile?.(place, content);
    if (problem === NO_SPACE) fail(`write ${place}: ${problem.toLowerCase()}`);
    if (problem && refuses(session.client.actor.engine.leniency, 9)) fail(`open ${place}: ${problem.toLowerCase()}`);
  }
}

/** Runs a command in a container and captures its output. */
function* runIn(
  session: Session,
  { namespace, pod }: CopyPlace,
  container: string,
  command: readonly string[],
  input?: string,
): ReturnType<Run> {
  const body = { container, command, stdin: input !== undefined, tty: false, stream: true };
  const reply = yield* session.send<KubeObject>({
    ...placeOf(builtIn('', 'pods'), namespace),
    verb: 'connect',
    name: pod,
    subresource: 'exec',
    body,
  });
  if (isStatusFailure(reply)) return failWith(reply);
  const { stream } = reply as unknown as WatchAnswer;
  const mailbox = new Mailbox<ContainerOutput>(session.client.actor, stream);
  if (input !== undefined) for (const data of [input, null]) stream.tell('request', 'input', '', data);
  let [output, errors] = ['', ''];
  for (let event = yield* mailbox.next(); event !== undefined; event = yield* mailbox.next()) {
    if ('stdout' in event) output += event.stdout;
    else if ('stderr' in event) errors += event.stderr;
    else if ('error' in event) fail(event.error);
    else if ('exitCode' in event) {
      mailbox.close();
      return { output, errors, exitCode: event.exitCode };
    }
  }
  return { output, errors, exitCode: 0 };
}
