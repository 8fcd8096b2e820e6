import type { KubeObject } from '../../../../apimachinery/meta.ts';
import type { Kustomization } from './plan.ts';

type Map = Readonly<Record<string, string>>;
/** A part of an object: its fields have unknown types. */
type Data = KubeObject;

/**
 * Adds labels to an object and, if requested, to its selector and pod template. Source: kustomize
 * api/internal/konfig/builtinpluginconsts, commonlabels.go.
 */
export function labelled(plan: Kustomization, object: KubeObject): KubeObject {
  const sets = [
    ...(plan.commonLabels ? [{ pairs: plan.commonLabels, includeSelectors: true }] : []),
    ...(plan.labels ?? []),
  ];
  return sets.reduce(
    (
      one,
      {
        pairs,
        includeSelectors = false,
        includeTemplates = false,
      }: { pairs: Map; includeSelectors?: boolean; includeTemplates?: boolean },
    ) => {
      const marked = withLabels(one as Data, pairs);
      const inside = includeSelectors || includeTemplates ? inTemplates(marked, pairs) : marked;
      return includeSelectors ? inSelectors(inside, pairs) : inside;
    },
    object,
  );
}

const withLabels = <T extends { readonly metadata?: KubeObject['metadata'] }>(object: T, pairs: Map): T => ({
  ...object,
  metadata: { ...object.metadata, labels: { ...object.metadata?.labels, ...pairs } },
});

/** Applies a change to an object's pod template. */
export function mapTemplate(object: Data, change: (template: Data) => Data): Data {
  const { spec } = object;
  if (object.kind === 'CronJob' && spec?.jobTemplate?.spec?.template) {
    return {
      ...object,
      spec: {
        ...spec,
        jobTemplate: {
          ...spec.jobTemplate,
          spec: { ...spec.jobTemplate.spec, template: change(spec.jobTemplate.spec.template as Data) },
        },
      },
    };
  }
  return spec?.template ? { ...object, spec: { ...spec, template: change(spec.template as Data) } } : object;
}

const inTemplates = (object: Data, pairs: Map): Data => {
  const made = mapTemplate(object, (template) => withLabels(template, pairs));
  if (made.kind !== 'StatefulSet' || !made.spec.volumeClaimTemplates) return made;
  return {
    ...made,
    spec: {
      ...made.spec,
      volumeClaimTemplates: (made.spec.volumeClaimTemplates as Data[]).map((claim) => withLabels(claim, pairs)),
    },
  };
};

const plain = ['Service', 'ReplicationController'];
const matching = ['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet'];

function inSelectors(object: Data, pairs: Map): Data {
  const { spec, kind } = object;
  if (!spec) return object;
  if (plain.includes(kind) && (kind === 'Service' ? spec.selector : true))
    return { ...object, spec: { ...spec, selector: { ...spec.selector, ...pairs } } };
  const field = kind === 'NetworkPolicy' ? 'podSelector' : 'selector';
  const wanted =
    matching.includes(kind) ||
    ((kind === 'Job' || kind === 'PodDisruptionBudget' || kind === 'NetworkPolicy') && spec[field]?.matchLabels);
  if (!wanted) return object;
  return {
    ...object,
    spec: { ...spec, [field]: { ...spec[field], matchLabels: { ...spec[field]?.matchLabels, ...pairs } } },
  };
}
