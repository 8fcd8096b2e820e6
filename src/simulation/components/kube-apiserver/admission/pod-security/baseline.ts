import type { PodSpec, SELinuxOptions } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../../../apimachinery/equality.ts';
import { quote } from '../../../../apimachinery/go-format.ts';
import type { Check, Subject } from './checks.ts';
import { containersOf, containersText, failing, plural, quoted, settersText, sorted, type Violation } from './words.ts';

// Source: kubernetes v1.32 staging/src/k8s.io/pod-security-admission/policy, check_*.go.

/** The checks of the baseline level, in the order that violations are reported. */
export const baselineChecks: readonly Check[] = [
  { id: 'appArmorProfile', since: 0, check: appArmorProfile },
  { id: 'capabilities_baseline', since: 0, overriddenSince: 22, check: capabilities },
  { id: 'hostNamespaces', since: 0, check: ({ spec }) => hostNamespaces(spec) },
  { id: 'hostPathVolumes', since: 0, check: ({ spec }) => hostPathVolumes(spec) },
  { id: 'hostPorts', since: 0, check: ({ spec }) => hostPorts(spec) },
  { id: 'privileged', since: 0, check: ({ spec }) => privileged(spec) },
  { id: 'procMount', since: 0, check: ({ spec }) => procMount(spec) },
  { id: 'seLinuxOptions', since: 0, check: ({ spec }, minor) => seLinuxOptions(spec, minor) },
  {
    id: 'seccompProfile_baseline',
    since: 0,
    overriddenSince: 19,
    check: (subject, minor) => (minor < 19 ? seccompAnnotations(subject) : seccompProfile(subject)),
  },
  { id: 'sysctls', since: 0, check: ({ spec }, minor) => sysctls(spec, minor) },
  { id: 'windowsHostProcess', since: 0, check: ({ spec }) => windowsHostProcess(spec) },
];

const ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const mayArmor = (type: string | undefined): boolean =>
  type === undefined || type === 'RuntimeDefault' || type === 'Localhost';
const mayAnnotateArmor = (value: string): boolean =>
  value === '' || value === 'runtime/default' || value.startsWith('localhost/');

function appArmorProfile({ spec, annotations }: Subject): Violation | undefined {
  const own = spec.securityContext?.appArmorProfile?.type;
  const bad = containersOf(spec).filter(({ securityContext }) => !mayArmor(securityContext?.appArmorProfile?.type));
  const annotated = Object.entries(annotations)
    .filter(([key, value]) => key.startsWith(ARMOR) && !mayAnnotateArmor(value))
    .map(([key, value]) => `${key}=${quote(value)}`)
    .sort(compareStrings);
  const setters = [
    settersText(
      !mayArmor(own),
      bad.map(({ name }) => name),
    ),
    annotated.length > 0 ? plural('annotation', 'annotations', annotated.length) : '',
  ].filter((text) => text !== '');
  if (setters.length === 0) return undefined;
  const values = [
    ...sorted([
      ...(mayArmor(own) ? [] : [own!]),
      ...bad.map(({ securityContext }) => securityContext!.appArmorProfile!.type),
    ]),
    ...annotated,
  ];
  return {
    reason: plural('forbidden AppArmor profile', 'forbidden AppArmor profiles', values.length),
    detail: `${setters.join(' and ')} must not set AppArmor profile type to ${quoted(values)}`,
  };
}

const CAPABILITIES = new Set([
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
]);

function capabilities({ spec }: Subject): Violation | undefined {
  const addsOf = (container: { securityContext?: { capabilities?: { add?: string[] } } }): string[] =>
    (container.securityContext?.capabilities?.add ?? []).filter((one) => !CAPABILITIES.has(one));
  const bad = failing(spec, (container) => addsOf(container).length > 0);
  if (bad.length === 0) return undefined;
  return {
    reason: 'non-default capabilities',
    detail: `${containersText(bad)} must not include ${quoted(sorted(containersOf(spec).flatMap(addsOf)))} in securityContext.capabilities.add`,
  };
}

function hostNamespaces(spec: PodSpec): Violation | undefined {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const)
    .filter((field) => spec[field] === true)
    .map((field) => `${field}=true`);
  return shared.length === 0 ? undefined : { reason: 'host namespaces', detail: shared.join(', ') };
}

function hostPathVolumes({ volumes = [] }: PodSpec): Violation | undefined {
  const bad = volumes.filter(({ hostPath }) => hostPath != null).map(({ name }) => name);
  return bad.length === 0
    ? undefined
    : { reason: 'hostPath volumes', detail: `${plural('volume', 'volumes', bad.length)} ${quoted(bad)}` };
}

function hostPorts(spec: PodSpec): Violation | undefined {
  const bad = failing(spec, ({ ports }) => ports?.some(({ hostPort }) => Boolean(hostPort)) ?? false);
  if (bad.length === 0) return undefined;
  const ports = sorted(
    containersOf(spec)
      .flatMap((container) => container.ports ?? [])
      .filter(({ hostPort }) => Boolean(hostPort))
      .map(({ hostPort }) => String(hostPort)),
  );
  return {
    reason: 'hostPort',
    detail: `${containersText(bad)} ${plural('uses', 'use', bad.length)} ${plural('hostPort', 'hostPorts', ports.length)} ${ports.join(', ')}`,
  };
}

function privileged(spec: PodSpec): Violation | undefined {
  const bad = failing(spec, ({ securityContext }) => securityContext?.privileged === true);
  return bad.length === 0
    ? undefined
    : { reason: 'privileged', detail: `${containersText(bad)} must not set securityContext.privileged=true` };
}

function procMount(spec: PodSpec): Violation | undefined {
  const unusual = containersOf(spec).filter(
    ({ securityContext }) => securityContext?.procMount != null && securityContext.procMount !== 'Default',
  );
  if (unusual.length === 0) return undefined;
  const types = sorted(unusual.map(({ securityContext }) => securityContext!.procMount!));
  return {
    reason: 'procMount',
    detail: `${containersText(unusual.map(({ name }) => name))} must not set securityContext.procMount to ${quoted(types)}`,
  };
}

function seLinuxOptions(spec: PodSpec, minor: number): Violation | undefined {
  const allowed = [
    '',
    'container_t',
    'container_init_t',
    'container_kvm_t',
    ...(minor >= 31 ? ['container_engine_t'] : []),
  ];
  const badType = (options: SELinuxOptions | undefined): boolean => !allowed.includes(options?.type ?? '');
  const isBad = (options: SELinuxOptions | undefined): boolean =>
    badType(options) || Boolean(options?.user) || Boolean(options?.role);
  const own = spec.securityContext?.seLinuxOptions;
  const setters = settersText(
    isBad(own),
    failing(spec, ({ securityContext }) => isBad(securityContext?.seLinuxOptions)),
  );
  if (setters === '') return undefined;
  const all = [own, ...containersOf(spec).map(({ securityContext }) => securityContext?.seLinuxOptions)];
  const types = sorted(all.filter(badType).map((options) => options!.type!));
  const data = [
    ...(types.length > 0 ? [`${plural('type', 'types', types.length)} ${quoted(types)}`] : []),
    ...(all.some((options) => options?.user) ? ['user may not be set'] : []),
    ...(all.some((options) => options?.role) ? ['role may not be set'] : []),
  ];
  return {
    reason: 'seLinuxOptions',
    detail: `${setters} set forbidden securityContext.seLinuxOptions: ${data.join('; ')}`,
  };
}

const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/';

function seccompAnnotations({ spec, annotations }: Subject): Violation | undefined {
  const keys = [SECCOMP_POD, ...containersOf(spec).map(({ name }) => SECCOMP_CONTAINER + name)];
  const mayBe = (value: string): boolean =>
    value === 'runtime/default' || value === 'docker/default' || value.startsWith('localhost/');
  const bad = sorted(
    keys
      .filter((key) => annotations[key] !== undefined && !mayBe(annotations[key]))
      .map((key) => `${key}=${quote(annotations[key])}`),
  );
  return bad.length === 0
    ? undefined
    : {
        reason: 'seccompProfile',
        detail: `forbidden ${plural('annotation', 'annotations', bad.length)} ${bad.join(', ')}`,
      };
}

const unfitSeccomp = (type: string | undefined): boolean =>
  type !== undefined && type !== 'RuntimeDefault' && type !== 'Localhost';

/** Reports pods and containers that ask for an unconfined seccomp profile. */
export function seccompProfile({ spec }: Subject): Violation | undefined {
  const own = spec.securityContext?.seccompProfile?.type;
  const types = containersOf(spec).map(({ securityContext }) => securityContext?.seccompProfile?.type);
  const setters = settersText(
    unfitSeccomp(own),
    failing(spec, ({ securityContext }) => unfitSeccomp(securityContext?.seccompProfile?.type)),
  );
  if (setters === '') return undefined;
  const bad = sorted([own, ...types].filter(unfitSeccomp).map((type) => type!));
  return {
    reason: 'seccompProfile',
    detail: `${setters} must not set securityContext.seccompProfile.type to ${quoted(bad)}`,
  };
}

/** The safe sysctls, by the minor version that first allowed them. */
const sysctlsSince: readonly (readonly [number, readonly string[]])[] = [
  [
    0,
    [
      'kernel.shm_rmid_forced',
      'net.ipv4.ip_local_port_range',
      'net.ipv4.tcp_syncookies',
      'net.ipv4.ping_group_range',
      'net.ipv4.ip_unprivileged_port_start',
    ],
  ],
  [27, ['net.ipv4.ip_local_reserved_ports']],
  [
    29,
    [
      'net.ipv4.tcp_keepalive_time',
      'net.ipv4.tcp_fin_timeout',
      'net.ipv4.tcp_keepalive_intvl',
      'net.ipv4.tcp_keepalive_probes',
    ],
  ],
  [32, ['net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem']],
];

function sysctls({ securityContext }: PodSpec, minor: number): Violation | undefined {
  const allowed = new Set(sysctlsSince.filter(([since]) => minor >= since).flatMap(([, names]) => names));
  const bad = (securityContext?.sysctls ?? []).map(({ name }) => name).filter((name) => !allowed.has(name));
  return bad.length === 0 ? undefined : { reason: 'forbidden sysctls', detail: bad.join(', ') };
}

function windowsHostProcess(spec: PodSpec): Violation | undefined {
  const setters = settersText(
    spec.securityContext?.windowsOptions?.hostProcess === true,
    failing(spec, ({ securityContext }) => securityContext?.windowsOptions?.hostProcess === true),
  );
  return setters === ''
    ? undefined
    : { reason: 'hostProcess', detail: `${setters} must not set securityContext.windowsOptions.hostProcess=true` };
}
