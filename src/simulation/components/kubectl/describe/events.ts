import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import { humanDuration, timeToUs } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Session } from '../session.ts';
import type { Lines } from './lines.ts';

interface EventFields {
  readonly lastTimestamp?: string | null;
  readonly firstTimestamp?: string | null;
  readonly eventTime?: string | null;
  readonly count?: number;
  readonly series?: { readonly count: number; readonly lastObservedTime: string };
  readonly source?: { readonly component?: string; readonly host?: string };
  readonly reportingComponent?: string;
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly involvedObject?: { readonly fieldPath?: string };
}

/**
 * Prints an object's events, oldest first, at the end of its description. Some Node events use the name as the UID.
 * A static pod's events have the UID in its mirror pod's annotation. Source: kubectl describe, DescribeEvents.
 */
export function* describeEvents(
  session: Session,
  object: KubeObject,
  lines: Lines,
  uids: readonly string[] = [object.metadata.annotations?.['kubernetes.io/config.mirror'] ?? object.metadata.uid ?? ''],
): Process<void> {
  const { name, namespace = '' } = object.metadata;
  const found: KubeObject[] = [];
  for (const uid of uids) {
    const fieldSelector = [
      `involvedObject.name=${name}`,
      ...(namespace ? [`involvedObject.namespace=${namespace}`] : []),
      `involvedObject.kind=${object.kind}`,
      `involvedObject.uid=${uid}`,
    ]
      .sort((a, b) => (a < b ? -1 : 1))
      .join(',');
    const events = yield* session.list(builtIn('', 'events'), namespace, { fieldSelector });
    if (isStatusFailure(events)) return;
    found.push(...(events as readonly KubeObject[]));
  }
  printEvents(found, session.nowUs, lines);
}

function printEvents(events: readonly KubeObject[], nowUs: number, lines: Lines): void {
  if (events.length === 0) return lines.line('Events:\t<none>');
  lines.line('Events:\n  Type\tReason\tAge\tFrom\tMessage');
  lines.at(1, '----\t------\t----\t----\t-------');
  // events.k8s.io Events have no lastTimestamp, so they sort first.
  const stamp = (event: KubeObject): number => timeToUs((event as unknown as EventFields).lastTimestamp) ?? 0;
  const sorted = [...events].sort((a, b) => stamp(a) - stamp(b));
  for (const event of sorted) lines.at(1, eventLine(event as unknown as EventFields, nowUs, lines));
}

function eventLine(event: EventFields, nowUs: number, { release }: Lines): string {
  const from = event.source?.component ? event.source.component : (event.reportingComponent ?? '');
  const about = release.has('UnnamedContainerEvents') && event.involvedObject?.fieldPath;
  const message = (about ? `${about}: ` : '') + (event.message ?? '').trim();
  return [event.type, event.reason, ageText(event, nowUs), from, message].join('\t');
}

const since = (time: string | null | undefined, nowUs: number): string =>
  time ? humanDuration(nowUs - timeToUs(time)!) : '<unknown>';

/** Formats '5s', or '3s (x4 over 2m)' for a repeated event. */
export function ageText(event: EventFields, nowUs: number): string {
  const first = event.firstTimestamp || event.eventTime;
  if (event.series)
    return `${since(event.series.lastObservedTime, nowUs)} (x${event.series.count} over ${since(first, nowUs)})`;
  if ((event.count ?? 0) > 1)
    return `${since(event.lastTimestamp, nowUs)} (x${event.count} over ${since(first, nowUs)})`;
  return since(first, nowUs);
}

export const lastUs = (event: EventFields): number =>
  timeToUs(event.series?.lastObservedTime || event.lastTimestamp || event.eventTime || event.firstTimestamp) ?? 0;
export type { EventFields };
