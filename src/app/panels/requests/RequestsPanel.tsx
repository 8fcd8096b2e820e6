import { useDeferredValue, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store, viewUsEvery } from '../../state/index.ts';
import { Icon, IconButton, Select } from '../../ui/index.ts';
import { Chain } from '../Chain.tsx';
import { filtered, type RequestFilter, type RequestRow, shortUser } from './filter.ts';
import { RequestTable } from './RequestTable.tsx';
import { useRequests } from './useRequests.ts';
import '../tools.css';
import './requests.css';

const verbs = ['write', 'get', 'list', 'watch', 'create', 'update', 'patch', 'delete'] as const;
/** A Select option can't have an empty value. */
const ALL = 'all';

/** The kube-apiserver audit log, newest first: each request, its user and its response. */
export function RequestsPanel() {
  const { t } = useTexts('requests');
  const rows = useRequests();
  const untilUs = useStore(store().playback, (state) => (state.playheadUs === null ? Infinity : viewUsEvery(1)(state)));
  const [filter, setFilter] = useState<RequestFilter>({ text: '', verb: '', user: '', heartbeats: false });
  const [chosen, setChosen] = useState<RequestRow | null>(null);
  const calm = useDeferredValue(filter);
  const shown = useMemo(() => filtered(rows, calm, untilUs), [rows, calm, untilUs]);
  const choose = (row: RequestRow): void => {
    setChosen(row);
    // A list request has no single object to select.
    if (!row.about.endsWith('/')) store().selection.getState().select({ kind: 'object', key: row.about });
  };
  return (
    <div className="requests">
      <div className="requests__main">
        <Toolbar filter={filter} rows={rows} count={shown.length} onChange={setFilter} />
        {shown.length === 0 ? (
          <p className="soft requests__empty">{t(rows.length === 0 ? 'empty' : 'nothingFound')}</p>
        ) : (
          <RequestTable rows={shown} chosen={chosen?.number} onChoose={choose} />
        )}
      </div>
      {chosen && (
        <aside className="requests__chain" aria-label={t('chain')}>
          <header>
            <h3>
              {chosen.verb} {chosen.resource}
            </h3>
            <IconButton label={t('closeChain')} onClick={() => setChosen(null)}>
              <Icon name="close" />
            </IconButton>
          </header>
          <p className="soft">{t('chain')}</p>
          <Chain key={chosen.span} span={chosen.span} />
        </aside>
      )}
    </div>
  );
}

interface ToolbarProps {
  readonly filter: RequestFilter;
  readonly rows: readonly RequestRow[];
  readonly count: number;
  readonly onChange: (filter: RequestFilter) => void;
}

function Toolbar({ filter, rows, count, onChange }: ToolbarProps) {
  const { t } = useTexts('requests');
  const users = useMemo(
    () => [...new Set(rows.map(({ user }) => user))].sort((a, b) => (shortUser(a) < shortUser(b) ? -1 : 1)),
    [rows],
  );
  const set = (changes: Partial<RequestFilter>): void => onChange({ ...filter, ...changes });
  const of = (value: string): string => (value === ALL ? '' : value);
  return (
    <div className="tools">
      <input
        type="search"
        className="tools__search"
        aria-label={t('filter')}
        placeholder={t('filterHint')}
        value={filter.text}
        onChange={(event) => set({ text: event.target.value })}
      />
      <Select
        label={t('verb')}
        value={filter.verb || ALL}
        onChange={(value) => set({ verb: of(value) })}
        options={[
          { value: ALL, label: t('anyVerb') },
          ...verbs.map((verb) => ({ value: verb, label: verb === 'write' ? t('writes') : verb })),
        ]}
      />
      <Select
        label={t('who')}
        value={filter.user || ALL}
        onChange={(value) => set({ user: of(value) })}
        options={[
          { value: ALL, label: t('anybody') },
          ...users.map((user) => ({ value: user, label: shortUser(user) || t('nobody') })),
        ]}
      />
      <label className="requests__check">
        <input
          type="checkbox"
          checked={filter.heartbeats}
          onChange={(event) => set({ heartbeats: event.target.checked })}
        />
        {t('heartbeats')}
      </label>
      <span className="soft requests__count">{t('count', { count })}</span>
    </div>
  );
}
