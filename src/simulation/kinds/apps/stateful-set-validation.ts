import type {
  RollingUpdateStatefulSetStrategy,
  StatefulSet,
  StatefulSetSpec,
  StatefulSetStatus,
} from 'kubernetes-types/apps/v1.d.ts';
import type { PodTemplateSpec } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import { forbidden, goText, invalid, path, required, type FieldError, type Path } from '../../apimachinery/field.ts';
import { goIntOrString, goPointer, quote } from '../../apimachinery/go-format.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { validateAnnotations, validateLabels } from '../../apimachinery/object-meta.ts';
import { isDNS1123Label } from '../../apimachinery/validation.ts';
import type { Release } from '../../versions/index.ts';
import { validatePodAnnotations } from '../core/pod/validate-annotations.ts';
import { withField } from '../fill.ts';
import { selectorIsUnreadable, workloadSelectorErrors } from '../label-validation.ts';
import { invalidFor, nonNegative, oneOf } from '../values.ts';
import { validateClaimSpec } from '../core/claim-spec.ts';
import { validatePodSpec } from '../core/pod/validation.ts';
import { above100Errors, intOrPercentErrors, plainNumber } from './deployment/validation.ts';
import { mismatchErrors, restartsAlways } from './template-selector.ts';
import { at } from './stateful-set.ts';

export const validateStatefulSetCreate = (set: Typed<StatefulSet>, release?: Release): FieldError[] => [
  ...validateStatefulSet(set, release),
  ...validateTemplateSpecs(set, release),
];

/**
 * Source: kubernetes v1.32 pkg/apis/apps/validation, ValidateStatefulSetSpec. The template's pod spec isn't validated.
 */
function validateStatefulSet(set: Typed<StatefulSet>, release?: Release): FieldError[] {
  const { spec } = set;
  if (!spec) return [required(at.child('selector'), '')];
  const errors: FieldError[] = [];
  const [management, selector] = [at.child('podManagementPolicy'), at.child('selector')];
  if (!spec.podManagementPolicy) errors.push(required(management, ''));
  else if (!managements.includes(spec.podManagementPolicy))
    errors.push(invalid(management, spec.podManagementPolicy, "must be 'OrderedReady' or 'Parallel'"));
  errors.push(
    ...validateUpdateStrategy(spec, release),
    ...validateRetention(spec, at.child('persistentVolumeClaimRetentionPolicy')),
  );
  errors.push(
    ...nonNegative(spec.replicas, at.child('replicas')),
    ...nonNegative(spec.minReadySeconds, at.child('minReadySeconds')),
  );
  errors.push(...nonNegative(spec.ordinals?.start, at.child('ordinals.start')));
  errors.push(...workloadSelectorErrors(spec.selector, 'statefulset', selector, ''));
  if (!selectorIsUnreadable(spec.selector)) errors.push(...validateTemplate(spec.template, spec, at.child('template')));
  errors.push(...restartsAlways(spec.template?.spec?.restartPolicy, at.child('template')));
  if (spec.template?.spec?.activeDeadlineSeconds != null) {
    errors.push(
      forbidden(
        at.child('template', 'spec', 'activeDeadlineSeconds'),
        'activeDeadlineSeconds in StatefulSet is not Supported',
      ),
    );
  }
  return errors;
}

/** Each claim template counts as a volume of the pod. Source: responses of a real v1.34.3. */
function validateTemplateSpecs({ spec }: Typed<StatefulSet>, release?: Release): FieldError[] {
  const pod = spec?.template?.spec;
  if (!pod || !release?.has('ValidatesStatefulSetTemplates')) return [];
  const claims = spec.volumeClaimTemplates ?? [];
  const names = claims.map(({ metadata }) => metadata?.name ?? '');
  const volumes = [
    ...names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(pod.volumes ?? []).filter(({ name }) => !names.includes(name)),
  ];
  return [
    ...claims.flatMap((claim, i) =>
      validateClaimSpec(claim.spec ?? {}, at.child('volumeClaimTemplates').index(i).child('spec')),
    ),
    ...(spec.serviceName && release.has('ValidatesServiceName')
      ? invalidFor(at.child('serviceName'), spec.serviceName, isDNS1123Label(spec.serviceName))
      : []),
    // The controller sets the hostname and subdomain.
    ...validatePodSpec(
      { ...pod, volumes, hostname: undefined, subdomain: undefined },
      at.child('template', 'spec'),
      release,
    ),
  ];
}

const managements = ['OrderedReady', 'Parallel'];

function validateTemplate(template: PodTemplateSpec | undefined, spec: StatefulSetSpec, place: Path): FieldError[] {
  if (!template) return [required(place, '')];
  return [
    ...mismatchErrors(template, spec.selector, place),
    ...validateLabels(template.metadata?.labels, place.child('labels')),
    ...validateAnnotations(template.metadata?.annotations, place.child('annotations')),
    ...validatePodAnnotations(
      template.metadata?.annotations,
      template.spec ?? { containers: [] },
      place.child('annotations'),
    ),
  ];
}

function validateUpdateStrategy(spec: StatefulSetSpec, release?: Release): FieldError[] {
  const place = at.child('updateStrategy');
  const { type, rollingUpdate } = spec.updateStrategy ?? {};
  switch (type) {
    case '':
    case undefined:
      return [required(place, '')];
    case 'OnDelete':
      return rollingUpdate
        ? [
            invalid(
              place.child('rollingUpdate'),
              goText(goRolling(rollingUpdate), ['RollingUpdateStatefulSetStrategy', rollingUpdate]),
              "only allowed for updateStrategy 'RollingUpdate'",
            ),
          ]
        : [];
    case 'RollingUpdate':
      return [
        ...nonNegative(rollingUpdate?.partition, place.child('rollingUpdate', 'partition')),
        ...(release?.has('MaxUnavailableStatefulSet')
          ? validateMaxUnavailable(rollingUpdate?.maxUnavailable, place.child('rollingUpdate', 'maxUnavailable'))
          : []),
      ];
    default: {
      const shown = `apps.StatefulSetUpdateStrategy{Type:${quote(type)}, RollingUpdate:${goPointer('apps.RollingUpdateStatefulSetStrategy', rollingUpdate)}}`;
      return [
        invalid(
          place,
          goText(shown, ['StatefulSetUpdateStrategy', { type, rollingUpdate }]),
          "must be 'RollingUpdate' or 'OnDelete'",
        ),
      ];
    }
  }
}

function validateMaxUnavailable(value: number | string | undefined, place: Path): FieldError[] {
  if (value == null) return [];
  const zero = plainNumber(value) === 0 ? [invalid(place, goIntOrString(value), 'cannot be 0')] : [];
  return [...intOrPercentErrors(value, place), ...zero, ...above100Errors(value, place)];
}

function goRolling({ partition }: RollingUpdateStatefulSetStrategy): string {
  return `apps.RollingUpdateStatefulSetStrategy{Partition:${partition ?? 0}, MaxUnavailable:(*intstr.IntOrString)(nil)}`;
}

function validateRetention(spec: StatefulSetSpec, place: Path): FieldError[] {
  const policy = spec.persistentVolumeClaimRetentionPolicy;
  return (['whenDeleted', 'whenScaled'] as const).flatMap((when) =>
    oneOf(policy?.[when], ['Retain', 'Delete'], place.child(when)),
  );
}

const partCounts = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const;
const counts = ['replicas', ...partCounts, 'observedGeneration', 'collisionCount'] as const;

/** Source: kubernetes v1.32 pkg/apis/apps/validation, ValidateStatefulSetStatus. */
export function validateStatefulSetStatus(set: Typed<StatefulSet>, old: Typed<StatefulSet>): FieldError[] {
  const place = path('status');
  const status: StatefulSetStatus = set.status ?? { replicas: 0 };
  const errors = counts.flatMap((field) => nonNegative(status[field], place.child(field)));
  for (const field of partCounts) {
    if ((status[field] ?? 0) > status.replicas)
      errors.push(invalid(place.child(field), status[field], 'cannot be greater than status.replicas'));
  }
  const available = status.availableReplicas ?? 0;
  if (available > (status.readyReplicas ?? 0))
    errors.push(invalid(place.child('availableReplicas'), available, 'cannot be greater than status.readyReplicas'));
  const count = status.collisionCount ?? 0;
  return count < (old.status?.collisionCount ?? 0)
    ? [...errors, invalid(place.child('collisionCount'), count, 'cannot be decremented')]
    : errors;
}

const changeable = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
] as const;

/** Source: kubernetes v1.32 pkg/apis/apps/validation, ValidateStatefulSetUpdate. */
export function validateStatefulSetUpdate(
  set: Typed<StatefulSet>,
  old: Typed<StatefulSet>,
  release?: Release,
): FieldError[] {
  if (set.spec === old.spec || !set.spec || !old.spec) return [];
  const errors = validateStatefulSet(set, release);
  // A StatefulSet from before these checks can still be updated.
  if (validateTemplateSpecs(old, release).length === 0) errors.push(...validateTemplateSpecs(set, release));
  if (release?.has('NamesImmutableStatefulSetField')) {
    for (const field of ['selector', 'volumeClaimTemplates', 'serviceName', 'podManagementPolicy'] as const) {
      const [value, struct] = [set.spec[field], field === 'selector' ? 'LabelSelector' : 'PersistentVolumeClaim'];
      const shown = typeof value === 'object' ? goText(struct, [struct, value]) : (value ?? '');
      if (!deepEqual(value, old.spec[field])) errors.push(invalid(at.child(field), shown, 'field is immutable'));
    }
    return errors;
  }
  const fields = changeable.filter(
    (field) => field !== 'revisionHistoryLimit' || release?.has('MutableStatefulSetHistoryLimit'),
  );
  const comparable = fields.reduce(
    (spec, field) => withField(spec, field, (old.spec as StatefulSetSpec)[field] as never),
    set.spec,
  );
  if (!deepEqual(comparable, old.spec)) {
    errors.push(
      forbidden(
        at,
        `updates to statefulset spec for fields other than '${fields.slice(0, -1).join("', '")}' and '${fields.at(-1)}' are forbidden`,
      ),
    );
  }
  return errors;
}
