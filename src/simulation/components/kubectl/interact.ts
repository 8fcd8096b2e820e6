import type { KubeObject } from '../../apimachinery/meta.ts';
import { isStatusFailure } from '../../apimachinery/status.ts';
import type { WatchAnswer } from '../../client-go/index.ts';
import type { ContainerOutput } from '../../contracts/kubelet.ts';
import type { Process, Stream } from '../../engine/index.ts';
import { builtIn } from './arguments/mapping.ts';
import { fail, failWith, KubectlError } from './errors.ts';
import { Mailbox } from './mailbox.ts';
import { placeOf, type Session } from './session.ts';

/** The user's input while a command runs. */
export interface Keyboard {
  /** Returns the next line including its newline, or undefined after Ctrl-D. */
  line(): Process<string | undefined>;
  /** Sets a handler that receives Ctrl-C instead of the command being killed. Undefined removes it. */
  onInterrupt(handler: (() => void) | undefined): void;
}

interface Interaction {
  readonly subresource: 'exec' | 'attach';
  readonly name: string;
  readonly container: string;
  readonly command?: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
  /** Prints the log instead if the container can't be reached, usually because it has already exited. */
  readonly otherwise?: () => Process<void>;
}

/**
 * Runs an interactive session with a command in a container until it ends. Source: client-go tools/remotecommand;
 * kubectl cmd/exec/exec.go, SetupTTY.
 */
export function* interact(session: Session, { subresource, name, otherwise, ...options }: Interaction): Process<void> {
  const tty = options.tty && options.stdin && session.context.keyboard !== undefined && session.stdin === undefined;
  if (options.tty && options.stdin && !tty)
    session.err('Unable to use a TTY - input is not a terminal or the right kind of file\n');
  const body = { ...options, tty, stream: true };
  const reply = yield* session.send<KubeObject>({
    ...placeOf(builtIn('', 'pods'), session.namespace),
    verb: 'connect',
    name,
    subresource,
    body,
  });
  if (isStatusFailure(reply)) {
    if (!otherwise) return failWith(reply);
    session.err(`warning: couldn't attach to pod/${name}, falling back to streaming logs: ${reply.message}\n`);
    return yield* otherwise();
  }
  const { stream } = reply as unknown as WatchAnswer;
  const mailbox = new Mailbox<ContainerOutput>(session.client.actor, stream);
  const echo = new Echo();
  const typing = options.stdin ? session.client.actor.spawn(feed(session, stream, tty ? echo : undefined)) : undefined;
  const { keyboard } = session.context;
  if (tty) keyboard?.onInterrupt(() => stream.tell('request', 'input', '', '\u0003'));
  try {
    yield* show(session, mailbox, echo);
  } finally {
    typing?.cancel();
    if (tty) keyboard?.onInterrupt(undefined);
    mailbox.close();
  }
}

function* show(session: Session, mailbox: Mailbox<ContainerOutput>, echo: Echo): Process<void> {
  for (let output = yield* mailbox.next(); output !== undefined; output = yield* mailbox.next()) {
    if ('stdout' in output) session.out(echo.without(output.stdout));
    else if ('stderr' in output) session.err(output.stderr);
    else if ('error' in output) fail(output.error);
    else if (output.exitCode !== 0)
      throw new KubectlError(`command terminated with exit code ${output.exitCode}`, output.exitCode);
    else return;
  }
}

/** Forwards keyboard input or piped standard input. */
function* feed(session: Session, stream: Stream, echo: Echo | undefined): Process<void> {
  const { keyboard } = session.context;
  const tell = (data: string | null): void => stream.tell('request', 'input', '', data);
  if (session.stdin !== undefined && session.stdin !== '') tell(session.stdin);
  if (session.stdin !== undefined || !keyboard) return tell(null);
  for (;;) {
    const line = yield* keyboard.line();
    if (line === undefined && echo) tell('\u0004');
    else tell(line ?? null);
    if (line === undefined && !echo) return;
    if (line !== undefined) echo?.expect(line);
  }
}

/** Suppresses the remote terminal's echo of input that's already on the screen. */
class Echo {
  private expected = '';

  expect(typed: string): void {
    this.expected += typed.replace(/\n/g, '\r\n');
  }

  without(text: string): string {
    let length = 0;
    while (length < text.length && length < this.expected.length && text[length] === this.expected[length]) length++;
    if (length < text.length && length < this.expected.length) return text;
    this.expected = this.expected.slice(length);
    return text.slice(length);
  }
}

/** Source: kubectl cmd/attach/attach.go, Run. */
export function announceAttach(session: Session): void {
  if (session.release.has('WarnsThatAttachIsLogged'))
    session.err(
      'All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\n',
    );
  session.err("If you don't see a command prompt, try pressing enter.\n");
}
