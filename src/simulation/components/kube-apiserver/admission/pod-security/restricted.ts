import type { Container, PodSpec, Volume } from 'kubernetes-types/core/v1.d.ts';
import { seccompProfile } from './baseline.ts';
import type { Check, Subject } from './checks.ts';
import { containersOf, containersText, failing, plural, quoted, settersText, sorted, type Violation } from './words.ts';

// Source: kubernetes v1.32 staging/src/k8s.io/pod-security-admission/policy, check_*.go.

/** The checks that the restricted level adds to the baseline, in the order that violations are reported. */
export const restrictedChecks: readonly Check[] = [
  {
    id: 'allowPrivilegeEscalation',
    since: 8,
    check: ({ spec }, minor) => onLinux(spec, minor, allowPrivilegeEscalation),
  },
  { id: 'capabilities_restricted', since: 22, check: ({ spec }, minor) => onLinux(spec, minor, capabilities) },
  { id: 'restrictedVolumes', since: 0, check: ({ spec }) => restrictedVolumes(spec) },
  { id: 'runAsNonRoot', since: 0, check: ({ spec }) => runAsNonRoot(spec) },
  { id: 'runAsUser', since: 23, check: ({ spec }) => runAsUser(spec) },
  {
    id: 'seccompProfile_restricted',
    since: 19,
    check: (subject, minor) => onLinux(subject.spec, minor, () => seccompDemanded(subject)),
  },
];

/** Since v1.25, Linux-only checks are skipped for Windows pods. */
const onLinux = (
  spec: PodSpec,
  minor: number,
  check: (spec: PodSpec) => Violation | undefined,
): Violation | undefined => (minor >= 25 && spec.os?.name === 'windows' ? undefined : check(spec));

function allowPrivilegeEscalation(spec: PodSpec): Violation | undefined {
  const bad = failing(spec, ({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false);
  return bad.length === 0
    ? undefined
    : {
        reason: 'allowPrivilegeEscalation != false',
        detail: `${containersText(bad)} must set securityContext.allowPrivilegeEscalation=false`,
      };
}

const addsForbidden = ({ securityContext }: Container): string[] =>
  (securityContext?.capabilities?.add ?? []).filter((one) => one !== 'NET_BIND_SERVICE');

function capabilities(spec: PodSpec): Violation | undefined {
  const keeping = failing(spec, ({ securityContext }) => !securityContext?.capabilities?.drop?.includes('ALL'));
  const adding = failing(spec, (container) => addsForbidden(container).length > 0);
  const details = [
    ...(keeping.length > 0 ? [`${containersText(keeping)} must set securityContext.capabilities.drop=["ALL"]`] : []),
    ...(adding.length > 0
      ? [
          `${containersText(adding)} must not include ${quoted(sorted(containersOf(spec).flatMap(addsForbidden)))} in securityContext.capabilities.add`,
        ]
      : []),
  ];
  return details.length === 0 ? undefined : { reason: 'unrestricted capabilities', detail: details.join('; ') };
}

const VOLUMES: readonly (keyof Volume)[] = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'persistentVolumeClaim',
  'projected',
  'secret',
];

function restrictedVolumes({ volumes = [] }: PodSpec): Violation | undefined {
  const bad = volumes.filter((volume) => !VOLUMES.some((source) => volume[source] != null));
  if (bad.length === 0) return undefined;
  const types = sorted(bad.map((volume) => Object.keys(volume).find((key) => key !== 'name') ?? 'unknown'));
  const names = `${plural('volume', 'volumes', bad.length)} ${quoted(bad.map(({ name }) => name))}`;
  return {
    reason: 'restricted volume types',
    detail: `${names} ${plural('uses', 'use', bad.length)} ${plural('restricted volume type', 'restricted volume types', types.length)} ${quoted(types)}`,
  };
}

function runAsNonRoot(spec: PodSpec): Violation | undefined {
  const own = spec.securityContext?.runAsNonRoot;
  const setters = settersText(
    own === false,
    failing(spec, ({ securityContext }) => securityContext?.runAsNonRoot === false),
  );
  const reason = 'runAsNonRoot != true';
  if (setters !== '') return { reason, detail: `${setters} must not set securityContext.runAsNonRoot=false` };
  const silent = own === true ? [] : failing(spec, ({ securityContext }) => securityContext?.runAsNonRoot == null);
  return silent.length === 0
    ? undefined
    : { reason, detail: `pod or ${containersText(silent)} must set securityContext.runAsNonRoot=true` };
}

function runAsUser(spec: PodSpec): Violation | undefined {
  const setters = settersText(
    spec.securityContext?.runAsUser === 0,
    failing(spec, ({ securityContext }) => securityContext?.runAsUser === 0),
  );
  return setters === '' ? undefined : { reason: 'runAsUser=0', detail: `${setters} must not set runAsUser=0` };
}

function seccompDemanded(subject: Subject): Violation | undefined {
  const unfit = seccompProfile(subject);
  if (unfit !== undefined || subject.spec.securityContext?.seccompProfile != null) return unfit;
  const silent = failing(subject.spec, ({ securityContext }) => securityContext?.seccompProfile == null);
  return silent.length === 0
    ? undefined
    : {
        reason: 'seccompProfile',
        detail: `pod or ${containersText(silent)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
      };
}
