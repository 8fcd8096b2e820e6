import { shop, shopOf } from '../../protocol/index.ts';
import { leaveActivity } from '../state/activities/activity-switch.ts';
import { hasLesson, navigate, store } from '../state/index.ts';
import { hasWork } from '../state/session/user-work.ts';
import { startShop } from '../state/activities/start-shop.ts';
import { closePane, showGuide } from './column/panes.ts';

/**
 * Closes whatever is open, and shows the demo shop as a new visitor sees it. The cluster that was open stays saved. A
 * server's cluster belongs to everyone who watches it, so it stays open.
 */
export async function openFirstScreen(): Promise<void> {
  const page = store();
  const { activity, session, storyPlayer, deck, playback, options } = page;
  storyPlayer.over();
  deck.leave();
  playback.setState({ comparedId: null });
  page.toPresent();
  closePane('drawer');
  showGuide();
  navigate({ view: 'cluster', mode: 'stage', dialog: null, presenting: false });
  if (hasLesson(activity.current) || options.attach) await leaveActivity(page);
  if (options.attach) return;
  const { wanted } = session;
  if (shopOf(wanted) !== shop || wanted.topology.storm || hasWork(wanted)) startShop(page);
}
