import type { ChangedExit, Difference, Divergence } from '../../protocol/sessions/differences.ts';
import { formatVirtual, translate } from '../i18n/index.ts';

const MAX_NAMED = 3;

/** Names an object as kubectl does, such as `deployment/db`, with its namespace unless that is `default`. */
function nameOf(key: string): string {
  const [resource = '', ...path] = key.split('/');
  const name = `${resource.replace(/s$/, '')}/${path.pop()}`;
  return path.length === 0 || path[0] === 'default' ? name : `${name} (${path[0]})`;
}

function describe({ key, saved, replayed }: Difference, hasSummary: boolean): string {
  const kind = !hasSummary ? 'status' : replayed === undefined ? 'missing' : saved === undefined ? 'new' : 'changed';
  return translate('notices')(`difference.${kind}`, {
    name: nameOf(key),
    saved: saved ?? '',
    replayed: replayed ?? '',
  });
}

function describeExit({ atUs, line, saved, replayed }: ChangedExit): string {
  const values = { time: formatVirtual(atUs), line, saved, replayed: replayed ?? '' };
  return translate('notices')(replayed === undefined ? 'difference.running' : 'difference.exit', values);
}

/** Sentences that name what differs in a replay. */
export function divergenceText({ changedExit, differences, hasSummary }: Divergence): string {
  const t = translate('notices');
  const command = changedExit && describeExit(changedExit);
  if (differences.length === 0) return command ?? t(hasSummary ? 'difference.none' : 'difference.unknown');
  return [
    ...(command ? [command] : []),
    ...(hasSummary ? [] : [t('difference.unhealthy')]),
    ...differences.slice(0, MAX_NAMED).map((one) => describe(one, hasSummary)),
    ...(differences.length > MAX_NAMED ? [t('difference.more', { number: differences.length - MAX_NAMED })] : []),
  ].join(' ');
}
