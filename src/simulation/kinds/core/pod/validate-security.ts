import type {
  AppArmorProfile,
  PodSecurityContext,
  PodSpec,
  SeccompProfile,
  SecurityContext,
} from 'kubernetes-types/core/v1.d.ts';
import { duplicate, goText, invalid, required, tooLong } from '../../../apimachinery/field.ts';
import type { FieldError, Path } from '../../../apimachinery/field.ts';
import { goPointer, quote } from '../../../apimachinery/go-format.ts';
import { oneOf, requiredOneOf } from '../../values.ts';
import { goSecurityContext } from './go-template.ts';
import { validateWindowsOptions } from './validate-os.ts';
import { descendingPath } from './validate-paths.ts';

const maxId = 2_147_483_647;

/** Source: kubernetes v1.32 pkg/apis/core/validation, validatePodSpecSecurityContext. */
export function validatePodSecurity(spec: PodSpec, specPath: Path): FieldError[] {
  const context: PodSecurityContext = spec.securityContext ?? {};
  const at = specPath.child('securityContext');
  const errors = [
    ...validateId(context.fsGroup, at.child('fsGroup')),
    ...validateId(context.runAsUser, at.child('runAsUser')),
    ...validateId(context.runAsGroup, at.child('runAsGroup')),
    ...(context.supplementalGroups ?? []).flatMap((group, i) =>
      validateId(group, at.child('supplementalGroups').index(i)),
    ),
  ];
  if (spec.shareProcessNamespace && spec.hostPID)
    errors.push(
      invalid(at.child('shareProcessNamespace'), true, 'ShareProcessNamespace and HostPID cannot both be enabled'),
    );
  errors.push(...validateSysctls(spec, at.child('sysctls')));
  if (context.fsGroupChangePolicy != null)
    errors.push(...oneOf(context.fsGroupChangePolicy, ['Always', 'OnRootMismatch'], at.child('fsGroupChangePolicy')));
  return [...errors, ...validateProfiles(context, at)];
}

/**
 * A template may omit hostPort, because defaulting sets it in its pods. Source: kubernetes v1.32
 * pkg/apis/core/validation, validatePodHostNetworkDeps.
 */
export function validateHostNetwork(spec: PodSpec, at: Path, isPod: boolean): FieldError[] {
  if (spec.hostNetwork !== true) return [];
  return (spec.containers ?? []).flatMap((container, i) =>
    (container.ports ?? []).flatMap((port, j) => {
      if ((port.hostPort ?? 0) === port.containerPort || (!isPod && !port.hostPort)) return [];
      return [
        invalid(
          at.index(i).child('ports').index(j).child('hostPort'),
          port.hostPort ?? 0,
          'must match `containerPort` when `hostNetwork` is true',
        ),
      ];
    }),
  );
}

function validateId(id: number | undefined | null, at: Path): FieldError[] {
  return id != null && (id < 0 || id > maxId) ? [invalid(at, id, `must be between 0 and ${maxId}, inclusive`)] : [];
}

const sysctlName = /^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$/;
const sysctlRule = String.raw`must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$`;

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateSysctls, ValidateHostSysctl. */
function validateSysctls(spec: PodSpec, at: Path): FieldError[] {
  const seen = new Set<string>();
  return (spec.securityContext?.sysctls ?? []).flatMap(({ name }, i) => {
    const place = at.index(i).child('name');
    const errors: FieldError[] = [];
    if (!name) errors.push(required(place, ''));
    else if (name.length > 253 || !sysctlName.test(name)) errors.push(invalid(place, name, sysctlRule));
    else if (seen.has(name)) errors.push(duplicate(place, name));
    seen.add(name);
    const dotted = (name ?? '').replaceAll('/', '.');
    if (spec.hostNetwork && dotted.startsWith('net.'))
      errors.push(invalid(place, name, "may not be specified when 'hostNetwork' is true"));
    else if (spec.hostIPC && /^(kernel\.(shm|msg)|kernel\.sem$|fs\.mqueue\.)/.test(dotted))
      errors.push(invalid(place, name, "may not be specified when 'hostIPC' is true"));
    return errors;
  });
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidateSecurityContext. */
export function validateContainerSecurity(context: SecurityContext | undefined | null, at: Path): FieldError[] {
  if (!context) return [];
  const errors = [
    ...validateId(context.runAsUser, at.child('runAsUser')),
    ...validateId(context.runAsGroup, at.child('runAsGroup')),
  ];
  if (context.procMount != null)
    errors.push(...oneOf(context.procMount, ['Default', 'Unmasked'], at.child('procMount')));
  errors.push(...validateSeccomp(context.seccompProfile, at.child('seccompProfile')));
  if (context.allowPrivilegeEscalation === false) {
    const value = goSecurityContext(context);
    if (context.privileged === true)
      errors.push(invalid(at, value, 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true'));
    for (const capability of context.capabilities?.add ?? []) {
      if (capability === 'CAP_SYS_ADMIN')
        errors.push(
          invalid(at, value, 'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'),
        );
    }
  }
  return [
    ...errors,
    ...validateWindowsOptions(context.windowsOptions, at.child('windowsOptions')),
    ...validateAppArmor(context.appArmorProfile, at.child('appArmorProfile')),
  ];
}

function validateProfiles(context: PodSecurityContext, at: Path): FieldError[] {
  return [
    ...validateSeccomp(context.seccompProfile, at.child('seccompProfile')),
    ...validateWindowsOptions(context.windowsOptions, at.child('windowsOptions')),
    ...validateAppArmor(context.appArmorProfile, at.child('appArmorProfile')),
  ];
}

const profileTypes = ['Localhost', 'RuntimeDefault', 'Unconfined'];

/** Source: kubernetes v1.32 pkg/apis/core/validation, validateSeccompProfileField. */
function validateSeccomp(profile: SeccompProfile | undefined | null, at: Path): FieldError[] {
  if (!profile) return [];
  const place = at.child('localhostProfile');
  const { type, localhostProfile } = profile;
  const errors = type
    ? oneOf(type, profileTypes, at.child('type'))
    : [required(at.child('type'), 'type is required when seccompProfile is set')];
  if (type === 'Localhost') {
    errors.push(
      ...(localhostProfile == null
        ? [required(place, 'must be set when seccomp type is Localhost')]
        : descendingPath(localhostProfile, place)),
    );
  } else if (localhostProfile != null) {
    errors.push(
      invalid(
        place,
        goText(
          `core.SeccompProfile{Type:${quote(type ?? '')}, LocalhostProfile:${goPointer('string', localhostProfile)}}`,
        ),
        'can only be set when seccomp type is Localhost',
      ),
    );
  }
  return errors;
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidateAppArmorProfileField. */
function validateAppArmor(profile: AppArmorProfile | undefined | null, at: Path): FieldError[] {
  if (!profile) return [];
  const place = at.child('localhostProfile');
  const { type, localhostProfile: name } = profile;
  if (!type) return [required(at.child('type'), 'type is required when appArmorProfile is set')];
  if (type !== 'Localhost') {
    if (!profileTypes.includes(type)) return requiredOneOf(type, profileTypes, at.child('type'));
    return name == null ? [] : [invalid(place, name, 'can only be set when AppArmor type is Localhost')];
  }
  if (name == null) return [required(place, 'must be set when AppArmor type is Localhost')];
  const errors: FieldError[] = [];
  if (name !== name.trim()) errors.push(invalid(place, name, 'must not be padded with whitespace'));
  else if (name === '') errors.push(required(place, 'must be set when AppArmor type is Localhost'));
  if (name.length > 4095) errors.push(tooLong(place, 4095));
  return errors;
}
