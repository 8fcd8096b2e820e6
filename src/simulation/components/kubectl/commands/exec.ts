import { bool, duration, fileFlags, text } from '../arguments/flags.ts';
import type { Command } from '../command.ts';
import { fail } from '../errors.ts';
import { containerError, defaultContainer, podFor } from '../pod-target.ts';
import { interact } from '../interact.ts';

/** Runs a command in a container. Source: kubectl cmd/exec/exec.go. */
export const exec: Command = {
  name: 'exec',
  takesDashed: true,
  flags: [
    ...fileFlags,
    text('container', 'c'),
    bool('stdin', 'i'),
    bool('tty', 't'),
    bool('quiet', 'q'),
    duration('pod-running-timeout', '1m0s'),
  ],
  *run(session, { args, dashed, flags, path }) {
    if (args.length === 0) fail('pod, type/name or --filename must be specified');
    if (args.length > 1 && (dashed === undefined || session.release.has('ExecRefusesExtraArguments')))
      fail(
        `exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\nSee '${path} -h' for help and examples`,
      );
    const command = [...args.slice(1), ...(dashed ?? [])];
    if (command.length === 0) fail('you must specify at least one command for the container');
    const { pod } = yield* podFor(session, args[0]);
    const { status } = pod;
    if (status?.phase === 'Succeeded' || status?.phase === 'Failed')
      fail(`cannot exec into a container in a completed pod; current phase is ${status.phase}`);
    const error = containerError(session, pod, flags.text('container'));
    if (error) fail(error);
    const container = flags.text('container') || defaultContainer(session, pod, flags.bool('quiet'));
    yield* interact(session, {
      subresource: 'exec',
      name: pod.metadata.name!,
      container,
      command,
      stdin: flags.bool('stdin'),
      tty: flags.bool('tty'),
    });
  },
};
