// What an import found in the files themselves. The page runs this too.
import type { Cluster, ClusterSource } from '../../../../diagnosis/cluster.ts';
import { type Mistake, placeOf } from '../../../../diagnosis/model.ts';
import { valueAt } from '../../../../diagnosis/sides.ts';
import { programsIn } from '../../../../diagnosis/workloads.ts';
import type { ImportSummary, Rejection } from '../types.ts';

/** The messages that are hardest to read for a beginner. */
const GENERAL_HINTS = [
  ['syntax', /^Invalid YAML/],
  ['compose', /^This is a Docker Compose/],
  ['template', /^This is a Helm template/],
  ['notObject', /^This is not a Kubernetes object/],
  ['backend', /^unknown field .*ackend\.service(Name|Port)"/],
  ['pathType', /pathType: Required value/],
  ['labels', /does not match template/],
  ['volume', /volumeMounts\S+name: Not found/],
  ['name', /RFC 1123|DNS-1035/],
  ['restartPolicy', /restartPolicy.*"OnFailure", "Never"/],
  ['choice', /: Unsupported value: /],
  ['required', /: Required value(: must specify|$)/],
] as const;
const SELF_EXPLAINING = /^(separator|compose|template|notObject|fence|heredoc|indented|dash|array)$/;

export const variantOf = ({ message, hint }: Rejection): string | undefined =>
  GENERAL_HINTS.find(([, pattern]) => hint?.code !== 'typographic' && pattern.test(message))?.[0] ?? hint?.code;

/** Whether a problem only says how a chart or a kustomization was rendered. */
export const isNote = ({ message }: { readonly message: string }): boolean =>
  /^Kubeglass (used|ignored) /.test(message);

/** Whether a message only follows from the one before it. */
const repeats = (one: Rejection, before: Rejection | undefined): boolean =>
  one.field !== undefined &&
  (placeOf(one) === placeOf(before) ||
    (/^service(Name|Port)$/.test(one.field.at(-1)!) &&
      String(one.field.slice(0, -1)) === String(before?.field?.slice(0, -1))) ||
    (variantOf(one) === 'labels' && before?.message === 'spec.selector: Required value'));

/** A problem without a file is a controller's, which the rules explain. */
export const rejectionsIn = (problems: readonly Rejection[]): Mistake[] =>
  problems
    .filter((one) => one.path !== undefined && !isNote(one))
    .filter((one, index, all) => !repeats(one, all[index - 1]))
    .map((problem) => {
      const { object, field, path, line, message, hint, fixes, other } = problem;
      const variant = object || line ? variantOf(problem) : 'file';
      return {
        rule: object ? 'rejected' : 'unreadable',
        variant,
        values: { path, detail: hint?.detail },
        sides: [{ object, field, path, line }, ...(other ? [other] : [])],
        symptom: 'rejected',
        detail: SELF_EXPLAINING.test(variant ?? '') ? undefined : message,
        fixes,
      };
    });

export function filesOf(summary: ImportSummary): ClusterSource['files'] {
  const { added, written, problems, limitations } = summary;
  return {
    added,
    rejected: [...(written?.rejected ?? []), ...problems.flatMap(({ object, path }) => (path && object) || [])],
    custom: limitations.flatMap(({ code, object }) => (code === 'unknown-kind' || code === 'operator' ? object : [])),
    mistakes: (cluster) => fileMistakes(summary, cluster),
    hasInventedNodes: !summary.cluster,
    isCopy: !written,
  };
}

/** The user may have given a misspelled image a stand-in, or corrected a value. */
function stillHolds({ rule, sides: [{ object, field = [], value }] }: Mistake, cluster: Cluster): boolean {
  if (!value || !/^(image|imageName|quotes)$/.test(rule)) return true;
  const isPulled = programsIn(cluster).some(
    ({ container, workload }) => container.image === value && workload.pods.length > 0 && !workload.trouble,
  );
  return !isPulled && valueAt(cluster.get(object!.kind, object!.namespace, object!.name), field) === value;
}

/** The rejections, and the mistakes that the running cluster can't show. */
export const fileMistakes = (
  { problems, written, app, limitations, repeatedKeys = [] }: ImportSummary,
  cluster: Cluster,
): Mistake[] => [
  ...rejectionsIn(problems),
  ...repeatedKeys,
  ...limitations
    .filter(({ code, detail }) => code === 'pod-not-ready' && detail)
    .map(({ object }): Mistake => ({ rule: 'unexplained', variant: 'dumped', sides: [{ object }] })),
  ...[...(written?.mistakes ?? []), ...(app?.secretMistakes ?? [])]
    .filter((one) => stillHolds(one, cluster))
    .map((one): Mistake => (one.rule.startsWith('image') ? { ...one, causes: ['image'] } : one)),
];
