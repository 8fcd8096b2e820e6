import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { LogLine } from '../../../contracts/kubelet.ts';
import type { Process } from '../../../engine/index.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { fail, failWith } from '../errors.ts';
import { placeOf, type Session } from '../session.ts';
import { type LogAnswer, LogText } from './log-text.ts';

const FOLLOW_US = 250_000;
const RETRY_US = 1_000_000;
/** The default of `--tail` with a selector. */
const SELECTOR_TAIL = 10;

/** Prints new lines from all readers, until each pod has finished or reached `--limit-bytes`. */
export function* followLogs(readers: readonly LogReader[]): Process<void> {
  const open = new Set(readers);
  for (;;) {
    for (const reader of open) {
      yield* reader.print();
      if (!(yield* reader.hasMore())) open.delete(reader);
    }
    if (open.size === 0) return;
    yield FOLLOW_US;
  }
}

/** Reads one container's log for `kubectl logs`. */
export class LogReader {
  /** The time of the newest line that was read. Undefined before the first request. */
  private readUs: number | undefined;
  private readonly text: LogText;
  private readonly session: Session;
  private readonly flags: Flags;
  private readonly pod: KubeObject;
  private readonly container: string;

  constructor(session: Session, flags: Flags, pod: KubeObject, container: string) {
    this.session = session;
    this.flags = flags;
    this.pod = pod;
    this.container = container;
    this.text = new LogText(
      flags.bool('timestamps'),
      flags.int('limit-bytes'),
      flags.bool('prefix') || flags.bool('all-pods') ? `[pod/${pod.metadata.name}/${container}] ` : '',
    );
  }

  /** Prints the lines that are new since the last call. */
  *print(): Process<void> {
    const tail = this.readUs === undefined ? this.tail() : -1;
    // With `--tail=0`, the last line only marks where to continue.
    const lines = yield* this.read(tail === 0 ? 1 : tail);
    for (const line of tail === 0 ? [] : lines)
      if (line.atUs > (this.readUs ?? -1) && !this.text.isFull) this.session.out(this.text.format(line));
    this.readUs = Math.max(this.readUs ?? 0, lines.at(-1)?.atUs ?? 0);
  }

  *hasMore(): Process<boolean> {
    if (this.text.isFull) return false;
    const { namespace, name } = this.pod.metadata;
    const pod = yield* this.session.get(builtIn('', 'pods'), namespace!, name!);
    return !isStatusFailure(pod) && ['Running', 'Pending'].includes((pod as KubeObject).status?.phase);
  }

  private tail(): number {
    const { flags, session } = this;
    const isDefault = flags.text('selector') !== '' && !flags.changed('tail') && !session.leniency.dropsFlagValues;
    return isDefault ? SELECTOR_TAIL : flags.int('tail');
  }

  private since(): object {
    const { flags, readUs } = this;
    if (readUs) return {};
    if (flags.durationUs('since') > 0) return { sinceSeconds: flags.durationUs('since') / 1_000_000 };
    return flags.text('since-time') === '' ? {} : { sinceTime: flags.text('since-time') };
  }

  private *read(tailLines: number, waitedUs = 0): Process<readonly LogLine[]> {
    const { flags, container, pod } = this;
    const reply = yield* this.session.send<LogAnswer & KubeObject>({
      ...placeOf(builtIn('', 'pods'), pod.metadata.namespace!),
      verb: 'get',
      name: pod.metadata.name,
      subresource: 'log',
      body: {
        container,
        ...(flags.bool('previous') && { previous: true }),
        ...(tailLines >= 0 && { tailLines }),
        ...this.since(),
      },
    });
    if (!isStatusFailure(reply)) return (reply as LogAnswer).lines;
    const retries = flags.bool('follow') && this.readUs === undefined && this.session.release.has('FollowWaitsForLog');
    if (!retries) return failWith(reply);
    this.session.err(`${reply.message}\n`);
    yield RETRY_US;
    if (waitedUs + RETRY_US >= flags.durationUs('pod-running-timeout')) fail('context deadline exceeded');
    return yield* this.read(tailLines, waitedUs + RETRY_US);
  }
}
