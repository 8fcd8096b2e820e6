import { quote } from '../../../../apimachinery/go-format.ts';
import { isSelectorError, parseSelector } from '../../../../apimachinery/label-selector-parser.ts';
import { bool, int, text } from '../../arguments/flags.ts';
import { builtIn } from '../../arguments/mapping.ts';
import type { Command } from '../../command.ts';
import { fail } from '../../errors.ts';
import { amounts } from '../set/resources.ts';
import { generator, named } from './generator.ts';

export const namespace: Command = generator({
  name: 'namespace',
  aliases: ['ns'],
  mapping: builtIn('', 'namespaces'),
  make: (_session, name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: named(name), spec: {}, status: {} }),
});

export const serviceAccount: Command = generator({
  name: 'serviceaccount',
  aliases: ['sa'],
  mapping: builtIn('', 'serviceaccounts'),
  options: { context: 'failed to create serviceaccount: ' },
  make: (_session, name) => ({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: named(name) }),
});

export const quota: Command = generator({
  name: 'quota',
  aliases: ['resourcequota'],
  mapping: builtIn('', 'resourcequotas'),
  flags: [text('hard'), text('scopes')],
  options: { context: 'failed to create quota: ' },
  make: (_session, name, { flags }) => ({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: named(name),
    status: {},
    spec: {
      hard: amounts(flags.text('hard')) ?? {},
      ...(flags.text('scopes') ? { scopes: flags.text('scopes').split(',') } : {}),
    },
  }),
});

export const priorityClass: Command = generator({
  name: 'priorityclass',
  aliases: ['pc'],
  mapping: builtIn('scheduling.k8s.io', 'priorityclasses'),
  options: { context: 'failed to create priorityclass: ' },
  flags: [
    int('value'),
    bool('global-default'),
    text('description'),
    text('preemption-policy', undefined, 'PreemptLowerPriority'),
  ],
  make: (_session, name, { flags }) => ({
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: named(name),
    value: flags.int('value'),
    preemptionPolicy: flags.text('preemption-policy'),
    ...(flags.bool('global-default') ? { globalDefault: true } : {}),
    ...(flags.text('description') ? { description: flags.text('description') } : {}),
  }),
});

function intOrPercent(value: string, flag: string): number | string {
  if (/^-?\d+$/.test(value)) return Number(value);
  return /^\d+%$/.test(value) ? value : fail(`invalid format specified for ${flag}`);
}

/** Source: apimachinery meta/v1/helpers.go, ParseToLabelSelector. */
function labelSelector(text: string): object {
  const parsed = parseSelector(text);
  if (isSelectorError(parsed)) return fail(`couldn't parse the selector string ${quote(text)}: ${parsed.error}`);
  const labels: Record<string, string> = {};
  const matchExpressions: object[] = [];
  for (const { key, operator, values } of parsed.requirements) {
    const name = expressionOperators.get(operator);
    if (name !== undefined) matchExpressions.push({ key, operator: name, ...(values.length > 0 ? { values } : {}) });
    else if (operator === '=' || operator === '==') labels[key] = values[0];
    else fail(`${quote(operator)} is not a valid label selector operator`);
  }
  return {
    ...(matchExpressions.length > 0 ? { matchExpressions } : {}),
    ...(Object.keys(labels).length > 0 ? { matchLabels: labels } : {}),
  };
}

const expressionOperators = new Map<string, string>([
  ['in', 'In'],
  ['notin', 'NotIn'],
  ['exists', 'Exists'],
  ['!', 'DoesNotExist'],
]);

export const podDisruptionBudget: Command = generator({
  name: 'poddisruptionbudget',
  aliases: ['pdb'],
  mapping: builtIn('policy', 'poddisruptionbudgets'),
  flags: [text('min-available'), text('max-unavailable'), text('selector')],
  options: { context: 'failed to create poddisruptionbudgets: ' },
  make: (_session, name, { flags }) => {
    if (flags.text('selector') === '') fail('a selector must be specified');
    const [min, max] = [flags.text('min-available'), flags.text('max-unavailable')];
    if (min === '' && max === '') fail('one of min-available or max-unavailable must be specified');
    if (min !== '' && max !== '') fail('min-available and max-unavailable cannot be both specified');
    const selector = labelSelector(flags.text('selector'));
    const bound =
      min === ''
        ? { maxUnavailable: intOrPercent(max, 'max-unavailable') }
        : { minAvailable: intOrPercent(min, 'min-available') };
    return {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: named(name),
      spec: { ...bound, selector },
      status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 },
    };
  },
});
