import type { Container, PodSpec, WindowsSecurityContextOptions } from 'kubernetes-types/core/v1.d.ts';
import { forbidden, invalid, notSupported, required } from '../../../apimachinery/field.ts';
import type { FieldError, Path } from '../../../apimachinery/field.ts';
import { isDNS1123Subdomain } from '../../../apimachinery/validation.ts';
import { invalidFor } from '../../values.ts';

/**
 * Returns all init, regular and ephemeral containers, each with its field path. Source: kubernetes v1.32
 * pkg/apis/core/pods, VisitContainersWithPath.
 */
export function allContainers(spec: PodSpec, at: Path): (readonly [Container, Path])[] {
  return (['initContainers', 'containers', 'ephemeralContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => [container, at.child(list).index(i)] as const),
  );
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateOS, validateLinux, validateWindows. */
export function validateOs(spec: PodSpec, at: Path): FieldError[] {
  if (!spec.os) return [];
  if (!spec.os.name) return [required(at.child('os', 'name'), 'cannot be empty')];
  if (spec.os.name === 'linux') return validateLinux(spec, at);
  return spec.os.name === 'windows'
    ? validateWindows(spec, at)
    : [notSupported(at.child('os'), spec.os.name, ['linux', 'windows'])];
}

function validateLinux(spec: PodSpec, at: Path): FieldError[] {
  const places = spec.securityContext?.windowsOptions ? [at.child('securityContext', 'windowsOptions')] : [];
  for (const [container, place] of allContainers(spec, at))
    if (container.securityContext?.windowsOptions) places.push(place.child('securityContext', 'windowsOptions'));
  return places.map((place) => forbidden(place, 'windows options cannot be set for a linux pod'));
}

// Listed in validation order.
const notOnWindows = {
  pod: [
    'appArmorProfile',
    'seLinuxOptions',
    'hostUsers',
    'hostPID',
    'hostIPC',
    'seccompProfile',
    'fsGroup',
    'fsGroupChangePolicy',
    'sysctls',
    'shareProcessNamespace',
    'runAsUser',
    'runAsGroup',
    'supplementalGroups',
  ],
  container: [
    'appArmorProfile',
    'seLinuxOptions',
    'seccompProfile',
    'capabilities',
    'readOnlyRootFilesystem',
    'privileged',
    'allowPrivilegeEscalation',
    'procMount',
    'runAsUser',
    'runAsGroup',
  ],
};
const ofSpec = new Set(['hostUsers', 'hostPID', 'hostIPC', 'shareProcessNamespace']);
const onlyIfTrue = new Set(['hostPID', 'hostIPC']);

function validateWindows(spec: PodSpec, at: Path): FieldError[] {
  const context = spec.securityContext;
  const errors = context
    ? notOnWindows.pod.flatMap((field) => {
        const holder: Readonly<Record<string, unknown>> = ofSpec.has(field) ? { ...spec } : { ...context };
        return isSet(holder[field], onlyIfTrue.has(field))
          ? [forbidden(ofSpec.has(field) ? at.child(field) : at.child('securityContext', field), forWindows)]
          : [];
      })
    : [];
  return [
    ...errors,
    ...allContainers(spec, at).flatMap(([container, place]) => {
      const fields: Readonly<Record<string, unknown>> = { ...container.securityContext };
      return notOnWindows.container
        .filter((field) => isSet(fields[field], false))
        .map((field) => forbidden(place.child('securityContext', field), forWindows));
    }),
  ];
}

const forWindows = 'cannot be set for a windows pod';

function isSet(value: unknown, onlyTrue: boolean): boolean {
  if (onlyTrue) return value === true;
  return value != null && !(Array.isArray(value) && value.length === 0);
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateWindowsHostProcessPod. */
export function validateHostProcess(spec: PodSpec, at: Path): FieldError[] {
  const pod = spec.securityContext?.windowsOptions?.hostProcess;
  const containers = allContainers(spec, at);
  const errors: FieldError[] = [];
  let count = 0;
  for (const [container, place] of containers) {
    const own = container.securityContext?.windowsOptions?.hostProcess;
    if (pod != null && own != null && pod !== own) {
      errors.push(
        invalid(
          place.child('securityContext', 'windowsOptions', 'hostProcess'),
          own,
          `pod hostProcess value must be identical if both are specified, was ${pod}`,
        ),
      );
    }
    if (own ?? pod) count++;
  }
  if (count === 0) return errors;
  if (count !== containers.length)
    errors.push(
      invalid(at, '', 'If pod contains any hostProcess containers then all containers must be HostProcess containers'),
    );
  if (!spec.hostNetwork)
    errors.push(
      invalid(at.child('hostNetwork'), false, 'hostNetwork must be true if pod contains any hostProcess containers'),
    );
  return errors;
}

const netBiosName = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const dnsName = /^[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?)*$/;

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateWindowsSecurityContextOptions. */
export function validateWindowsOptions(
  options: WindowsSecurityContextOptions | undefined | null,
  at: Path,
): FieldError[] {
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: spec, runAsUserName: user } = options ?? {};
  const errors = name == null ? [] : invalidFor(at.child('gmsaCredentialSpecName'), name, isDNS1123Subdomain(name));
  if (spec === '')
    errors.push(invalid(at.child('gmsaCredentialSpec'), spec, 'gmsaCredentialSpec cannot be an empty string'));
  else if (spec != null && spec.length > 65_536)
    errors.push(invalid(at.child('gmsaCredentialSpec'), spec, 'gmsaCredentialSpec size must be under 64 KiB'));
  return user == null ? errors : [...errors, ...invalidFor(at.child('runAsUserName'), user, userNameProblems(user))];
}

function userNameProblems(name: string): string[] {
  if (name === '') return ['runAsUserName cannot be an empty string'];
  if (/\p{Cc}/u.test(name)) return ['runAsUserName cannot contain control characters'];
  const parts = name.split('\\');
  if (parts.length > 2) return ['runAsUserName cannot contain more than one backslash'];
  const [domain, user] = parts.length === 2 ? [parts[0] ?? '', parts[1] ?? ''] : [undefined, parts[0] ?? ''];
  const problems: string[] = [];
  if ((domain?.length ?? 0) >= 256) problems.push("runAsUserName's Domain length must be under 256 characters");
  if (domain !== undefined && !netBiosName.test(domain) && !dnsName.test(domain))
    problems.push("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
  if (user === '') problems.push("runAsUserName's User cannot be empty");
  else if (user.length > 104) problems.push("runAsUserName's User length must not be longer than 104 characters");
  if (/^[. ]+$/.test(user)) problems.push("runAsUserName's User cannot contain only periods or spaces");
  if (/["/\\:;|=,+*?<>@[\]]/.test(user))
    problems.push(String.raw`runAsUserName's User cannot contain the following characters: "/\:;|=,+*?<>@[]`);
  return problems;
}
