import type { Node, NodeProps } from '@xyflow/react';
import { Users } from 'lucide-react';
import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import type { TrafficStreamInspection } from '../../../protocol/index.ts';
import { textWidth } from '../layout/names.ts';
import { clockText, translate, useTexts } from '../../i18n/index.ts';
import { MARK_US, marksOf, sinceFirstRequest, sumOf } from './request-outcomes.ts';
import { sincePowerOff, withFailuresKept } from './earlier-failures.ts';
import { currentAction } from '../account/useShownAction.ts';
import { useTallies } from './useTallies.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { ColorsContext, cssTint } from '../workload-colors.ts';
import { answersByVersion, versionsByIp } from './version-shares.ts';
import { Strip } from './Strip.tsx';
import { useDescription } from './useDescription.ts';
import { useSelected } from '../components/useActor.ts';
import { classNames } from '../class-names.ts';
import { LoadSlider, useLoadControl, type LoadControl } from './LoadSlider.tsx';
import { usersSummary } from './users-summary.ts';
import { NameAndStatus, SliderLabel, Summary } from './UsersText.tsx';
import './traffic.css';
import { useStreams } from './useStreams.ts';

type Size = { readonly width: number; readonly height: number };

interface UsersBarProps extends Size {
  /** Adds the load slider. */
  readonly control?: LoadControl | undefined;
}

/** From this width, a row with a slider has its summary after the chart. */
const SUMMARY_WIDTH = 540;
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

const widthOf = (text: string, bold = true): number => textWidth(text, { size: FONT_SIZE, bold });

/** The widths of the text before and after the chart. They don't depend on the requests, so nothing moves. */
function textWidths(width: number, name: string, rate: number, hasSlider: boolean): readonly [number, number] {
  const t = translate('stage');
  const failing = widthOf(t('traffic.third'));
  if (hasSlider && width >= SUMMARY_WIDTH) return [Math.max(170, widthOf(name) + 110), failing];
  if (hasSlider) return [Math.min(width - 54, Math.max(116, width / 2, widthOf(name) + 40)), 0];
  // In a narrow row, the failures take two lines.
  if (width < NARROW_WIDTH) return [Math.max(widthOf(name), 0.65 * failing), 0];
  return [Math.max(widthOf(name), widthOf(t('traffic.healthy', { count: rate }), false), failing), 0];
}

/** The end users: where they are, how their requests are doing, and a chart of the latest ones. */
export const UsersBar = memo(function UsersBar({ width, height, control }: UsersBarProps) {
  const { t } = useTexts('stage');
  const { t: tStatus } = useTexts('status');
  const streams = useStreams();
  const selected = useSelected('users/traffic');
  const isChanging = control?.dragged !== undefined;
  const change = isChanging ? control.dragged! - control.stream.requestsPerSecond : 0;
  const rate = streams.reduce((total, { requestsPerSecond }) => total + requestsPerSecond, change);
  const origin = originOf(streams);
  const name = { outside: t('users'), inside: t('usersInside'), both: t('usersInsideAndOutside') }[origin];
  const isNarrow = width < NARROW_WIDTH;
  const [before, after] = textWidths(width, name, rate, control !== undefined);
  const [spacing, pitch] = isNarrow ? [16, 8] : [56, 11];
  const count = Math.max(MIN_BARS, Math.round((width - before - after - spacing) / pitch));
  const { tallies, nowUs } = useTallies(Math.max(MINUTE_US, (count + 1) * MARK_US));
  const store = useAppStore();
  const { world, topology } = store;
  useStore(store.highlight, ({ listedAction }) => listedAction);
  const outage = sincePowerOff(store, nowUs);
  const [colors, versions] = [useContext(ColorsContext), versionsByIp(world, topology.getState())];
  const marks = sinceFirstRequest(withFailuresKept(marksOf(tallies, nowUs, count), outage)).map((mark) => ({
    ...mark,
    byColor: answersByVersion(mark.tallies, versions).map(
      ([one, answers]) => [cssTint(colors.get(one)), answers] as const,
    ),
  }));
  const [, failed] = sumOf(tallies.filter(({ atUs }) => atUs > nowUs - MINUTE_US));
  const element = useDescription<HTMLDivElement>(t('traffic.description', { count: rate, failed }));
  const summary = usersSummary(tallies, nowUs, rate);
  const lost = summary.tone === 'ok' ? sumOf(outage)[1] : 0;
  const context = isNarrow || (control && after === 0) ? 'short' : undefined;
  const time = clockText(currentAction(store)?.atUs ?? 0);
  const earlier = lost > 0 ? tStatus('users.failedEarlier', { count: lost, time, context }) : '';
  const isUnderText = control !== undefined && after === 0 && (summary.tone !== 'ok' || lost > 0);
  const words = { name, rate, summary, earlier };
  return (
    <div
      ref={element}
      className={selected ? 'users is-selected' : 'users'}
      title={origin === 'inside' ? t('usersInsideHelp') : undefined}
    >
      {!isNarrow && <Users size={26} aria-hidden="true" />}
      <div
        className={classNames('users__text', isNarrow && 'users__text--narrow', control && 'users__text--slider')}
        style={{ flexBasis: `${before / FONT_SIZE}em` }}
      >
        {control ? <SliderLabel {...words} isAlone={after === 0} /> : <NameAndStatus {...words} isNarrow={isNarrow} />}
        {control && <LoadSlider control={control} />}
      </div>
      <Strip
        marks={marks}
        width={count * pitch}
        height={height - (isUnderText ? 4 + FONT_SIZE : 4)}
        rate={rate}
        isChanging={isChanging}
      />
      {after > 0 && (
        <div className="users__text users__text--summary" style={{ flexBasis: `${after / FONT_SIZE}em` }}>
          <Summary {...words} />
        </div>
      )}
    </div>
  );
});

export function UsersNode({ data }: NodeProps<Node<Size>>) {
  return <UsersBar width={data.width} height={data.height} control={useLoadControl()} />;
}
