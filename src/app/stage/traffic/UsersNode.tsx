import type { Node, NodeProps } from '@xyflow/react';
import { Users } from 'lucide-react';
import { memo, useContext } from 'react';
import { useInspection } from '../../registry/components/use-inspection.ts';
import type { TrafficStreamInspection } from '../../../protocol/index.ts';
import { textWidth } from '../layout/names.ts';
import { useTexts } from '../../i18n/index.ts';
import { failingShare, requestOutcomesOf, MARK_US, marksOf, sumOf } from './request-outcomes.ts';
import { sincePowerOff, withFailuresKept } from './earlier-failures.ts';
import { useTallies } from './useTallies.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { ColorsContext, cssColor } from '../workload-colors.ts';
import { answersByVersion, versionsByIp } from './version-shares.ts';
import { Strip } from './Strip.tsx';
import { useDescription } from './useDescription.ts';
import { useSelected } from '../components/useActor.ts';
import './traffic.css';

type Size = { readonly width: number; readonly height: number };

/** A narrower row has no icon, and shows either the name or the failures. */
const NARROW_WIDTH = 340;
/** The usual font size. With another one, the style sheet stretches the chart to fit. */
const FONT_SIZE = 13;
const MIN_BARS = 5;
const MINUTE_US = 60_000_000;

/** Where the requests come from. Only a client inside the cluster can reach a ClusterIP. */
function originOf(streams: readonly TrafficStreamInspection[]): 'outside' | 'inside' | 'both' {
  const active = streams.filter(({ requestsPerSecond }) => requestsPerSecond > 0);
  const shown = active.length > 0 ? active : streams;
  const inside = shown.filter(({ via }) => via === 'ClusterIP').length;
  return inside === 0 ? 'outside' : inside === shown.length ? 'inside' : 'both';
}

/** Divides the row between the text and the chart. It doesn't depend on failures, so the bars stay in place. */
function layoutRow(width: number, name: string, healthy: string, failing: string) {
  const isNarrow = width < NARROW_WIDTH;
  const widthOf = (text: string, bold = true): number => textWidth(text, { size: FONT_SIZE, bold });
  // In a narrow row, the failures take two lines.
  const status = isNarrow ? 0.65 * widthOf(failing) : Math.max(widthOf(healthy, false), widthOf(failing));
  const text = Math.max(widthOf(name), status);
  const [spacing, pitch] = isNarrow ? [16, 8] : [56, 11];
  const count = Math.max(MIN_BARS, Math.round((width - text - spacing) / pitch));
  return { isNarrow, textEm: text / FONT_SIZE, count, chartWidth: count * pitch };
}

/** The end users: where they are, how their requests are doing, and a chart of the latest ones. */
export const UsersBar = memo(function UsersBar({ width, height }: Size) {
  const { t } = useTexts('stage');
  const { t: tStatus } = useTexts('status');
  const { streams = [] } = useInspection('users/traffic', 'traffic') ?? {};
  const selected = useSelected('users/traffic');
  const rate = streams.reduce((total, { requestsPerSecond }) => total + requestsPerSecond, 0);
  const origin = originOf(streams);
  const name = { outside: t('users'), inside: t('usersInside'), both: t('usersInsideAndOutside') }[origin];
  const healthy = t('fortune.well', { count: rate });
  const { isNarrow, textEm, count, chartWidth } = layoutRow(width, name, healthy, t('fortune.third'));
  const { tallies, nowUs } = useTallies(Math.max(MINUTE_US, (count + 1) * MARK_US));
  const outcomes = requestOutcomesOf(failingShare(tallies, nowUs));
  const store = useAppStore();
  const { world, topology } = store;
  const outage = sincePowerOff(store, nowUs);
  const [colors, versions] = [useContext(ColorsContext), versionsByIp(world, topology.getState())];
  const marks = withFailuresKept(marksOf(tallies, nowUs, count), outage).map((mark) => ({
    ...mark,
    byColor: answersByVersion(mark.tallies, versions).map(
      ([one, answers]) => [cssColor(colors.get(one)), answers] as const,
    ),
  }));
  const [, failed] = sumOf(tallies.filter(({ atUs }) => atUs > nowUs - MINUTE_US));
  const element = useDescription<HTMLDivElement>(t('fortune.description', { count: rate, failed }));
  const well = outcomes === 'well' || outcomes === 'quiet';
  const lost = well ? sumOf(outage)[1] : 0;
  const words =
    outcomes === 'well'
      ? healthy
      : outcomes === 'quiet' && rate > 0
        ? t('fortune.begins', { count: rate })
        : t(`fortune.${outcomes}`);
  return (
    <div
      ref={element}
      className={selected ? 'users is-selected' : 'users'}
      title={origin === 'inside' ? t('usersInsideHelp') : undefined}
    >
      {!isNarrow && <Users size={26} aria-hidden="true" />}
      <div
        className={isNarrow ? 'users__text users__text--narrow' : 'users__text'}
        style={{ flexBasis: `${textEm}em` }}
      >
        <span>
          {((well && lost === 0) || !isNarrow) && <b>{name}</b>}
          {lost > 0 && <span className="users__earlier"> {tStatus('users.failedEarlier', { count: lost })}</span>}
        </span>
        <span className={well ? (isNarrow ? 'visually-hidden' : 'users__status') : 'users__status users__trouble'}>
          {words}
        </span>
      </div>
      <Strip marks={marks} width={chartWidth} height={height - 4} />
    </div>
  );
});

export const UsersNode = ({ data }: NodeProps<Node<Size>>) => <UsersBar width={data.width} height={data.height} />;
