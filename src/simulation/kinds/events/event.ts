import type { Event as CoreEvent } from 'kubernetes-types/core/v1.d.ts';
import type { Event } from 'kubernetes-types/events/v1.d.ts';
import type { KubeObject, Typed } from '../../apimachinery/meta.ts';
import { eventFields, eventPrinter } from '../core/event.ts';
import { validateEvent } from '../core/event-validation.ts';
import { declareKind } from '../declare.ts';
import { validateNewEvent, validateNewEventUpdate } from './event-validation.ts';

/** Maps field names in events.k8s.io to those in core/v1. */
const renamed: ReadonlyMap<string, string> = new Map([
  ['regarding', 'involvedObject'],
  ['note', 'message'],
  ['reportingController', 'reportingComponent'],
  ['deprecatedSource', 'source'],
  ['deprecatedFirstTimestamp', 'firstTimestamp'],
  ['deprecatedLastTimestamp', 'lastTimestamp'],
  ['deprecatedCount', 'count'],
]);

/**
 * Converts to the core/v1 form, which is the one that is stored. Source: kubernetes v1.32
 * pkg/apis/events/v1/conversion.go.
 */
function toCoreEvent(event: Typed<Event>): Typed<CoreEvent> {
  return rename(event, renamed) as Typed<CoreEvent>;
}

function rename(object: KubeObject, names: ReadonlyMap<string, string>): KubeObject {
  const result: Record<string, unknown> = {};
  for (const key of Object.keys(object)) result[names.get(key) ?? key] = object[key];
  return { ...result, apiVersion: 'v1', kind: 'Event' } as KubeObject;
}

/** Serves the same objects as core/v1 Events, with newer field names. */
export const eventsEventKind = declareKind<Typed<Event>>({
  group: 'events.k8s.io',
  version: 'v1',
  kind: 'Event',
  resource: 'events',
  shortNames: ['ev'],
  categories: [],
  namespaced: true,
  subresources: [],
  etcdPrefix: 'events',
  strategy: {
    validate: (event) => [...validateEvent(toCoreEvent(event)), ...validateNewEvent(event)],
    validateUpdate: (event, old) => [...validateEvent(toCoreEvent(event)), ...validateNewEventUpdate(event, old)],
    selectableFields: (event) => eventFields(toCoreEvent(event)),
    allowCreateOnUpdate: true,
  },
  printer: { columns: eventPrinter.columns, row: (event, nowUs) => eventPrinter.row(toCoreEvent(event), nowUs) },
  ttlSeconds: () => 3600,
});
