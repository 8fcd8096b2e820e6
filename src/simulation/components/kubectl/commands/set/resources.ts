import { parseQuantity } from '../../../../apimachinery/quantity.ts';
import { text } from '../../arguments/flags.ts';
import type { Command } from '../../command.ts';
import { fail } from '../../errors.ts';
import { recordFlag } from '../../record.ts';
import { changeTemplates, containersOf, mapContainers, templateFlags } from './template.ts';

/** Source: kubectl cmd/set/set_resources.go. */
export const setResources: Command = {
  name: 'resources',
  flags: [...templateFlags, recordFlag, text('containers', 'c', '*'), text('limits'), text('requests')],
  *run(session, { args, flags }) {
    const limits = amounts(flags.text('limits'));
    const requests = amounts(flags.text('requests'));
    if (!limits && !requests)
      fail('you must specify an update to requests or limits (in the form of --requests/--limits)');
    const wanted = flags.text('containers');
    yield* changeTemplates(session, flags, args, 'resource requirements updated', 'kubectl-set', (info) => {
      if (wanted !== '*' && !containersOf(info.object).some(({ name }) => name === wanted))
        fail(`unable to find container named ${wanted}`);
      return mapContainers(
        info.object,
        (container) => {
          if (wanted !== '*' && wanted !== container.name) return container;
          const old = (container.resources ?? {}) as { limits?: object; requests?: object };
          return {
            ...container,
            resources: {
              ...old,
              ...(limits ? { limits: { ...old.limits, ...limits } } : {}),
              ...(requests ? { requests: { ...old.requests, ...requests } } : {}),
            },
          };
        },
        info.mapping,
      );
    });
  },
};

/** Parses 'cpu=1,memory=1Gi'. Returns undefined for an empty string. */
export function amounts(list: string): Record<string, string> | undefined {
  if (list === '') return undefined;
  return Object.fromEntries(
    list.split(',').map((pair) => {
      const parts = pair.split('=');
      if (parts.length !== 2) fail(`Invalid argument syntax ${pair}, expected <resource>=<value>`);
      if (!parseQuantity(parts[1]))
        fail("quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'");
      return [parts[0], parts[1]];
    }),
  );
}
