import { EventList } from '../EventList.tsx';

/** The events that pass the namespace filter, newest first. */
export function EventsPanel() {
  return (
    <div className="events__panel" tabIndex={0}>
      <EventList />
    </div>
  );
}
