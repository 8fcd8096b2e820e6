import { useTexts } from '../../i18n/index.ts';
import { Button, Select } from '../../ui/index.ts';
import { relationKinds } from './relations.ts';
import { type ExploreGraph, type Filters as Values, isQuiet } from './view.ts';

export interface FiltersProps {
  readonly filters: Values;
  readonly graph: ExploreGraph | null | undefined;
  readonly onChange: (filters: Values) => void;
  readonly selected: string;
}

const WORKLOAD = '*workload';
const ALL = '*all';

/** The controls that choose which objects the graph shows. */
export function Filters({ filters, graph, onChange, selected }: FiltersProps) {
  const { t } = useTexts('explore');
  const change = (part: Partial<Values>): void => onChange({ ...filters, ...part });
  const namespaces = graph?.namespaces ?? [];
  const namespace =
    filters.namespaces.length === 0 ? WORKLOAD : filters.namespaces.length === 1 ? filters.namespaces[0]! : ALL;
  return (
    <div className="explore__filters" role="group" aria-label={t('filters')}>
      <Select
        label={t('namespace')}
        value={namespace}
        options={[
          { value: WORKLOAD, label: t('workloadNamespaces') },
          { value: ALL, label: t('allNamespaces') },
          ...namespaces.map((name) => ({ value: name, label: name })),
        ]}
        onChange={(value) => change({ namespaces: value === WORKLOAD ? [] : value === ALL ? namespaces : [value] })}
      />
      <input
        type="search"
        aria-label={t('name')}
        placeholder={t('name')}
        value={filters.name}
        onChange={(event) => change({ name: event.target.value })}
      />
      <input
        type="search"
        aria-label={t('labels')}
        placeholder={t('labelsExample')}
        value={filters.labels}
        aria-invalid={graph === null}
        onChange={(event) => change({ labels: event.target.value })}
      />
      {filters.around !== '' ? (
        <Button onClick={() => change({ around: '' })}>{t('showAll')}</Button>
      ) : (
        <Button
          disabled={selected === ''}
          title={selected === '' ? t('aroundHint') : undefined}
          onClick={() => change({ around: selected })}
        >
          {t('around')}
        </Button>
      )}
      <Relations filters={filters} onChange={onChange} />
      <Kinds filters={filters} graph={graph} onChange={onChange} />
    </div>
  );
}

/** A legend of the relationship kinds, with a toggle for each. */
function Relations({ filters, onChange }: Pick<FiltersProps, 'filters' | 'onChange'>) {
  const { t } = useTexts('explore');
  const toggle = (kind: (typeof relationKinds)[number]): void => {
    const relations = filters.relations.includes(kind)
      ? filters.relations.filter((one) => one !== kind)
      : [...filters.relations, kind];
    onChange({ ...filters, relations });
  };
  return (
    <div className="explore__chips" role="group" aria-label={t('relations')}>
      {relationKinds.map((kind) => (
        <button
          key={kind}
          type="button"
          className="filter-chip"
          aria-pressed={filters.relations.includes(kind)}
          onClick={() => toggle(kind)}
        >
          <svg className="filter-chip__line" viewBox="0 0 24 4" aria-hidden="true">
            <path d="M0 2H24" className={`relation relation--${kind}`} />
          </svg>
          {t(`relation.${kind}`)}
        </button>
      ))}
    </div>
  );
}

function Kinds({ filters, graph, onChange }: Omit<FiltersProps, 'selected'>) {
  const { t } = useTexts('explore');
  const kinds = graph?.kinds ?? [];
  const shown =
    filters.kinds.length > 0
      ? filters.kinds
      : kinds.map(({ resource }) => resource).filter((resource) => !isQuiet(resource));
  const toggle = (resource: string): void => {
    const next = shown.includes(resource) ? shown.filter((one) => one !== resource) : [...shown, resource];
    onChange({ ...filters, kinds: next });
  };
  return (
    <div className="explore__chips" role="group" aria-label={t('kinds')}>
      {kinds.map(({ resource, count }) => (
        <button
          key={resource}
          type="button"
          className="filter-chip"
          aria-pressed={shown.includes(resource)}
          onClick={() => toggle(resource)}
        >
          {resource} <span className="filter-chip__count">{count}</span>
        </button>
      ))}
    </div>
  );
}
