import type { Taint } from 'kubernetes-types/core/v1.d.ts';
import { splitDocuments, tryYaml } from '../../../yaml/index.ts';
import { decodeConfig } from '../../apimachinery/decode-config.ts';
import { isMap } from '../../apimachinery/managed-fields/merge-type.ts';
import { formatMicroTime } from '../../apimachinery/time.ts';
import { type Release, releaseNamed } from '../../versions/index.ts';
import { checkValidity, type Validity } from './validity.ts';
import { configTypes, configurationFields, earlierConfigTypes } from './config-support.ts';
import { type KubeadmContext, KubeadmError } from './context.ts';
import { checkVersion, report } from './usual-settings.ts';

/** A list in v1beta4, and a map in v1beta3. */
export type ExtraArgs =
  readonly { readonly name?: string; readonly value?: string }[] | Readonly<Record<string, string>>;

export interface ComponentSettings {
  readonly extraArgs?: ExtraArgs;
  readonly extraVolumes?: readonly {
    readonly name?: string;
    readonly hostPath?: string;
    readonly mountPath?: string;
    readonly readOnly?: boolean;
    readonly pathType?: string;
  }[];
}

export interface ClusterSettings extends Validity {
  readonly controlPlaneEndpoint?: string;
  readonly kubernetesVersion?: string;
  readonly networking?: { readonly podSubnet?: string };
  readonly apiServer?: ComponentSettings;
  readonly controllerManager?: ComponentSettings;
  readonly scheduler?: ComponentSettings;
  readonly etcd?: { readonly local?: ComponentSettings };
  readonly dns?: { readonly disabled?: boolean };
  readonly proxy?: { readonly disabled?: boolean };
}

export interface NodeRegistration {
  readonly taints?: readonly Taint[];
  readonly kubeletExtraArgs?: ExtraArgs;
  readonly ignorePreflightErrors?: readonly string[];
}

/** The implemented fields of a `--config` file, by the kind of their document. */
export interface ConfigFile {
  readonly InitConfiguration?: {
    readonly bootstrapTokens?: readonly {
      readonly token?: string;
      readonly ttl?: string;
      readonly description?: string;
    }[];
    readonly certificateKey?: string;
    readonly skipPhases?: readonly string[];
    readonly nodeRegistration?: NodeRegistration;
  };
  readonly ClusterConfiguration?: ClusterSettings;
  readonly JoinConfiguration?: {
    readonly nodeRegistration?: NodeRegistration;
    readonly controlPlane?: { readonly certificateKey?: string };
    readonly discovery?: {
      readonly bootstrapToken?: {
        readonly token?: string;
        readonly apiServerEndpoint?: string;
        readonly caCertHashes?: readonly string[];
        readonly unsafeSkipCAVerification?: boolean;
      };
    };
  };
  /** The kubelet and kube-proxy check these two when they start. */
  readonly KubeletConfiguration?: object;
  readonly KubeProxyConfiguration?: object;
}

export const argumentsOf = (args: ExtraArgs = []): (readonly [name: string, value: string])[] =>
  Array.isArray(args) ? args.map(({ name = '', value = '' }) => [name, value]) : Object.entries(args);

const GROUP = 'kubeadm.k8s.io';
const COMPONENTS = [
  'kubelet.config.k8s.io/v1beta1/KubeletConfiguration',
  'kubeproxy.config.k8s.io/v1alpha1/KubeProxyConfiguration',
];
const KINDS = ['InitConfiguration', 'ClusterConfiguration', 'JoinConfiguration'];
const MIGRATE = `'kubeadm config migrate --old-config old.yaml --new-config new.yaml', which will write the new, similar spec using a newer API version.`;

function warn({ err, self }: KubeadmContext, source: string, text: string): void {
  const time = formatMicroTime(self.engine.nowUs);
  err(`W${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}       1 ${source}] ${text}\n`);
}

/**
 * Reads a configuration file, and prints its warnings and notes. An unknown field is only a warning, unless `isStrict`.
 * Source: kubernetes v1.32 cmd/kubeadm/app/util/config/initconfiguration.go.
 */
export function readConfigFile(context: KubeadmContext, path: string | undefined, isStrict = false): ConfigFile {
  if (path === undefined) return {};
  const text = context.files.read(context.absolutePath(path));
  if (text === undefined)
    throw new KubeadmError(`unable to read config from "${path}" : open ${path}: no such file or directory`);
  const found = new Map<string, unknown>();
  for (const { apiVersion, kind, document } of documentsIn(text)) {
    if (found.has(kind))
      throw new KubeadmError(`invalid configuration: kind "${kind}" is specified twice in YAML file`);
    if (COMPONENTS.includes(`${apiVersion}/${kind}`)) found.set(kind, document);
    else if (apiVersion.startsWith(`${GROUP}/`) && KINDS.includes(kind))
      found.set(kind, decode(context, apiVersion.slice(GROUP.length + 1), kind, document, isStrict));
    else context.err(`[config] WARNING: Ignored YAML document with GroupVersionKind ${apiVersion}, Kind=${kind}\n`);
  }
  return Object.fromEntries(found);
}

function documentsIn(text: string) {
  return splitDocuments(text).flatMap((part) => {
    const read = tryYaml(part.text);
    if ('error' in read)
      throw new KubeadmError(
        `could not interpret GroupVersionKind; unmarshal error: error converting YAML to JSON: ${read.error.message}`,
      );
    if (read.value === null || read.value === undefined) return [];
    const document = isMap(read.value) ? read.value : {};
    const [apiVersion, kind] = [document['apiVersion'], document['kind']].map((one) =>
      typeof one === 'string' ? one : '',
    );
    if (apiVersion.includes('/') && kind !== '') return [{ apiVersion, kind, document }];
    throw new KubeadmError(
      `invalid configuration for GroupVersionKind ${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}: kind and apiVersion is mandatory information that must be specified`,
    );
  });
}

function decode(context: KubeadmContext, version: string, kind: string, document: object, isStrict: boolean): unknown {
  const spec = `API spec: "${GROUP}/${version}" (kind: "${kind}"). Please use`;
  if (version === 'v1beta3' && context.self.release.has('KubeadmV1beta3Removed'))
    throw new KubeadmError(
      `your configuration file uses an old ${spec} kubeadm v1.36 instead and run ${MIGRATE.replace(/(old|new)\.yaml/g, '$1-config-file')}`,
    );
  if (version === 'v1beta3')
    warn(context, 'common.go:101', `your configuration file uses a deprecated ${spec} ${MIGRATE}`);
  else if (version === 'v1beta2')
    throw new KubeadmError(`your configuration file uses an old ${spec} kubeadm v1.22 instead and run ${MIGRATE}`);
  else if (version !== 'v1beta4')
    throw new KubeadmError(`no kind "${kind}" is registered for version "${GROUP}/${version}" in scheme`);
  const { value, fields, unknown, error } = decodeConfig(
    version === 'v1beta3' ? earlierConfigTypes : configTypes,
    kind,
    document,
  );
  if (error !== undefined) throw new KubeadmError(error.replace('types.', `${version}.`));
  if (unknown.length > 0) {
    const problem = `error unmarshaling configuration schema.GroupVersionKind{Group:"${GROUP}", Version:"${version}", Kind:"${kind}"}: strict decoding error: ${unknown.map((path) => `unknown field "${path}"`).join(', ')}`;
    if (isStrict) throw new KubeadmError(problem);
    warn(context, 'initconfiguration.go:332', problem);
  }
  checkVersion(context, (value as ClusterSettings).kubernetesVersion);
  checkValidity(context, value as ClusterSettings);
  for (const field of fields)
    report(context, configurationFields.check(field.name, field.path), field.name.split('.')[1], field.value);
  return value;
}

/** Reads the ClusterConfiguration that the cluster stores. */
export function storedSettings(text: string): ClusterSettings {
  const read = tryYaml(text);
  const { value, error } = decodeConfig(configTypes, 'ClusterConfiguration', 'value' in read ? (read.value ?? {}) : {});
  if (error !== undefined) throw new KubeadmError(`failed to decode cluster configuration data: ${error}`);
  return value as ClusterSettings;
}

/** The release that the stored configuration names, or else kubeadm's own. */
export const storedRelease = ({ self }: KubeadmContext, { kubernetesVersion = '' }: ClusterSettings): Release =>
  releaseNamed(kubernetesVersion) ?? self.release;
