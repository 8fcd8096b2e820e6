// Selects a step of "What happened". In free play, that shows its moment. Elsewhere it only highlights the step.
import type { ActionRecord, ActionStep, TripRecord } from '../../../protocol/index.ts';
import type { Store } from '../../state/index.ts';
import type { StepMoment } from '../../state/time/step-view.ts';
import { idOf, listedSteps } from './steps.ts';
import { isTaught } from './useShownAction.ts';

/** The trip of the write that a step made. */
export const tripOf = ({ trips }: Store, { messages, atUs }: ActionStep): TripRecord | undefined =>
  trips.upTo(atUs).find((trip) => messages.some(({ id }) => id === trip.id));

/** When the step's write is stored. A new pod goes on to its next place, which is still empty. */
function timeOf(step: ActionStep, trip: TripRecord | undefined): number {
  if (!trip) return step.atUs;
  const way = /^(new-pod|binding)$/.test(trip.cargo.type) ? [...trip.legs, ...trip.deliveries] : trip.legs;
  return Math.max(...way.map(({ receivedUs }) => receivedUs)) - 1;
}

/** Undefined if the step hasn't happened, or did so just now. */
function momentOf(store: Store, action: ActionRecord, id: string): StepMoment | undefined {
  const steps = listedSteps(action);
  const index = steps.findIndex((step) => idOf(step) === id);
  const [step, { nowUs }] = [steps[index], store.playback.getState()];
  if (!step || step.atUs >= nowUs) return undefined;
  const trip = tripOf(store, step);
  return { action, id, number: index + 1, count: steps.length, atUs: Math.min(timeOf(step, trip), nowUs - 1), trip };
}

/** Whether selecting a step shows its moment. A lesson, a slide and the storm keep the time to themselves. */
export const showsMoments = (store: Store): boolean => store.stepView.holdGuide !== undefined && !isTaught(store);

/** Selects the step `id` of an action, or none. With `moves`, the stage plays the way from the step that was selected. */
export function selectStep(store: Store, action: number, id: string | undefined, moves = false): void {
  const { stepView, highlight, world, playback } = store;
  if (id !== undefined && showsMoments(store)) {
    // A record of the past lacks the later steps.
    if (!stepView.moment) store.toPresent({ resumes: false });
    const record = stepView.moment?.action ?? world.get('actions', String(action));
    const moment = record && momentOf(store, record, id);
    if (moment && moment.atUs >= playback.getState().earliestUs) return stepView.show(moment, moves);
    if (moment) store.tell({ tone: 'info', key: 'step-forgotten', params: {} });
    store.toPresent();
  }
  stepView.leave();
  highlight.setState({ selectedStep: id === undefined ? undefined : { action, id } });
}
