import type { Pane } from '../../state/index.ts';

export interface PaneFacts {
  /** The open panes, starting with the one that was asked for last. The guide is always open. */
  readonly open: readonly Pane[];
  /**
   * What the guide is showing: a lesson, a story or slide, an activity with controls of its own (such as the storm or
   * the slide that is being edited), or only the cluster's status.
   */
  readonly guide: 'lesson' | 'story' | 'activity' | 'status';
  /** Learn fills the page. */
  readonly isLearnOpen: boolean;
  readonly maximized: Pane | null;
  /**
   * `docked`: the drawer is under the stage, and the column has room for two other panes. Otherwise all panes share the
   * column, where `phone` has room for a lesson and its terminal, but for no other pair.
   */
  readonly room: 'one' | 'phone' | 'two' | 'docked';
  readonly isCollapsed: boolean;
}

const TOP_TO_BOTTOM: readonly Pane[] = ['guide', 'rail', 'inspector', 'drawer'];

function columnPanes({ open, guide, maximized, room, isCollapsed }: PaneFacts): readonly Pane[] {
  const tools = open.filter((pane) => pane !== 'guide');
  // These float over the stage, so that opening them doesn't resize it.
  if (isCollapsed) return tools.filter((pane) => pane !== 'drawer').slice(0, 1);
  if (maximized !== null && open.includes(maximized)) return [maximized];
  if (room === 'phone' && guide === 'lesson' && tools[0] === 'drawer') return ['guide', 'drawer'];
  if (room === 'one' || room === 'phone') return open.slice(0, 1);
  const newest = tools.find((pane) => pane !== 'drawer');
  if (newest && guide === 'status') return tools.filter((pane) => pane === newest || pane === 'drawer');
  return (guide === 'activity' ? [...tools, 'guide' as const] : ['guide' as const, ...tools]).slice(0, 2);
}

/**
 * The panes on the screen, from top to bottom. The inspector or the rail's panel replaces the status, but opens below a
 * running lesson, story or activity.
 */
export function visiblePanes(facts: PaneFacts): readonly Pane[] {
  const docked: readonly Pane[] = facts.room === 'docked' && facts.open.includes('drawer') ? ['drawer'] : [];
  // A docked drawer stays behind Learn, so that the stage keeps its size.
  if (facts.isLearnOpen) return ['rail', ...docked];
  const chosen = [...columnPanes({ ...facts, open: facts.open.filter((pane) => !docked.includes(pane)) }), ...docked];
  return TOP_TO_BOTTOM.filter((pane) => chosen.includes(pane));
}
