import type { Container as ContainerSpec, EnvFromSource, EnvVar } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import { expandReferences } from '../../../apimachinery/expansion.ts';
import type { ContainerConfig, Mount, Sandbox } from '../../../contracts/cri.ts';
import type { Process } from '../../../engine/index.ts';
import type { ConfigData, ConfigKind, ConfigSource } from '../config-source.ts';
import { type KubeletContext, type PodObject, KubeletComponent } from '../context.ts';
import { limitsOf } from '../resize/actuate.ts';
import { containerField } from './fields.ts';
import { fieldValue, type PodFacts, resourceValue } from './field-ref.ts';
import { oomScoreAdj } from './oom-score.ts';
import { identityOf } from './identity.ts';
import type { ServiceEnvironment, ServiceVariables } from './service-variables.ts';
import type { NewerEnvVarSource } from '../../../kinds/core/pod/newer-fields.ts';
import type { VolumeManager } from '../volumes/manager.ts';
import { valueInFile } from './env-file.ts';
import { roleOf } from './role.ts';
import { isTask, isTyped } from './task.ts';
import { refuses } from '../../../contracts/leniency.ts';

const NOTHING: readonly string[] = Object.freeze([]);
const NO_ANNOTATIONS: Readonly<Record<string, string>> = Object.freeze({});

/** Why a container's configuration cannot be made. */
interface ConfigProblem {
  readonly problem: string;
}

type Variables = Map<string, string>;

/**
 * Builds the runtime configuration from a container's spec. Source: kubernetes v1.32 pkg/kubelet/kubelet_pods.go,
 * makeEnvironmentVariables.
 */
export class Environment extends KubeletComponent {
  private readonly configs: ConfigSource;
  private readonly services: ServiceVariables;
  private readonly volumes: VolumeManager;

  constructor(context: KubeletContext, configs: ConfigSource, services: ServiceVariables, volumes: VolumeManager) {
    super(context);
    this.volumes = volumes;
    this.configs = configs;
    this.services = services;
  }

  *config(
    pod: PodObject,
    spec: ContainerSpec,
    image: string,
    sandbox: Sandbox,
    attempt: number,
    mountsOf: (expand: (text: string) => string) => readonly Mount[] | undefined,
  ): Process<ContainerConfig | ConfigProblem> {
    const services = this.services.of(pod);
    const variables = spec.env || spec.envFrom ? yield* this.variables(pod, spec, sandbox, services) : undefined;
    if (variables && 'problem' in variables) return variables;
    const valueOf = (name: string): string | undefined => variables?.get(name) ?? services.byName.get(name);
    const unset = unsetInMounts(spec, valueOf);
    if (unset.length > 0) return { problem: `missing value for ${unset.join(', ')}` };
    const expandOne = (word: string): string => expandReferences(word, valueOf);
    const expand = (words: readonly string[] | undefined): readonly string[] => words?.map(expandOne) ?? NOTHING;
    const mounts = mountsOf(expandOne);
    const limits = limitsOf(pod, spec);
    const { workload, isMain } = roleOf(pod, spec);
    return {
      name: spec.name,
      attempt,
      image,
      command: expand(spec.command),
      args: expand(spec.args),
      env: variables
        ? [
            ...[...variables].map(([name, text]) => ({ name, value: text })),
            ...services.list.filter(({ name }) => !variables.has(name)),
          ]
        : services.list,
      ...(variables ? { ownVariables: variables.size } : {}),
      memoryLimitBytes: limits.memoryLimitBytes,
      cpuLimitMillicores: limits.cpuLimitMillicores,
      cpuShare: limits.cpuShare,
      podMemoryLimitBytes: limits.podMemoryLimitBytes,
      resources: limits.resources,
      oomScoreAdj: oomScoreAdj(this.context, pod, spec),
      ...(mounts ? { mounts } : {}),
      ...(spec.workingDir ? { workingDir: spec.workingDir } : {}),
      ...(spec.securityContext?.readOnlyRootFilesystem ? { readOnlyRootfs: true } : {}),
      ...identityOf(pod, spec),
      ...lastWordsOf(spec),
      ...(spec.ports ? { ports: [...spec.ports.map(({ containerPort }) => containerPort), ...probePorts(spec)] } : {}),
      ...(isTask(pod, spec, this.context.self.engine.leniency.guessesImageContents) ? { isTask: true } : {}),
      ...(isTyped(pod, spec) && refuses(this.context.self.engine.leniency, 9) ? { isTyped: true } : {}),
      ...('targetContainerName' in spec && spec.targetContainerName
        ? { target: spec.targetContainerName as string }
        : {}),
      ...(spec.stdin ? { stdin: spec.stdinOnce ? ('once' as const) : ('open' as const), tty: spec.tty === true } : {}),
      workload,
      isMain,
      annotations: pod.metadata.annotations ?? NO_ANNOTATIONS,
    };
  }

  private *variables(
    pod: PodObject,
    spec: ContainerSpec,
    sandbox: Sandbox,
    services: ServiceEnvironment,
  ): Process<Variables | ConfigProblem> {
    const variables: Variables = new Map();
    for (const source of spec.envFrom ?? []) {
      const problem = yield* this.addAll(pod, spec, source, variables);
      if (problem) return problem;
    }
    const facts = {
      podIp: sandbox.ip || this.context.hostIp,
      hostIp: this.context.hostIp,
      nodeName: this.context.options.nodeName,
    };
    for (const variable of spec.env ?? []) {
      const text = variable.valueFrom
        ? yield* this.valueFrom(pod, spec, variable, facts)
        : expandReferences(variable.value ?? '', (name) => variables.get(name) ?? services.byName.get(name));
      if (typeof text === 'object') return text;
      if (text !== undefined) variables.set(variable.name, text);
    }
    return variables;
  }

  private *addAll(
    pod: PodObject,
    spec: ContainerSpec,
    source: EnvFromSource,
    into: Variables,
  ): Process<ConfigProblem | undefined> {
    const reference = source.configMapRef ?? source.secretRef;
    if (!reference) return undefined;
    const kind: ConfigKind = source.configMapRef ? 'configmap' : 'secret';
    const data = yield* this.data(pod, kind, reference.name!, reference.optional);
    if (data === undefined) return undefined;
    if ('problem' in data) return data;
    const invalid: string[] = [];
    for (const [key, text] of data) {
      const name = `${source.prefix ?? ''}${key}`;
      if (isValidEnvName(name)) into.set(name, text);
      else invalid.push(key);
    }
    if (invalid.length > 0) {
      const place = `${kind === 'secret' ? 'secret' : 'configMap'} ${pod.metadata.namespace}/${reference.name}`;
      this.context.containerEvent(
        pod,
        containerField(pod, spec.name),
        'Warning',
        'InvalidEnvironmentVariableNames',
        `Keys [${invalid.join(', ')}] from the EnvFrom ${place} were skipped since they are considered invalid environment variable names.`,
      );
    }
    return undefined;
  }

  private *valueFrom(
    pod: PodObject,
    spec: ContainerSpec,
    { valueFrom }: EnvVar,
    facts: PodFacts,
  ): Process<string | undefined | ConfigProblem> {
    const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef } = valueFrom as NewerEnvVarSource;
    if (fileKeyRef) return valueInFile(this.volumes.read(pod, fileKeyRef.volumeName!, fileKeyRef.path!), fileKeyRef);
    if (fieldRef)
      return (
        fieldValue(pod, fieldRef.fieldPath, facts) ?? {
          problem: `fieldPath "${fieldRef.fieldPath}" within "" not supported`,
        }
      );
    if (resourceFieldRef)
      return resourceValue(
        pod,
        this.containerOf(pod, resourceFieldRef.containerName) ?? spec,
        resourceFieldRef.resource,
        resourceFieldRef.divisor,
        this.context.options.capacity,
      );
    const reference = configMapKeyRef ?? secretKeyRef;
    if (!reference) return undefined;
    const data = yield* this.data(pod, configMapKeyRef ? 'configmap' : 'secret', reference.name!, reference.optional);
    if (data === undefined) return undefined;
    if ('problem' in data) return data;
    const text = data.get(reference.key);
    if (text !== undefined || reference.optional) return text;
    return {
      problem: `couldn't find key ${reference.key} in ${configMapKeyRef ? 'ConfigMap' : 'Secret'} ${pod.metadata.namespace}/${reference.name}`,
    };
  }

  /** Returns undefined if the object is missing and optional. */
  private *data(
    pod: PodObject,
    kind: ConfigKind,
    name: string,
    optional: boolean | undefined,
  ): Process<ReadonlyMap<string, string> | ConfigProblem | undefined> {
    const data: ConfigData = yield* this.configs.get(kind, pod.metadata.namespace!, name);
    if (data !== 'missing') return data;
    return optional ? undefined : { problem: `${kind} "${name}" not found` };
  }

  private containerOf(pod: PodObject, name: string | undefined): ContainerSpec | undefined {
    return name === undefined ? undefined : pod.spec!.containers.find((container) => container.name === name);
  }
}

const TERMINATION_LOG = '/dev/termination-log';

function lastWordsOf({
  terminationMessagePath: path = TERMINATION_LOG,
  terminationMessagePolicy: policy,
}: ContainerSpec): Pick<ContainerConfig, 'lastWords'> {
  const orLog = policy === 'FallbackToLogsOnError';
  return orLog || path !== TERMINATION_LOG ? { lastWords: { path, orLog } } : {};
}

/** Returns the unset variables that a `subPathExpr` references. Unlike a command, a mount path requires them. */
function unsetInMounts(
  { volumeMounts }: ContainerSpec,
  valueOf: (name: string) => string | undefined,
): readonly string[] {
  const named: string[] = [];
  for (const { subPathExpr } of volumeMounts ?? []) {
    if (!subPathExpr) continue;
    expandReferences(subPathExpr, (name) => {
      named.push(name);
      return undefined;
    });
  }
  return [...new Set(named)].filter((name) => !valueOf(name)).sort(compareStrings);
}

/** Whether a key may be an environment variable. Source: apimachinery v0.32 pkg/util/validation, IsRelaxedEnvVarName: printable ASCII without `=`. */
const isValidEnvName = (name: string): boolean => /^[ -<>-~]+$/.test(name);

const probePorts = ({ startupProbe, readinessProbe, livenessProbe }: ContainerSpec): number[] =>
  [startupProbe, readinessProbe, livenessProbe]
    .map((probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port)
    .filter((port) => typeof port === 'number');
