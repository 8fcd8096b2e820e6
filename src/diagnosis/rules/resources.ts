// Requests and limits, against the nodes, quotas and autoscalers that depend on them.
import type { MetricSpec } from 'kubernetes-types/autoscaling/v2.d.ts';
import { conditionOf } from '../../read-cluster/objects.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import { addQuantities, compareQuantities, value as bytesOf } from '../../simulation/apimachinery/quantity.ts';
import type { Cluster } from '../cluster.ts';
import { sideOfSetting } from '../connections.ts';
import type { Fix, Mistake, Side } from '../model.ts';
import { along, at, change, inPod, present, set } from '../sides.ts';
import {
  programsOf,
  type Program,
  programsIn,
  refusalOf,
  serversOf,
  type Workload,
  workloadsIn,
} from '../workloads.ts';
import { nodeAssumption, workersIn } from './placement.ts';

/** A request above this is more likely millicores without their `m`. */
const MAX_LIKELY_CPUS = 32;
/** No container starts with less. */
const MIN_MEMORY_BYTES = 1_000_000;
const MEBIBYTE = 2 ** 20;

/** Its request and its limit, as far as they're set. A limit is also the default request. */
const amountsOf = ({ at: inContainer }: Program, resource: string): Side[] =>
  ['requests', 'limits'].map((list) => inContainer(`resources.${list}`, resource)).filter(({ value }) => value);

/** The amount with the unit that was most likely meant. */
function withUnit(resource: string, amount = ''): string | undefined {
  const number = amount.replace(/k$/, '000').replace(/\D+$/, '');
  if (resource === 'cpu') return bytesOf(amount) > MAX_LIKELY_CPUS && !amount.endsWith('m') ? `${number}m` : undefined;
  const isWrong = /^\d{3,}Gi?$/.test(amount) || (bytesOf(amount) > 0 && bytesOf(amount) < MIN_MEMORY_BYTES);
  return resource === 'memory' && isWrong ? `${number}${Number(number) < 16 ? 'Gi' : 'Mi'}` : undefined;
}

function unitFixes(amounts: readonly Side[], resource: string): Fix[] {
  const [first, ...more] = amounts.flatMap((side) =>
    present(withUnit(resource, side.value)).map((to) => change(side, to)),
  );
  return present(first && along(first, ...more));
}

export function* requests(cluster: Cluster): Generator<Mistake> {
  for (const workload of workloadsIn(cluster)) {
    const { trouble } = workload;
    for (const [, resource] of trouble?.isUnschedulable
      ? (trouble.message ?? '').matchAll(/Insufficient ([\w/-]+(?:\.[\w/-]+)*)/g)
      : []) {
      const amountOf = (one: Program): string | undefined => amountsOf(one, resource)[0]?.value;
      const [largest] = programsOf(cluster, workload).sort((a, b) => compareQuantities(amountOf(b), amountOf(a)));
      const sum = serversOf(cluster, workload).map(amountOf).reduce(addQuantities, '0');
      const amount = compareQuantities(sum, amountOf(largest)) < 0 ? amountOf(largest) : sum;
      const sizes: string[] = workersIn(cluster)
        .map(({ status }) => status?.allocatable?.[resource] ?? '0')
        .sort(compareQuantities);
      const most = resource === 'memory' ? `${Math.floor(bytesOf(sizes.at(-1)) / MEBIBYTE)}Mi` : sizes.at(-1);
      const [fixes, fitsAlone] = [
        // A limit's unit doesn't help a request that is too large by itself.
        withUnit(resource, amountOf(largest)) ? unitFixes(amountsOf(largest, resource), resource) : [],
        compareQuantities(amount, most) <= 0,
      ];
      // In a cluster that the user built, a full node is no mistake in a manifest.
      if (!amountOf(largest) || (fitsAlone && !cluster.source.files)) continue;
      const variant = fitsAlone
        ? 'full'
        : resource === 'cpu'
          ? fixes.length > 0 && withUnit(resource, amount)
            ? 'unit'
            : 'cpu'
          : undefined;
      yield {
        rule: 'requests',
        variant,
        values: { resource, amount, most, total: sizes.length },
        sides: [amountsOf(largest, resource)[0]],
        symptom: 'pending',
        assumes: nodeAssumption(cluster),
        fixes,
      };
    }
  }
}

export function* memoryLimits(cluster: Cluster): Generator<Mistake> {
  for (const program of programsIn(cluster)) {
    const { trouble, container, isReal, workload } = program;
    const side = program.at('resources.limits.memory');
    const [bytes, values] = [bytesOf(side.value), { container: container.name }];
    if (bytes > 0 && bytes < MIN_MEMORY_BYTES)
      yield {
        rule: 'memoryLimit',
        variant: 'unit',
        values,
        sides: [side],
        symptom: workload.trouble?.isUnschedulable ? undefined : workload.trouble?.symptom,
        fixes: unitFixes(amountsOf(program, 'memory').reverse(), 'memory'),
      };
    else if (bytes > 0 && trouble?.troubled!.exit?.reason === 'OOMKilled' && cluster.source.files) {
      const enough = `${Math.max(512, Math.ceil((4 * bytes) / MEBIBYTE))}Mi`;
      yield {
        rule: 'memoryLimit',
        values,
        sides: [side, program.at('image')],
        symptom: trouble.symptom,
        assumes: isReal ? undefined : 'memory',
        fixes: [change(side, enough)],
      };
    }
  }
}

/** A Java heap that may grow beyond its container's limit. */
export function* heaps(cluster: Cluster): Generator<Mistake> {
  for (const program of programsIn(cluster))
    for (const setting of program.settings) {
      const [value, number, unit] = /-Xmx(\d+)([mg])/i.exec(setting.value) ?? [];
      const limit = value && program.at('resources.limits.memory');
      if (limit && limit.value && compareQuantities(`${number}${unit!.toUpperCase()}i`, limit.value) > 0)
        yield {
          rule: 'memoryLimit',
          variant: 'heap',
          sides: [limit, { ...sideOfSetting(program, setting), value }],
          assumes: 'setting',
        };
    }
}

const MODEST: Readonly<Record<string, string>> = { cpu: '100m', memory: '128Mi' };

function addAmounts(programs: readonly Program[], fields: readonly string[]): Fix[] {
  const edits = programs
    .flatMap((one) => fields.map((field) => one.at(`resources.${field}`)))
    .flatMap((side) => (side.value ? [] : { side, set: MODEST[side.field!.at(-1)!] }));
  const name = fields.map((field) => `${field}: ${MODEST[field.split('.')[1]]}`).join(', ');
  return edits.length > 0 ? [{ label: 'add', values: { name }, edits }] : [];
}

function refusedBy(cluster: Cluster, workload: Workload, message: string): Omit<Mistake, 'rule'> | undefined {
  const { object, namespace } = workload;
  const programs = programsOf(cluster, workload);
  const [, name = '', resource = ''] =
    /quota: ([\w.-]+)(?:, requested: |: must specify )([\w./-]+)/.exec(message) ?? [];
  const quota = cluster.get('ResourceQuota', namespace, name);
  const fieldOf = (one: string): string => (one.includes('.') ? one : `requests.${one}`);
  if (quota && message.includes('must specify')) {
    const fields = Array.from(message.matchAll(/([\w.]+) for: /g), ([, one]) => fieldOf(one));
    const lacking = programs.find((one) => !one.at(`resources.${fields[0]}`).value) ?? programs[0];
    return {
      variant: 'unset',
      values: { resource },
      sides: [lacking.at('resources'), at(quota, 'spec.hard', resource)],
      fixes: addAmounts(programs, fields),
    };
  }
  const amount = programs[0].at(`resources.${fieldOf(resource)}`);
  if (quota)
    return {
      variant: 'quota',
      values: { resource },
      sides: [amount.value ? amount : at(object, 'spec.replicas'), at(quota, 'spec.hard', resource)],
    };
  const [range] = cluster.beside(object, 'LimitRange');
  if (range && /usage per|than or equal to \w+ limit/.test(message))
    return { variant: 'range', sides: [programs[0].at('resources'), at(range, 'spec.limits')] };
  const home = message.includes('PodSecurity') && cluster.get('Namespace', undefined, namespace);
  return home
    ? {
        variant: 'security',
        sides: [
          inPod(workload, 'containers.0.securityContext'),
          at(home, 'metadata.labels', 'pod-security.kubernetes.io/enforce'),
        ],
      }
    : undefined;
}

export function* admission(cluster: Cluster): Generator<Mistake> {
  for (const workload of workloadsIn(cluster)) {
    const detail = refusalOf(cluster, workload);
    const cause = detail && refusedBy(cluster, workload, detail);
    if (cause) yield { rule: 'admission', symptom: 'noPods', detail, ...cause };
  }
}

function failedCondition(object: KubeObject, type: string): Pick<Mistake, 'symptom' | 'detail'> {
  const condition = conditionOf(object, type);
  return condition?.status === 'False' ? { symptom: 'noScaling', detail: condition.message } : {};
}

export function* autoscalers(cluster: Cluster): Generator<Mistake> {
  for (const autoscaler of cluster.own('HorizontalPodAutoscaler')) {
    const {
      spec: {
        scaleTargetRef: { kind, name, apiVersion },
        metrics = [],
      },
      metadata,
    } = autoscaler;
    const target = workloadsIn(cluster).find(({ object }) => object === cluster.get(kind, metadata.namespace, name));
    if (!target) continue;
    const version = at(autoscaler, 'spec.scaleTargetRef.apiVersion');
    if (kind === 'Pod' || kind === 'DaemonSet')
      yield {
        rule: 'autoscaler',
        variant: 'kind',
        sides: [at(autoscaler, 'spec.scaleTargetRef.kind'), at(target.object, 'kind')],
        ...failedCondition(autoscaler, 'AbleToScale'),
      };
    else if (
      apiVersion?.split('/')[0] !== target.object.apiVersion.split('/')[0] &&
      failedCondition(autoscaler, 'AbleToScale').symptom
    )
      yield {
        rule: 'autoscaler',
        variant: 'version',
        values: { first: apiVersion ?? '""' },
        sides: [version, at(target.object, 'apiVersion')],
        ...failedCondition(autoscaler, 'AbleToScale'),
        fixes: [set(version, target.object.apiVersion)],
      };
    for (const [index, { resource }] of (metrics as MetricSpec[]).entries()) {
      if (resource?.target.type !== 'Utilization' || cluster.beside(autoscaler, 'LimitRange').length > 0) continue;
      const lacking = serversOf(cluster, target).filter((one) => amountsOf(one, resource.name).length === 0);
      if (lacking.length === 0) continue;
      const sides = [
        lacking[0].at('resources.requests'),
        at(autoscaler, `spec.metrics.${index}.resource.target.averageUtilization`),
      ];
      const values = { resource: resource.name, container: lacking[0].container.name };
      yield {
        rule: 'autoscaler',
        values,
        sides,
        symptom: failedCondition(autoscaler, 'ScalingActive').symptom,
        fixes: addAmounts(lacking, [`requests.${resource.name}`]),
      };
    }
  }
}
