import type { ActionRecord } from '../../../protocol/index.ts';
import type { StatusFacts } from './facts.ts';

/** A student's namespace or user, also as part of a key or a message. */
const STUDENTS = /(?<![\w-])student-[a-z\d-]+/g;

export const isOthers = (text: string, own: string): boolean => text.match(STUDENTS)?.some((id) => id !== own) ?? false;

/** Whether it's a fault or a change of load, which everyone sees, or was done in the viewer's own part of the cluster. */
function isForViewer({ kind, subjects, params, steps }: ActionRecord, own: string): boolean {
  const text = JSON.stringify([subjects, params]);
  if (isOthers(text, own)) return false;
  if (params['fault'] !== undefined || kind === 'load') return true;
  return own.startsWith('student-') ? text.includes(`/${own}/`) : steps.length > 0;
}

/** The facts without what other students did, or the names that they chose. A class's status may be on a projector. */
export function forClass(facts: StatusFacts, own: string): StatusFacts {
  const { news, wait, actions } = facts;
  return {
    ...facts,
    actions: actions.filter((action) => isForViewer(action, own)),
    news: news && !isOthers([news.about, ...Object.values(news.params)].join(' '), own) ? news : undefined,
    wait: wait && !isOthers(wait[2], own) ? wait : undefined,
    hidesNames: true,
  };
}
