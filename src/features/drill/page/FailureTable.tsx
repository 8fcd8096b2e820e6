import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { FailureOutcome } from '../logic/types.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import type { Report, Row } from './drill.ts';
import { affectedServices, failureId, impactOf, isOutage, notableRows, outcomesOf } from './impact.ts';
import { failureLabel, nameOf, namespaceOf, serviceLabel } from './labels.ts';
import { drillView, openRow } from './page-drill.ts';
import { Result } from './Result.tsx';
import { RowNotes } from './RowNotes.tsx';

/** The other affected Services are listed below each row, so that the table never scrolls sideways. */
const MAX_COLUMNS = 7;
const MAX_ROWS = 20;
const ICONS = { node: 'power', zone: 'cluster', drain: 'repair' } as const;

/** Failures against Services, both worst first. What is unaffected is hidden until the user asks for it. */
export function FailureTable({ report }: { readonly report: Report }) {
  const { t } = useTexts('drill');
  const { service, showsAll } = useStore(drillView);
  const affected = affectedServices(outcomesOf(report));
  const columns = service ? [service] : affected.slice(0, MAX_COLUMNS);
  const notable = notableRows(report.rows, service || undefined);
  const all = [...new Set([...notable, ...report.rows.filter(({ outcome }) => outcome)])];
  const first = (notable.length > 0 ? notable : all).slice(0, MAX_ROWS);
  const unaffected = Object.entries(report.plan!.services).filter(([name, ready]) => ready && !affected.includes(name));
  return (
    <div className="drill__stack">
      <div className="drill__row">
        <p className="drill__note">{t('table.help')}</p>
        {affected.length > 1 && <ServiceFilter names={affected} value={service} />}
      </div>
      <table className="drill-table" aria-label={t('table.label')}>
        <thead>
          <tr>
            <th scope="col">{t('table.failure')}</th>
            {columns.map((name) => (
              <th key={name} scope="col">
                <small>{namespaceOf(name)}/</small>
                {nameOf(name)}
              </th>
            ))}
            {columns.length === 0 && <th scope="col">{t('table.result')}</th>}
          </tr>
        </thead>
        {(showsAll ? all : first).map((row) => (
          <FailureRow key={failureId(row)} {...{ report, row, columns }} isFiltered={service !== ''} />
        ))}
      </table>
      {all.length > first.length && (
        <div className="drill__row">
          {!showsAll && (
            <p className="drill__note">
              {t(notable.length > MAX_ROWS ? 'table.more' : 'table.mild', { count: all.length - first.length })}
            </p>
          )}
          <Button onClick={() => drillView.setState({ showsAll: !showsAll })}>
            {showsAll ? t('table.showFewer') : t('table.showAll', { total: all.length })}
          </Button>
        </div>
      )}
      {unaffected.length > 0 && !report.isRunning && (
        <p className="drill__note">{t('table.unaffected', { names: unaffected.map(([name]) => name).join(', ') })}</p>
      )}
    </div>
  );
}

function ServiceFilter({ names, value }: { readonly names: readonly string[]; readonly value: string }) {
  const { t } = useTexts('drill');
  return (
    <select
      className="entry"
      aria-label={t('table.filter')}
      value={value}
      onChange={({ target }) => drillView.setState({ service: target.value })}
    >
      <option value="">{t('table.allServices')}</option>
      {names.toSorted().map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
}

interface FailureRowProps {
  readonly report: Report;
  readonly row: Row;
  readonly columns: readonly string[];
  readonly isFiltered: boolean;
}

function FailureRow({ report, row, columns, isFiltered }: FailureRowProps) {
  const { t } = useTexts('drill');
  const { outcome, kind } = row;
  const worst = outcome && !isFiltered ? affectedServices([outcome])[0] : undefined;
  // A line of "Not affected" would draw attention away from an outage in the notes.
  const hasCells =
    !isOutage(impactOf(outcome?.services[worst ?? ''])) ||
    columns.some((name) => impactOf(outcome?.services[name]) !== 'none');
  const open = (service?: string): void => openRow(report, outcome!, service);
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" rowSpan={2}>
          <b>
            <Icon name={ICONS[kind]} size={14} />
            {t(`kind.${kind}`)}
          </b>{' '}
          <span>{row.target}</span> {outcome && <OpenButton outcome={outcome} onClick={() => open()} />}
        </th>
        {outcome &&
          hasCells &&
          columns.map((name) => {
            const label = serviceLabel(t, outcome, name);
            const impact = impactOf(outcome.services[name]);
            return (
              <td key={name} data-impact={impact}>
                {impact === 'none' ? (
                  <Result label={label} />
                ) : (
                  <button type="button" title={t('table.openService', { name })} onClick={() => open(name)}>
                    <span className="drill-table__service">{name} </span>
                    <Result label={label} />
                  </button>
                )}
              </td>
            );
          })}
      </tr>
      <tr>
        <td colSpan={columns.length || 1}>
          <RowNotes row={row} shown={isFiltered ? undefined : columns} onOpen={open} />
        </td>
      </tr>
    </tbody>
  );
}

function OpenButton({ outcome, onClick }: { readonly outcome: FailureOutcome; readonly onClick: () => void }) {
  const { t } = useTexts('drill');
  const button = useRef<HTMLButtonElement>(null);
  const id = failureId(outcome);
  useEffect(() => {
    if (drillView.getState().opened !== id) return;
    drillView.setState({ opened: '' });
    button.current!.focus();
  }, [id]);
  const name = `${t('table.open')}: ${failureLabel(t, outcome)}`;
  return (
    <button ref={button} type="button" className="link" aria-label={name} onClick={onClick}>
      {t('table.open')}
    </button>
  );
}
