import type { MessageRecord } from '../../../../protocol/index.ts';
import type { Marks, Scene } from '../../../../app/state/index.ts';
import { machineOf } from '../../../../app/state/activities/story-steps.ts';

/** A write ends when it is committed, and any other message when it arrives. */
export function sceneOf(message: MessageRecord, marks: Marks): Scene {
  const { id, from, to, about, sentUs, receivedUs } = message;
  const commit = marks.between(sentUs - 1, Infinity).find(({ kind, cause }) => kind === 'commit' && cause === id);
  return {
    message,
    untilUs: commit?.atUs ?? receivedUs,
    subjects: [about, from, to, `nodes/${machineOf(from)}`, `nodes/${machineOf(to)}`],
  };
}
