import type { Node, NodeProps } from '@xyflow/react';
import { Users } from 'lucide-react';
import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import type { TrafficStreamInspection } from '../../../protocol/index.ts';
import { MINUTE_US } from '../../../protocol/time.ts';
import { formatNumber, translate, useTexts } from '../../i18n/index.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { marksOf, sumOf } from '../../kit/traffic/request-outcomes.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import { useAppStore, useConcealed, viewUs } from '../../state/index.ts';
import { useTallies } from './useTallies.ts';
import { NUMBER_WIDTH, StepNumbers } from '../steps/StepNumbers.tsx';
import { useStageValue } from '../../kit/steps/useShownAction.ts';
import { ColorsContext, cssTint } from '../../kit/look/workload-colors.ts';
import { answersByVersion, versionsByIp } from '../../kit/traffic/version-shares.ts';
import { Strip } from '../../kit/traffic/Strip.tsx';
import { useDescription } from './useDescription.ts';
import { useSelected } from '../components/useActor.ts';
import { classNames } from '../../ui/class-names.ts';
import { barSpanOf, sinceFirstRequest } from './chart-span.ts';
import { LoadSlider, useLoadControl, type LoadControl } from './LoadSlider.tsx';
import { usersSummary } from './users-summary.ts';
import './traffic.css';
import { useStreams } from './useStreams.ts';

type Size = { readonly width: number; readonly height: number };

interface UsersBarProps extends Size {
  /** Adds the load slider. */
  readonly control?: LoadControl | undefined;
}

/** With less room for the chart, it goes under the text. */
const MIN_CHART_WIDTH = 110;
/** The room for the icon, the padding and the gaps. */
const SPACING = 70;
const TONES = { ok: '', wait: 'users__slowness', bad: 'users__trouble' };
/** The usual font size. With another one, the style sheet stretches the chart to fit. */
const FONT_SIZE = 13;

/** Where the requests come from. Only a client inside the cluster can reach a ClusterIP. */
function originOf(streams: readonly TrafficStreamInspection[]): 'outside' | 'inside' | 'both' {
  const active = streams.filter(({ requestsPerSecond }) => requestsPerSecond > 0);
  const shown = active.length > 0 ? active : streams;
  const inside = shown.filter(({ via }) => via === 'ClusterIP').length;
  return inside === 0 ? 'outside' : inside === shown.length ? 'inside' : 'both';
}

const widthOf = (text: string): number => textWidth(text, { size: FONT_SIZE, bold: true });

/** The widths of the text before and after the chart, and the chart's bars. Requests don't change them, so nothing moves. */
function measure(width: number, name: string, hasSlider: boolean) {
  const before = hasSlider ? widthOf(name) + 108 + 2 * NUMBER_WIDTH : Math.max(100, widthOf(name) + NUMBER_WIDTH);
  const t = translate('stage');
  const after = Math.max(widthOf(t('traffic.timeOut.oneIn', { total: 3 })), widthOf(t('traffic.waiting')));
  const beside = width - before - after - SPACING;
  const isStacked = beside < MIN_CHART_WIDTH;
  const [room, pitch] = isStacked ? [(width - 16) * (hasSlider ? 0.55 : 1), 6] : [beside, 7.5];
  return { before, after, isStacked, pitch, count: Math.max(1, Math.round(room / pitch)) };
}

/** The end users: where they are, how their requests are doing, and a chart of the latest ones. */
export const UsersBar = memo(function UsersBar({ width, height, control }: UsersBarProps) {
  const { t } = useTexts('stage');
  const streams = useStreams();
  const selected = useSelected('users/traffic');
  const isChanging = control?.dragged !== undefined;
  const change = isChanging ? control.dragged! - control.stream.requestsPerSecond : 0;
  const rate = streams.reduce((total, { requestsPerSecond }) => total + requestsPerSecond, change);
  const origin = originOf(streams);
  const name = { outside: t('users'), inside: t('usersInside'), both: t('usersInsideAndOutside') }[origin];
  const { before, after, isStacked, pitch, count } = measure(width, name, control !== undefined);
  const spanUs = useStageValue((store) => barSpanOf(store, viewUs(store.playback.getState()), count));
  const { tallies, nowUs } = useTallies(Math.max(MINUTE_US, (count + 1) * spanUs));
  const { world, topology, highlight } = useAppStore();
  // A test's result counts only its own requests, so its chart leaves out the earlier ones.
  const fromUs = useStore(highlight, ({ period }) => period?.fromUs ?? 0);
  const charted = tallies.filter(({ atUs }) => atUs > fromUs);
  const [colors, versions] = [useContext(ColorsContext), versionsByIp(world, topology.getState())];
  // The current span has no bar until it's complete.
  const marks = sinceFirstRequest(marksOf(charted, nowUs - (nowUs % spanUs), count, spanUs)).map((mark) => ({
    ...mark,
    byColor: answersByVersion(mark.tallies, versions).map(
      ([one, answers]) => [cssTint(colors.get(one)), answers] as const,
    ),
  }));
  const [, failed] = sumOf(tallies.filter(({ atUs }) => atUs > nowUs - MINUTE_US));
  const element = useDescription<HTMLDivElement>(t('traffic.description', { count: rate, failed }));
  useStore(world.poweredOff.cell(''));
  const isLost = ({ service }: TrafficStreamInspection): boolean =>
    endpointsOf(world, `services/${service}`).some(({ ready, dead }) => ready && dead);
  const { tone, text } = usersSummary(tallies, nowUs, rate, !useConcealed() && streams.some(isLost));
  // A long name and the status don't fit on one line.
  const isCrowded = isStacked && widthOf(name) + after + (tone === 'ok' ? 0 : widthOf(`${rate}/s`)) > width - 24;
  return (
    <div
      ref={element}
      className={classNames('users', isStacked && 'users--stacked', selected && 'is-selected')}
      style={isStacked ? undefined : { gridTemplateColumns: `auto ${before / FONT_SIZE}em 1fr ${after / FONT_SIZE}em` }}
      title={origin === 'inside' ? t('usersInsideHelp') : undefined}
    >
      {!isStacked && <Users size={20} aria-hidden="true" />}
      <StepNumbers header="users/traffic" room={(isStacked || !control ? 1 : 2) * NUMBER_WIDTH} />
      <span className="users__label">
        <b>{isCrowded && tone !== 'ok' ? t('users') : name}</b>{' '}
        <span>{t(isStacked ? 'load.shortRate' : 'load.rate', { rate: formatNumber(rate) })}</span>
      </span>
      {control && <LoadSlider control={control} />}
      <Strip
        marks={marks}
        spanUs={spanUs}
        width={count * pitch}
        height={height - (isStacked ? 2 + FONT_SIZE : 2)}
        rate={rate}
        isChanging={isChanging}
      />
      <span className={isCrowded && tone === 'ok' ? 'visually-hidden' : classNames('users__status', TONES[tone])}>
        {text}
      </span>
    </div>
  );
});

export function UsersNode({ data }: NodeProps<Node<Size>>) {
  return <UsersBar width={data.width} height={data.height} control={useLoadControl()} />;
}
