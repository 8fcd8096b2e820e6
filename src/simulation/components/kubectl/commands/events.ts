import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { WatchEvent } from '../../../apimachinery/request.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { WatchAnswer } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, outputFlags, strings, text } from '../arguments/flags.ts';
import { builtIn, findMapping } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import type { Command } from '../command.ts';
import { ageText, type EventFields, lastUs } from '../describe/events.ts';
import { fail, failWith, KubectlError } from '../errors.ts';
import { Mailbox } from '../mailbox.ts';
import { listOf, printerFor } from '../printers/printer.ts';
import type { Session } from '../session.ts';
import { alignRows, alignTabs, tableTabs } from '../tabwriter.ts';

/** Source: kubectl cmd/events. */
export const events: Command = {
  name: 'events',
  flags: [
    ...outputFlags,
    text('for'),
    strings('types'),
    bool('all-namespaces', 'A'),
    bool('watch', 'w'),
    bool('no-headers'),
    text('chunk-size'),
  ],
  *run(session, { flags }) {
    const everywhere = flags.bool('all-namespaces');
    if (flags.text('for') !== '' && !/^[^/]+\/[^/]+$/.test(flags.text('for')))
      fail('--for must be in resource/name form');
    if (flags.list('types').some((type) => !['normal', 'warning'].includes(type.toLowerCase())))
      fail('valid --types are Normal or Warning');
    const [type, name] = flags.text('for').split('/');
    const kind = name === undefined ? undefined : yield* kindOf(session, type);
    const fieldSelector = kind === undefined ? undefined : `involvedObject.kind=${kind},involvedObject.name=${name}`;
    const found = yield* session.list(builtIn('', 'events'), everywhere ? '' : session.namespace, { fieldSelector });
    if (isStatusFailure(found)) return failWith(found);
    const wanted = (event: KubeObject): boolean =>
      flags.list('types').length === 0 ||
      flags.list('types').some((one) => one.toLowerCase() === String(event.type).toLowerCase());
    const list = (found as readonly KubeObject[]).filter(wanted).sort((a, b) => lastUs(fields(a)) - lastUs(fields(b)));
    if (flags.bool('watch')) return yield* follow(session, flags, list, wanted, fieldSelector);
    const printer = printerFor(session, flags);
    if (list.length === 0)
      return session.err(everywhere ? 'No events found.\n' : `No events found in ${session.namespace} namespace.\n`);
    // The name printer doesn't support this list type.
    if (flags.text('output') === 'name') return session.line('');
    if (printer) return session.out(printer(listOf(list)));
    const rows = list.map((event) => rowOf(event, session.nowUs, everywhere).join('\t'));
    session.line(
      alignTabs(
        [...(flags.bool('no-headers') ? [] : [headerOf(everywhere).join('\t')]), ...rows].join('\n'),
        tableTabs,
      ),
    );
  },
};

function* kindOf(session: Session, type: string): Process<string> {
  const mapping = yield* findMapping(session, type);
  if (mapping === undefined) throw new KubectlError(`the server doesn't have a resource type "${type}"`);
  return mapping.kind;
}

const headerOf = (everywhere: boolean): string[] => [
  ...(everywhere ? ['NAMESPACE'] : []),
  'LAST SEEN',
  'TYPE',
  'REASON',
  'OBJECT',
  'MESSAGE',
];

/** Prints the existing events, then watches for new ones. Columns widen but never narrow. */
function* follow(
  session: Session,
  flags: Flags,
  list: readonly KubeObject[],
  wanted: (event: KubeObject) => boolean,
  fieldSelector: string | undefined,
): Process<void> {
  const everywhere = flags.bool('all-namespaces');
  const widths: number[] = [];
  const seen = new Set(list.map(({ metadata }) => `${metadata.uid}/${metadata.resourceVersion}`));
  const print = (rows: readonly string[][]): void => session.line(alignRows([...rows], tableTabs, widths));
  print([
    ...(flags.bool('no-headers') ? [] : [headerOf(everywhere)]),
    ...list.map((event) => rowOf(event, session.nowUs, everywhere)),
  ]);
  const answer = yield* session.watch(builtIn('', 'events'), everywhere ? '' : session.namespace, {
    fieldSelector,
    resourceVersion: '0',
  });
  if (isStatusFailure(answer)) return failWith(answer);
  const mailbox = new Mailbox<WatchEvent>(session.client.actor, (answer as WatchAnswer).stream);
  for (let event = yield* mailbox.next(); event !== undefined; event = yield* mailbox.next()) {
    const { metadata } = event.object;
    if (
      (event.type !== 'ADDED' && event.type !== 'MODIFIED') ||
      !wanted(event.object) ||
      seen.has(`${metadata.uid}/${metadata.resourceVersion}`)
    )
      continue;
    print([rowOf(event.object, session.nowUs, everywhere)]);
  }
}

const fields = (event: KubeObject): EventFields => event as unknown as EventFields;

function rowOf(event: KubeObject, nowUs: number, everywhere: boolean): string[] {
  const { involvedObject } = event;
  return [
    ...(everywhere ? [event.metadata.namespace ?? ''] : []),
    ageText(fields(event), nowUs),
    fields(event).type ?? '',
    fields(event).reason ?? '',
    `${involvedObject.kind}/${involvedObject.name}`,
    (fields(event).message ?? '').trim(),
  ];
}
