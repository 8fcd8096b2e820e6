import { formatSpan, useTexts } from '../../i18n/index.ts';
import { cpuText, memoryText } from '../../ui/amounts.ts';
import type { Names } from './MetricsPanel.tsx';
import type { Samples } from './samples.ts';
import { boundsAt } from './Tiles.tsx';

const NONE = '–';

/** The charts' values at the displayed time, as a table. */
export function UsageTable({
  samples,
  names,
  toUs,
}: {
  readonly samples: Samples;
  readonly names: Names;
  readonly toUs: number;
}) {
  const { t } = useTexts('metrics');
  const last = samples.scrapes.findLast(({ atUs }) => atUs <= toUs);
  const rows = (['nodes', 'pods'] as const).flatMap((kind) =>
    names[kind].map((name) => ({ kind, name, used: last?.[kind].get(name), bounds: boundsAt(kind, name) })),
  );
  return (
    <>
      {names.streams.length > 0 && <Users samples={samples} names={names.streams} toUs={toUs} />}
      {rows.length > 0 && (
        <table className="metrics__table">
          <caption>{t('title')}</caption>
          <thead>
            <tr>
              {(['name', 'cpu', 'cpuRequest', 'cpuLimit', 'memory', 'memoryRequest', 'memoryLimit'] as const).map(
                (column) => (
                  <th key={column} scope="col">
                    {t(`columns.${column}`)}
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ kind, name, used, bounds: { request, limit } }) => (
              <tr key={`${kind} ${name}`}>
                <th scope="row">{name}</th>
                <td>{used ? cpuText(used[0]) : NONE}</td>
                <td>{request[0] > 0 ? cpuText(request[0]) : NONE}</td>
                <td>{limit[0] === undefined ? NONE : cpuText(limit[0])}</td>
                <td>{used ? memoryText(used[1]) : NONE}</td>
                <td>{request[1] > 0 ? memoryText(request[1]) : NONE}</td>
                <td>{limit[1] === undefined ? NONE : memoryText(limit[1])}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}

function Users({
  samples,
  names,
  toUs,
}: {
  readonly samples: Samples;
  readonly names: readonly string[];
  readonly toUs: number;
}) {
  const { t } = useTexts('metrics');
  return (
    <ul className="metrics__lines">
      {names.map((name) => {
        const {
          answered = 0,
          failed = 0,
          latencyUs = 0,
        } = samples.streams.get(name)!.findLast(({ atUs }) => atUs <= toUs) ?? {};
        return (
          <li key={name}>
            <b>{name}</b> {t('answers', { answered, failed, latency: formatSpan(latencyUs) })}
          </li>
        );
      })}
    </ul>
  );
}
