import type { ClusterView } from '../../logic/conditions/view.ts';
import { viewUs, type Store } from '../../../../app/state/index.ts';

/** The cluster at the moment that is shown, including what a challenge hides. */
export function viewOf({ concealment, tallies, transcript, playback }: Store): ClusterView {
  const { tables, marks, messages } = concealment.actual;
  const nowUs = viewUs(playback.getState());
  return {
    nowUs,
    tables,
    marks: (fromUs) => marks.between(fromUs, nowUs),
    messages: (fromUs) => messages.between(fromUs, nowUs),
    tallies: (fromUs) => tallies.between(fromUs, nowUs),
    output: (fromUs) => transcript.getState().records.filter(({ atUs }) => atUs > fromUs && atUs <= nowUs),
  };
}
