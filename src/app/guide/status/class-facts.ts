import type { ActionRecord } from '../../../protocol/index.ts';
import { isOthers } from '../../state/queries/classmates.ts';
import type { StatusFacts } from './facts.ts';

/** Whether it's a fault or a change of load, which everyone sees, or was done in the viewer's own part of the cluster. */
function isForViewer({ kind, subjects, params, steps }: ActionRecord, own: string): boolean {
  const text = JSON.stringify([subjects, params]);
  if (isOthers(text, own)) return false;
  if (params['fault'] !== undefined || kind === 'load') return true;
  return own.startsWith('student-') ? text.includes(`/${own}/`) : steps.length > 0;
}

/** The facts without what other students did, or the names that they chose. A class's status may be on a projector. */
export function forClass(facts: StatusFacts, own: string, isFiltered: boolean): StatusFacts {
  const { news, wait } = facts;
  // A fault's steps count everyone's pods, which a student who sees only their own would take for theirs.
  const othersPod = new RegExp(`"pods/(?!${own}/)`);
  const actions = facts.actions.filter(({ steps }) => !isFiltered || !othersPod.test(JSON.stringify(steps)));
  return {
    ...facts,
    student: own.startsWith('student-') ? own : undefined,
    // A class has more actions in progress than the simulation follows. The pods' state says more than a dropped one.
    actions: actions.filter((action) => action.result?.outcome !== 'dropped' && isForViewer(action, own)),
    news: news && !isOthers([news.about, ...Object.values(news.params)].join(' '), own) ? news : undefined,
    wait: wait && !isOthers(wait[2], own) ? wait : undefined,
    hidesNames: true,
  };
}
