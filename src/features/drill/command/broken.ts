import { findingLines, findingOf } from '../../import/command/check-report.ts';
import { plain } from '../../import/command/text.ts';
import { isNote } from '../../import/logic/check/file-mistakes.ts';
import { planImport, tryImport } from '../../import/logic/index.ts';
import type { ImportFile, ImportOptions, ImportProblem, ImportResult } from '../../import/logic/types.ts';
import { outlineOf } from '../../import/logic/user-files/outline.ts';
import { emptyServicesIn } from '../logic/empty-services.ts';
import { sayInEnglish as say } from '../logic/english.ts';
import { idOfName } from '../logic/imported.ts';
import { objectText, pendingText } from '../logic/sentences.ts';
import type { DrillPlan } from '../logic/types.ts';

/** Something that is wrong before any failure. Objects are given as `namespace/Kind/name`. */
export interface Broken {
  /** For a document that can't be read, this is its file. */
  readonly object: string;
  readonly rule: string;
  readonly message: string;
  /** The objects that `object` disagrees with. */
  readonly related?: readonly string[];
  /** The objects that fail because of it. */
  readonly affects?: readonly string[];
}

/** Returns the certain failures that `check` finds in manifests. A dump doesn't run as written, so it has none. */
export function checkFailures(given: readonly ImportFile[], options: ImportOptions): Broken[] {
  let files = given;
  const plan = planImport(given, { ...options, asWritten: true, runsApp: true }, (rendered) => (files = rendered));
  if ('code' in plan || !plan.summary.written) return [];
  const certain = tryImport(plan).mistakes!.filter(({ assumes }) => !assumes);
  const outline = certain.length > 0 ? files.flatMap(outlineOf) : [];
  return certain.map((mistake) => {
    const [object, ...related] = mistake.sides.map((side) => (side.object ? idOfName(side.object) : side.path!));
    const message = findingLines(findingOf(mistake, new Map(), outline))[0]!;
    return { object: object!, rule: mistake.rule, message, related, affects: mistake.affects?.map(idOfName) ?? [] };
  });
}

export const refusalsIn = ({ summary }: ImportResult): ImportProblem[] =>
  summary.problems.filter((one) => !isNote(one));

const ownerOf = (id: string): string => id.replace(/\/ReplicaSet(\/.*)-\w+$/, '/Deployment$1');

/** Adds what the drill's own cluster shows. Refusals and workloads without a Ready pod have their own place in a report. */
export function brokenIn(checked: readonly Broken[], result: ImportResult, plan: DrillPlan): Broken[] {
  const empty = emptyServicesIn(result, plan).map((name) => name.replace('/', '/Service/'));
  const isExcused = ({ rule, object }: Broken): boolean =>
    rule === 'selector' && plan.services[object.replace('/Service/', '/')] === 0 && !empty.includes(object);
  const reported = new Set([
    ...refusalsIn(result).map(({ object, path }) => (object ? ownerOf(idOfName(object)) : path)),
    ...plan.notTested.flatMap(({ object, reason }) => (reason === 'not-ready' ? object : [])),
  ]);
  const subjectsOf = ({ object, affects = [] }: Broken): string[] => [object, ...affects];
  const own: Broken[] = [
    ...empty.map((object) => ({ object, rule: 'selector', message: `${objectText(object)} selects no pod` })),
    ...plan.notReady
      .filter(({ workload }) => workload in plan.workloads)
      .map((pods) => ({
        object: pods.workload,
        rule: 'not-ready',
        message: plain(pendingText(say, pods, objectText)),
      })),
  ];
  const certain = checked.filter((one) => !isExcused(one));
  const explained = new Set(certain.flatMap(subjectsOf));
  const all = [...certain, ...own.filter(({ object }) => !explained.has(object))];
  return all.filter((one) => !subjectsOf(one).some((id) => reported.has(id)));
}
