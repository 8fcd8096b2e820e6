import type { Mistake } from '../../../diagnosis/model.ts';
import { isOneOf } from '../../../protocol/collections.ts';
import { findingLines, findingOf } from '../../import/command/check-report.ts';
import { plain } from '../../import/command/text.ts';
import { isNote } from '../../import/logic/check/file-mistakes.ts';
import { manifestsBesideDump } from '../../import/logic/dump.ts';
import { runImport } from '../../import/logic/index.ts';
import type { ImportFile, ImportOptions, ImportProblem, ImportResult } from '../../import/logic/types.ts';
import { outlineOf } from '../../import/logic/user-files/outline.ts';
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

/**
 * A suspected mistake counts if it leaves a Service without pods or users without any response. It doesn't if Kubeglass,
 * or the ingress controller that it chose, may be the cause.
 */
function isBreaking({ rule, symptom, variant, assumes }: Mistake, { requests }: ImportResult): boolean {
  if (isOneOf(assumes, 'limit', 'nginx', 'controller') || rule === 'unexplained') return !assumes;
  return (
    !assumes ||
    (rule === 'selector' && /^(none|missing)$/.test(variant ?? '')) ||
    (symptom === 'requests' && requests?.succeeded === 0)
  );
}

/** Runs the files as `check` does, and returns the findings that show a broken app. */
export function checkFailures(given: readonly ImportFile[], options: ImportOptions): Broken[] {
  let files = given;
  const result = runImport(given, { ...options, asWritten: true, runsApp: true }, (read) => (files = read.files));
  if ('code' in result) return [];
  const own = manifestsBesideDump(files, result.summary);
  if (own.length > 0) return checkFailures(own, options);
  const breaking = result.mistakes!.filter((one) => isBreaking(one, result));
  const outline = breaking.length > 0 ? files.flatMap(outlineOf) : [];
  return breaking.map((mistake) => {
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
  const reported = new Set([
    ...refusalsIn(result).map(({ object, path }) => (object ? ownerOf(idOfName(object)) : path)),
    ...plan.notTested.flatMap(({ object, reason }) => (reason === 'not-ready' ? object : [])),
  ]);
  const subjectsOf = ({ object, affects = [] }: Broken): string[] => [object, ...affects];
  const explained = new Set(checked.flatMap(subjectsOf));
  const partlyReady = plan.notReady
    .filter(({ workload }) => workload in plan.workloads && !explained.has(workload))
    .map((pods) => ({ object: pods.workload, rule: 'not-ready', message: plain(pendingText(say, pods, objectText)) }));
  return [...checked, ...partlyReady].filter((one) => !subjectsOf(one).some((id) => reported.has(id)));
}
