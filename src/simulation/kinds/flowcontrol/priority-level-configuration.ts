import type {
  LimitedPriorityLevelConfiguration,
  LimitResponse,
  PriorityLevelConfiguration,
  PriorityLevelConfigurationSpec,
  QueuingConfiguration,
} from 'kubernetes-types/flowcontrol/v1.d.ts';
import { forbidden, invalid, path, required } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { ageOf } from '../age.ts';
import { ageColumn, column, nameColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill } from '../fill.ts';
import { specAndStatus } from '../strategies.ts';
import { nonNegative, oneOf } from '../values.ts';

/** Source: kubernetes v1.32 pkg/registry/flowcontrol/prioritylevelconfiguration/strategy.go; pkg/printers/internalversion/printers.go, printPriorityLevelConfiguration. */
export const priorityLevelConfigurationKind = declareKind<Typed<PriorityLevelConfiguration>>({
  group: 'flowcontrol.apiserver.k8s.io',
  version: 'v1',
  kind: 'PriorityLevelConfiguration',
  resource: 'prioritylevelconfigurations',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: ['status'],
  etcdPrefix: 'prioritylevelconfigurations',
  default: (it) => changeField(fill(it, { status: {} }), 'spec', defaultSpec),
  strategy: { ...specAndStatus(), validate, validateUpdate: (it, old) => (it.spec === old.spec ? [] : validate(it)) },
  printer: {
    columns: [
      nameColumn,
      column('Type', 'Type indicates whether this priority level is subject to limitation on request execution.'),
      column(
        'NominalConcurrencyShares',
        'NominalConcurrencyShares (NCS) contributes to the computation of the NominalConcurrencyLimit (NominalCL) of this level.',
      ),
      column('Queues', 'Queues is the number of queues for this priority level.'),
      column(
        'HandSize',
        'HandSize is a small positive number that configures the shuffle sharding of requests into queues.',
      ),
      column(
        'QueueLengthLimit',
        'QueueLengthLimit is the maximum number of requests allowed to be waiting in a given queue of this priority level at a time.',
      ),
      ageColumn,
    ],
    row: ({ metadata, spec }, nowUs) => {
      const shares = spec?.limited?.nominalConcurrencyShares;
      const queuing = spec?.limited?.limitResponse?.queuing;
      const shown = (value: number | undefined) => (value === undefined ? '<none>' : value);
      return [
        metadata.name ?? '',
        spec?.type ?? '',
        shown(shares),
        shown(queuing?.queues),
        shown(queuing?.handSize),
        shown(queuing?.queueLengthLimit),
        ageOf(metadata.creationTimestamp, nowUs),
      ];
    },
  },
});

/** Source: kubernetes v1.32 pkg/apis/flowcontrol/v1/defaults.go. */
function defaultSpec(spec: PriorityLevelConfigurationSpec): PriorityLevelConfigurationSpec {
  if (spec.type === 'Exempt')
    return changeField(fill(spec, { exempt: {} }), 'exempt', (exempt) =>
      fill(exempt, { nominalConcurrencyShares: 0, lendablePercent: 0 }),
    );
  return changeField(spec, 'limited', (limited) =>
    changeField(
      fill<LimitedPriorityLevelConfiguration>(limited, { nominalConcurrencyShares: 30, lendablePercent: 0 }),
      'limitResponse',
      (response) =>
        changeField(response, 'queuing', (queuing) => fill(queuing, { queues: 64, handSize: 8, queueLengthLimit: 50 })),
    ),
  );
}

/** Source: kubernetes v1.32 pkg/apis/flowcontrol/validation, ValidatePriorityLevelConfigurationSpec. */
function validate({ spec }: Typed<PriorityLevelConfiguration>): FieldError[] {
  const at = path('spec');
  const errors: FieldError[] = [];
  switch (spec?.type) {
    case 'Exempt':
      return spec.limited ? [forbidden(at.child('limited'), 'must be nil if the type is not Limited')] : [];
    case 'Limited':
      if (spec.exempt) errors.push(forbidden(at.child('exempt'), 'must be nil if the type is Limited'));
      if (!spec.limited) return [...errors, required(at.child('limited'), 'must not be empty when type is Limited')];
      return [
        ...errors,
        ...nonNegative(spec.limited.nominalConcurrencyShares, at.child('limited', 'nominalConcurrencyShares')),
        ...responseErrors(spec.limited.limitResponse, at.child('limited', 'limitResponse')),
      ];
    default:
      return oneOf(spec?.type, ['Exempt', 'Limited'], at.child('type'));
  }
}

function responseErrors(response: LimitResponse | undefined, at: Path): FieldError[] {
  switch (response?.type) {
    case 'Reject':
      return response.queuing
        ? [forbidden(at.child('queuing'), 'must be nil if limited.limitResponse.type is not Limited')]
        : [];
    case 'Queue':
      if (!response.queuing)
        return [required(at.child('queuing'), 'must not be empty if limited.limitResponse.type is Limited')];
      return queuingErrors(response.queuing, at.child('queuing'));
    default:
      return oneOf(response?.type, ['Queue', 'Reject'], at.child('type'));
  }
}

const maxQueues = 10_000_000;
const maxHashBits = 60;

function queuingErrors(
  { handSize = 0, queueLengthLimit = 0, queues = 0 }: QueuingConfiguration,
  at: Path,
): FieldError[] {
  const errors: FieldError[] = [];
  if (queueLengthLimit <= 0) errors.push(invalid(at.child('queueLengthLimit'), queueLengthLimit, 'must be positive'));
  if (queues <= 0) errors.push(invalid(at.child('queues'), queues, 'must be positive'));
  else if (queues > maxQueues)
    errors.push(invalid(at.child('queues'), queues, `must not be greater than ${maxQueues}`));
  const hand = at.child('handSize');
  if (handSize <= 0) errors.push(invalid(hand, handSize, 'must be positive'));
  else if (handSize > queues) errors.push(invalid(hand, handSize, `should not be greater than queues (${queues})`));
  else if (hands(queues, handSize) > 1n << BigInt(maxHashBits)) {
    errors.push(
      invalid(
        hand,
        handSize,
        `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than ${maxHashBits}`,
      ),
    );
  }
  return errors;
}

/**
 * Counts the possible shuffle-sharding hands (queues ^ handSize), stopping once the count exceeds `maxHashBits` bits.
 */
function hands(queues: number, handSize: number): bigint {
  let ways = 1n;
  for (let card = 0; card < handSize && ways <= 1n << BigInt(maxHashBits) && queues > 1; card++) ways *= BigInt(queues);
  return ways;
}
