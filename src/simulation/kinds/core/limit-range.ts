import type { LimitRange, LimitRangeItem } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { column, nameColumn } from '../columns.ts';
import { declareKind } from '../declare.ts';
import { changeField, fill, mapSame, withField } from '../fill.ts';
import { canonicalResources } from './resources.ts';
import { deferred } from '../lazy.ts';

/** Source: kubernetes v1.32 pkg/registry/core/limitrange/strategy.go. */
export const limitRangeKind = declareKind<Typed<LimitRange>>({
  group: '',
  version: 'v1',
  kind: 'LimitRange',
  resource: 'limitranges',
  shortNames: ['limits'],
  categories: [],
  namespaced: true,
  subresources: [],
  etcdPrefix: 'limitranges',
  default: (range) =>
    changeField(range, 'spec', (spec) => changeField(spec, 'limits', (limits) => mapSame(limits, defaultItem))),
  strategy: {
    validate: deferred('validateLimitRange'),
    validateUpdate: deferred('validateLimitRange'),
    allowCreateOnUpdate: true,
  },
  printer: {
    columns: [
      nameColumn,
      column('Created At', 'CreationTimestamp is the time at which the object was created, in UTC.'),
    ],
    row: (range) => [range.metadata.name ?? '', range.metadata.creationTimestamp ?? ''],
  },
});

export const lists = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

/** Source: kubernetes v1.32 pkg/apis/core/v1/defaults.go, SetDefaults_LimitRangeItem. */
function defaultItem(item: LimitRangeItem): LimitRangeItem {
  let result = item;
  for (const list of lists) result = changeField(result, list, canonicalResources);
  if (item.type !== 'Container') return result;
  const limits = fill(result.default ?? {}, result.max ?? {});
  const requests = fill(fill(result.defaultRequest ?? {}, limits), result.min ?? {});
  if (Object.keys(limits).length > 0) result = withField(result, 'default', limits);
  return Object.keys(requests).length > 0 ? withField(result, 'defaultRequest', requests) : result;
}
