import { apiVersionOf } from '../../../apimachinery/group.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { canonicalQuantity, parseQuantity } from '../../../apimachinery/quantity.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, changeFlags, fileFlags, int, text, required } from '../arguments/flags.ts';
import { builtIn } from '../arguments/mapping.ts';
import { readInfos, targetsOf } from '../arguments/targets.ts';
import type { Command } from '../command.ts';
import { recordFlag } from '../record.ts';
import { createObject } from '../create-object.ts';
import { fail, failWithAll, KubectlError } from '../errors.ts';
import type { Flags } from '../arguments/parse.ts';
import type { Session } from '../session.ts';
import { dryRunOf } from '../change.ts';

const commonFlags = [
  ...changeFlags,
  ...fileFlags,
  int('min', -1),
  required(int('max', -1)),
  text('name'),
  text('field-manager'),
  recordFlag,
  bool('save-config'),
];
const cpuPercent = int('cpu-percent', -1);
const deprecated =
  "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).";

/** Source: kubectl cmd/autoscale/autoscale.go; the output of a real kubectl v1.34.3. */
export const autoscale: Command = {
  name: 'autoscale',
  flags: [...commonFlags, cpuPercent],
  inRelease: (release) =>
    release.has('AutoscaleResourceFlags')
      ? { flags: [...commonFlags, { ...cpuPercent, deprecated }, text('cpu'), text('memory')] }
      : {},
  *run(session, { args, flags }) {
    const [min, max] = [flags.int('min'), flags.int('max')];
    if (max < 1) fail('--max=MAXPODS is required and must be at least 1, max: ' + max);
    if (max < min) fail(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
    const metrics = metricsOf(flags);
    const { infos, failures } = yield* readInfos(session, yield* targetsOf(session, args, flags));
    failWithAll(failures);
    for (const { mapping, name } of infos) {
      if (!mapping.subresources.includes('scale'))
        fail(
          `cannot autoscale a ${mapping.kind}: could not find scale subresource for ${mapping.group}/${mapping.version}, Resource=${mapping.resource} in discovery information`,
        );
      const scaleTargetRef = { apiVersion: apiVersionOf(mapping), kind: mapping.kind, name };
      const spec = { maxReplicas: max, scaleTargetRef, ...(min > 0 ? { minReplicas: min } : {}) };
      if (session.release.has('AutoscaleV2')) yield* createV2(session, flags, spec, metrics);
      else yield* createV1(session, flags, spec);
    }
  },
};

type Spec = { readonly scaleTargetRef: { readonly name: string } };

function create(session: Session, flags: Flags, version: string, spec: Spec, status: object): Process<void> {
  const name = flags.text('name') || spec.scaleTargetRef.name;
  const scaler: KubeObject = {
    apiVersion: `autoscaling/${version}`,
    kind: 'HorizontalPodAutoscaler',
    status: { ...status, desiredReplicas: 0 },
    metadata: { creationTimestamp: null as unknown as string, name, namespace: session.namespace },
    spec,
  };
  const mapping = { ...builtIn('autoscaling', 'horizontalpodautoscalers'), version };
  const word = session.release.has('AutoscaleV2') && dryRunOf(flags) === 'client' ? 'created' : 'autoscaled';
  return createObject(session, flags, mapping, scaler, 'kubectl-autoscale', { word });
}

function createV1(session: Session, flags: Flags, spec: Spec): Process<void> {
  const percent = flags.int('cpu-percent');
  const target = percent >= 0 ? { targetCPUUtilizationPercentage: percent } : {};
  return create(session, flags, 'v1', { ...spec, ...target }, { currentReplicas: 0 });
}

/** If the server rejects the object, kubectl tries to fall back to autoscaling/v1, and that decides the message. */
function* createV2(session: Session, flags: Flags, spec: Spec, metrics: readonly object[]): Process<void> {
  try {
    yield* create(session, flags, 'v2', { ...spec, ...(metrics.length > 0 && { metrics }) }, { currentMetrics: null });
  } catch (error) {
    const cpu = flags.text('cpu');
    const fitsV1 = cpu.endsWith('%') && flags.text('memory') === '';
    if (!(error instanceof KubectlError) || !session.release.has('AutoscaleResourceFlags') || fitsV1) throw error;
    const reason = cpu === '' ? 'empty input' : '%!w(<nil>)';
    fail(`failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: ${reason}`);
  }
}

function metricsOf(flags: Flags): object[] {
  const percent = flags.int('cpu-percent');
  if (percent > 0 && flags.text('cpu') !== '') fail('--cpu-percent and --cpu are mutually exclusive');
  return [
    ...metricOf('cpu', percent > 0 ? `${percent}%` : flags.text('cpu'), 'm'),
    ...metricOf('memory', flags.text('memory'), 'Mi'),
  ];
}

/** Reads a target such as `70%` or `500m`. A number without a unit is in `unit`. */
function metricOf(name: string, given: string, unit: string): object[] {
  if (given === '') return [];
  const metric = (target: object): object[] => [{ type: 'Resource', resource: { name, target } }];
  if (given.endsWith('%')) {
    if (!/^\d+%$/.test(given)) fail(`invalid percentage value: ${given.slice(0, -1)}`);
    const percent = Number(given.slice(0, -1));
    return percent === 0 ? [] : metric({ type: 'Utilization', averageUtilization: percent });
  }
  const quantity = /^-?[\d.]+$/.test(given) ? given + unit : given;
  if (!parseQuantity(quantity)) fail(`invalid resource ${name} value: ${given}`);
  return metric({ type: 'AverageValue', averageValue: canonicalQuantity(quantity) });
}
