import type { Taint } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import { isQualifiedName, isValidLabelValue } from '../../../apimachinery/validation.ts';
import { bool, changeFlags, selectorFlag, text, validateFlag } from '../arguments/flags.ts';
import { builtIn, mappingOf } from '../arguments/mapping.ts';
import { readInfos } from '../arguments/targets.ts';
import { dryRunOf, printChange } from '../change.ts';
import type { Command } from '../command.ts';
import { fail, type Failure, failWithAll, usage } from '../errors.ts';
import { placeOf } from '../session.ts';

interface Changes {
  readonly add: readonly Taint[];
  readonly remove: readonly { readonly key: string; readonly effect?: string }[];
}

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/** Source: kubectl cmd/taint/taint.go and utils.go. */
export const taint: Command = {
  name: 'taint',
  flags: [...changeFlags, selectorFlag, validateFlag, bool('all'), bool('overwrite'), text('field-manager')],
  *run(session, { args, flags }) {
    const first = args.findIndex((arg, i) => i > 0 && isSpec(arg));
    const resources = first < 0 ? args : args.slice(0, first);
    if (resources.length === 0) fail('one or more resources must be specified as <resource> <name>');
    const mapping = yield* mappingOf(session, resources[0].split('/')[0]);
    if (mapping !== builtIn('', 'nodes')) fail(`invalid resource type ${resources[0]}, only node types are supported`);
    const names = resources[0].includes('/') ? resources.map((word) => word.split('/')[1]) : resources.slice(1);
    if (first < 0) fail('at least one taint update is required');
    if (names.length < 1 && flags.text('selector') === '' && !flags.bool('all'))
      fail('one or more resources must be specified as <resource> <name>');
    const changes = parse(args.slice(first));
    const both = changes.add.flatMap((one) =>
      changes.remove.filter(({ key, effect }) => key === one.key && (effect === undefined || effect === one.effect)),
    );
    if (both.length > 0)
      fail(
        `can not both modify and remove the following taint(s) in the same command: ${both.map(({ key, effect = '' }) => `${key}=${effect}`).join(', ')}`,
      );
    const targets =
      names.length > 0 && !flags.bool('all')
        ? names.map((name) => ({ mapping, namespace: '', name }))
        : [{ mapping, namespace: '', labelSelector: flags.text('selector') || undefined }];
    const { infos, failures } = yield* readInfos(session, { targets, failures: [], single: names.length === 1 });
    const all: Failure[] = [...failures];
    for (const { object, name } of infos) {
      const reorganized = reorganize(object, changes, flags.bool('overwrite'));
      if (typeof reorganized === 'string') {
        all.push({ text: reorganized });
        continue;
      }
      const { taints, operation } = reorganized;
      const query = {
        fieldManager: flags.text('field-manager') || 'kubectl-taint',
        ...(dryRunOf(flags) === 'server' ? { dryRun: true } : {}),
      };
      const request = {
        ...placeOf(mapping, ''),
        name,
        contentType: 'application/merge-patch+json' as const,
        body: { spec: { taints: taints.length > 0 ? taints : null } },
        query,
      };
      const reply = dryRunOf(flags) === 'client' ? object : yield* session.send({ ...request, verb: 'patch' });
      if (isStatusFailure(reply)) all.push({ status: reply });
      else printChange(session, flags, mapping, reply as KubeObject, operation, '');
    }
    failWithAll(all);
  },
};

const isSpec = (word: string): boolean => /[=:]/.test(word) || word.endsWith('-');

function parse(specs: readonly string[]): Changes {
  const add: Taint[] = [];
  const remove: { key: string; effect?: string }[] = [];
  for (const spec of specs) {
    if (spec.endsWith('-')) {
      const [key, effect] = spec.slice(0, -1).split(':');
      remove.push({ key: key.split('=')[0], ...(effect ? { effect: checkEffect(effect) } : {}) });
    } else {
      const one = parseOne(spec);
      if (add.some(({ key, effect }) => key === one.key && effect === one.effect))
        usage(
          `duplicated taints with the same key and effect: {${one.key} ${one.value ?? ''} ${one.effect} <nil>}`,
          'kubectl taint',
        );
      add.push(one);
    }
  }
  return { add, remove };
}

function parseOne(spec: string): Taint {
  const [head, effect, ...rest] = spec.split(':');
  const invalid = (why = ''): never => usage(`invalid taint spec: ${spec}${why}`, 'kubectl taint');
  if (rest.length > 0) invalid();
  if (effect !== undefined) checkEffect(effect);
  const [key, value = '', ...more] = effect === undefined ? [head] : head.split('=');
  if (more.length > 0) invalid();
  for (const problems of [isValidLabelValue(value), isQualifiedName(key)])
    if (problems.length > 0) invalid(`, ${problems.join('; ')}`);
  return effect === undefined ? invalid() : { key, ...(value === '' ? {} : { value }), effect };
}

function checkEffect(effect: string): string {
  if (!effects.includes(effect)) usage(`invalid taint effect: ${effect}, unsupported taint effect`, 'kubectl taint');
  return effect;
}

function reorganize(
  node: KubeObject,
  changes: Changes,
  overwrite: boolean,
): { taints: readonly Taint[]; operation: string } | string {
  const old = (node.spec?.taints ?? []) as readonly Taint[];
  const same = (a: { key: string; effect?: string }, b: Taint): boolean =>
    a.key === b.key && (a.effect === undefined || a.effect === b.effect);
  const taken = changes.add.filter((one) => old.some((present) => same(one, present)));
  if (taken.length > 0 && !overwrite)
    return `error: node ${node.metadata.name} already has ${taken.map((one) => one.key).join(',')} taint(s) with same effect(s) and --overwrite is false`;
  const missing = changes.remove.filter((one) => !old.some((present) => same(one, present)));
  if (missing.length > 0)
    return missing.map((one) => `taint "${one.key}${one.effect ? `:${one.effect}` : ''}" not found`).join(', ');
  const kept = old.filter(
    (present) => !changes.add.some((one) => same(one, present)) && !changes.remove.some((one) => same(one, present)),
  );
  const added = changes.add.length > taken.length || (changes.add.length > 0 && taken.length === 0);
  const operation =
    changes.remove.length === 0
      ? added
        ? 'tainted'
        : 'modified'
      : changes.add.length === 0
        ? 'untainted'
        : 'modified';
  return { taints: [...changes.add, ...kept], operation };
}
