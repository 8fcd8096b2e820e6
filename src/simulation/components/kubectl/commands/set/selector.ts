import { isSelectorError, parseSelector } from '../../../../apimachinery/label-selector-parser.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../../apimachinery/status.ts';
import { bool, changeFlags, fileFlags, text } from '../../arguments/flags.ts';
import { readInfos, targetsOf } from '../../arguments/targets.ts';
import { changeQuery, dryRunOf, printChange } from '../../change.ts';
import type { Command } from '../../command.ts';
import { fail, type Failure, failWithAll } from '../../errors.ts';
import { recordFlag } from '../../record.ts';
import { placeOf } from '../../session.ts';

/** Source: kubectl cmd/set/set_selector.go. */
export const setSelector: Command = {
  name: 'selector',
  flags: [
    ...changeFlags,
    ...fileFlags,
    bool('all'),
    bool('local'),
    recordFlag,
    text('resource-version'),
    text('field-manager'),
  ],
  *run(session, { args, flags }) {
    const spec = args.at(-1) ?? '';
    const resources = args.slice(0, -1);
    const { infos, failures } = yield* readInfos(
      session,
      yield* targetsOf(session, resources, flags, { allowAll: false }),
    );
    const selector = wanted(spec);
    const all: Failure[] = [...failures];
    for (const { mapping, namespace, name, object } of infos) {
      if (mapping.kind !== 'Service') fail('setting a selector is only supported for Services');
      const changed = { ...object, spec: { ...object.spec, selector } };
      if (flags.bool('local') || dryRunOf(flags) === 'client')
        printChange(session, flags, mapping, changed, 'selector updated');
      else {
        const body = [{ op: 'add', path: '/spec/selector', value: selector }];
        const reply = yield* session.send({
          ...placeOf(mapping, namespace),
          verb: 'patch',
          name,
          contentType: 'application/json-patch+json',
          body,
          query: { ...changeQuery(flags, 'kubectl-set'), fieldValidation: undefined },
        });
        if (isStatusFailure(reply)) all.push({ status: reply });
        else printChange(session, flags, mapping, reply as KubeObject, 'selector updated');
      }
    }
    failWithAll(all);
  },
};

function wanted(spec: string): Record<string, string> {
  const parsed = parseSelector(spec);
  if (isSelectorError(parsed)) return fail(`unable to parse selector: ${spec}`);
  if (/\sin\s|\snotin\s|!/.test(spec)) {
    const expressions = parsed.requirements.map(
      ({ key, values }) => `{${key} ${/\snotin\s|!/.test(spec) ? 'NotIn' : 'In'} [${values.join(' ')}]}`,
    );
    fail(`match expression [${expressions.join(' ')}] not supported on this object`);
  }
  return Object.fromEntries(parsed.requirements.map(({ key, values }) => [key, values[0]]));
}
