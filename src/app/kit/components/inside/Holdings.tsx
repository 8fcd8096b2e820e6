import { useTexts } from '../../../i18n/index.ts';
import { Breakable } from '../../../ui/Breakable.tsx';
import { isRecord, isRow, isScalar, useFieldName, useScalar, type Row } from './inside-values.ts';
import './inside.css';

/** Shows the fields that a component's custom view leaves out. */
export function Rest({ value }: { readonly value: object }) {
  return (
    <div className="inside__rest">
      <Holdings value={value} />
    </div>
  );
}

/** Shows only the scalar fields, for the overview. */
export function InsideSummary({ value }: { readonly value: unknown }) {
  const entries = isRecord(value) ? Object.entries(value).filter(([, item]) => isScalar(item)) : [];
  return entries.length > 0 ? <Pairs entries={entries} /> : null;
}

const MAX_ITEMS = 60;
/** The lists that the Control plane view and the Node view draw. */
const DRAWN = new Set(['clients', 'recentRequests', 'manifests', 'criCalls', 'readySandboxes', 'pulls', 'images']);

/** A generic view of a component's state: scalar fields in two columns, then a section for each nested field. */
export function Holdings({ value }: { readonly value: object }) {
  const nameOf = useFieldName();
  const entries: readonly (readonly [string, unknown])[] = Object.entries(value).filter(
    ([key, item]) => !(DRAWN.has(key) && Array.isArray(item)),
  );
  const list = entries.find(([key]) => key === 'list')?.[1];
  const plain = entries.filter(([key, item]) => isScalar(item) && key !== 'list');
  const nested = entries.filter(([key, item]) => !isScalar(item) && key !== 'list');
  return (
    <>
      {plain.length > 0 && <Pairs entries={plain} />}
      {nested.map(([key, item]) => (
        <section key={key} className="inside__part">
          <h3 className="facts__title">{nameOf(key)}</h3>
          {/* Keys such as verbs and status codes are data, so they aren't translated. */}
          {/By[A-Z]/.test(key) && isRecord(item) ? (
            <Pairs entries={Object.entries(item)} verbatim />
          ) : (
            <NestedValue value={item} />
          )}
        </section>
      ))}
      {/* The list needs no heading, because its column headers describe it. */}
      {Array.isArray(list) && list.length > 0 && <NestedValue value={list} />}
    </>
  );
}

function Pairs({
  entries,
  verbatim = false,
}: {
  readonly entries: readonly (readonly [string, unknown])[];
  readonly verbatim?: boolean;
}) {
  const nameOf = useFieldName();
  const scalar = useScalar();
  return (
    <dl className="facts__list">
      {entries.map(([key, item]) => (
        <div key={key} className="inside__pair">
          <dt className="facts__label">{verbatim ? key : nameOf(key)}</dt>
          <dd className="facts__value">
            <Breakable text={scalar(key, item)} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function NestedValue({ value }: { readonly value: unknown }) {
  const { t } = useTexts('panels');
  if (!Array.isArray(value)) return isRecord(value) ? <Holdings value={value} /> : null;
  if (value.length === 0) return <p className="soft">{t('inspector.none')}</p>;
  const shown = value.slice(0, MAX_ITEMS) as readonly unknown[];
  const list = shown.every(isRow) ? (
    <Table rows={shown} />
  ) : shown.every(isRecord) ? (
    <Folded rows={shown} />
  ) : (
    <Items items={shown} />
  );
  return (
    <>
      {list}
      {value.length > MAX_ITEMS && <p className="soft">… {value.length - MAX_ITEMS}</p>}
    </>
  );
}

function Items({ items }: { readonly items: readonly unknown[] }) {
  const scalar = useScalar();
  return (
    <ul className="inside__items">
      {items.map((item, i) => (
        <li key={i}>{isRecord(item) ? <Holdings value={item} /> : scalar('', item)}</li>
      ))}
    </ul>
  );
}

function Table({ rows }: { readonly rows: readonly Row[] }) {
  const nameOf = useFieldName();
  const scalar = useScalar();
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  return (
    // A table wider than the inspector scrolls, so it must be focusable for keyboard users.
    <div
      className="inside__scroll"
      tabIndex={columns.length > 3 ? 0 : undefined}
      role={columns.length > 3 ? 'region' : undefined}
      aria-label={columns.length > 3 ? columns.map(nameOf).join(', ') : undefined}
    >
      <table className="inside__table">
        <thead>
          <tr>
            {columns.map((column) => (
              <th
                key={column}
                scope="col"
                className={rows.every((row) => typeof row[column] === 'number') ? 'inside__number' : ''}
              >
                {nameOf(column)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={i}>
              {columns.map((column) => (
                <td key={column} className={typeof row[column] === 'number' ? 'inside__number' : ''}>
                  <Breakable text={scalar(column, row[column])} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Shows rows that have nested data as collapsible lines. */
function Folded({ rows }: { readonly rows: readonly Row[] }) {
  const nameOf = useFieldName();
  const scalar = useScalar();
  return rows.map((row, i) => {
    const [first, ...rest] = Object.entries(row);
    const [titleKey, title] = first ?? ['', ''];
    const counts = rest.filter(([, item]) => typeof item === 'number' && item > 0);
    return (
      <details key={i} className="inside__fold">
        <summary>
          <span className="inside__title">{isScalar(title) ? scalar(titleKey, title) : i + 1}</span>
          <span className="soft">{counts.map(([key, item]) => `${nameOf(key)} ${scalar(key, item)}`).join(' · ')}</span>
        </summary>
        <Holdings value={Object.fromEntries(rest)} />
      </details>
    );
  });
}
