import { expect, test } from 'vitest';
import type { ApiRequestReading } from '../../../protocol/index.ts';
import { loopPhases } from './loop-phases.ts';

/** Takes requests as `VERB RESOURCE CODE`, a microsecond apart. The current phase is in brackets. */
function drawn(lines: readonly string[], nowUs = 10): string {
  const requests = lines.map((line, atUs) => {
    const [verb, resource, code = 200] = line.split(' ');
    return { verb, resource, code: Number(code), group: 'example.com', atUs } as ApiRequestReading;
  });
  return loopPhases(requests.toReversed(), ['customresourcedefinitions/sites.example.com'], nowUs)
    .map(({ request, earlier, isCurrent }) =>
      isCurrent ? `[${request?.verb ?? '-'}]` : (request?.verb ?? (earlier ? `(${earlier})` : '-')),
    )
    .join(' ');
}

test.each([
  [['list sites 403'], '[list] - - -'],
  [['list sites', 'get pods 404'], 'list [get] - -'],
  [['list sites', 'get pods 404', 'create pods', 'get sites'], 'list get [create] -'],
  [['list sites', 'create pods', 'patch pods 403'], 'list - [patch] -'],
  [['create pods', 'list sites', 'get pods'], 'list [get] (create) -'],
  [[], '- - - [-]'],
])('%j is drawn as %s', (lines, phases) => expect(drawn(lines)).toBe(phases));

test('a loop waits between its passes', () => expect(drawn(['list sites'], 2_000_000)).toBe('list - - [-]'));
