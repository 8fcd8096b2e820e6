import { type ImageProblem, imageProblemsAt } from '../../../diagnosis/signs/images.ts';
import { viewUs, voidsStorm, type Store } from '../../state/index.ts';
import { isJustImported } from '../../state/queries/actions.ts';

const RECENT_US = 5_000_000;

/** Whether to offer stand-ins. They would solve a lesson's task or void a storm, and only a teacher can set them. */
export function allowsStandIns({ playback, lesson }: Store): boolean {
  const state = playback.getState();
  return !state.isLocked && lesson.getState().id === '' && !voidsStorm('image')(state);
}

/** The problems of these pods at the displayed time. Failing requests count only until the user changes something. */
export function imageProblemsOf(
  { world, marks, playback, session, tallies }: Store,
  podKeys: readonly string[],
): ImageProblem[] {
  const atUs = viewUs(playback.getState());
  const isImported = session.file.commands.some(({ command }) => command.type === 'import');
  const requestsFail =
    isJustImported(world, atUs) &&
    world.readyPods.count('') === world.ownPods.count('') + world.pendingPods.count('') &&
    tallies.between(atUs - RECENT_US, atUs).some(({ failed }) => failed > 0);
  return imageProblemsAt({ world, marks, atUs }, podKeys, isImported ? { requestsFail } : undefined);
}
