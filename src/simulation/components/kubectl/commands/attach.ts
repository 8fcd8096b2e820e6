import { bool, duration, text } from '../arguments/flags.ts';
import type { Command } from '../command.ts';
import { fail } from '../errors.ts';
import { announceAttach, interact } from '../interact.ts';
import { containerError, defaultContainer, podFor } from '../pod-target.ts';

/** Source: kubectl cmd/attach/attach.go. */
export const attach: Command = {
  name: 'attach',
  flags: [
    text('container', 'c'),
    bool('stdin', 'i'),
    bool('tty', 't'),
    bool('quiet', 'q'),
    duration('pod-running-timeout', '1m0s'),
  ],
  *run(session, { args, flags }) {
    if (args.length === 0) fail('at least 1 argument is required for attach');
    if (args.length > 2)
      fail('expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ' + `${args.length}: [${args.join(' ')}]`);
    const { pod } = yield* podFor(session, args.length === 2 ? args.join('/') : args[0]);
    const { phase } = pod.status ?? {};
    if (phase === 'Succeeded' || phase === 'Failed')
      fail(`cannot attach a container in a completed pod; current phase is ${phase}`);
    const wanted = flags.text('container');
    const error = containerError(session, pod, wanted, `container ${wanted} not found in pod ${pod.metadata.name}`);
    if (error) fail(`cannot attach to the container: ${error}`);
    const container = wanted || defaultContainer(session, pod, flags.bool('quiet'));
    if (!flags.bool('quiet')) announceAttach(session);
    yield* interact(session, {
      subresource: 'attach',
      name: pod.metadata.name!,
      container,
      stdin: flags.bool('stdin'),
      tty: flags.bool('tty'),
    });
  },
};
