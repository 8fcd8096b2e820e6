import type { TrafficInspection } from '../../../../protocol/insides/traffic.ts';
import type { HeadlessCluster } from '../../../../session/index.ts';
import type { ImportResult } from '../types.ts';

export function outcomeOf(cluster: HeadlessCluster): Pick<ImportResult, 'requests'> {
  const { streams } = cluster.inspect('users/traffic') as TrafficInspection;
  const succeeded = streams.reduce((sum, { answered }) => sum + answered, 0);
  const failed = streams.reduce((sum, one) => sum + one.failed + one.refused + one.lost, 0);
  return streams.length > 0 ? { requests: { succeeded, failed } } : {};
}
