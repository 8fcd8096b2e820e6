import type { Node, NodeProps } from '@xyflow/react';
import { Users } from 'lucide-react';
import { memo, useContext } from 'react';
import { useInspection } from '../../registry/components/use-inspection.ts';
import { useTexts } from '../../i18n/index.ts';
import { failingShare, requestOutcomesOf, MARK_US, marksOf, sumOf } from './request-outcomes.ts';
import { useTallies } from './useTallies.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { ColorsContext, cssColor } from '../workload-colors.ts';
import { answersByVersion, versionsByIp } from './version-shares.ts';
import { Strip } from './Strip.tsx';
import { useDescription } from './useDescription.ts';
import { useSelected } from '../components/useActor.ts';
import './traffic.css';

type UsersNodeType = Node<{ readonly width: number; readonly height: number }>;

/** The width of a bar in the chart, with its gap. */
const PITCH = 7;
const SECOND_US = 1_000_000;

/** The end users: how their requests are doing, and a chart of the last minutes. */
export const UsersBar = memo(function UsersBar({ width }: { readonly width: number }) {
  const { t } = useTexts('stage');
  const { streams = [] } = useInspection('users/traffic', 'traffic') ?? {};
  const selected = useSelected('users/traffic');
  const rate = streams.reduce((total, { requestsPerSecond }) => total + requestsPerSecond, 0);
  const isInternal =
    rate > 0 && streams.every(({ via, requestsPerSecond }) => via === 'ClusterIP' || requestsPerSecond === 0);
  const inside = Math.round(width * (width < 500 ? 0.28 : 0.42));
  const count = Math.floor(inside / PITCH);
  const { tallies, nowUs } = useTallies((count + 1) * MARK_US);
  const outcomes = requestOutcomesOf(failingShare(tallies, nowUs));
  const { world, topology } = useAppStore();
  const [colors, versions] = [useContext(ColorsContext), versionsByIp(world, topology.getState())];
  const marks = marksOf(tallies, nowUs, count).map((mark) => ({
    ...mark,
    byColor: answersByVersion(mark.tallies, versions).map(
      ([one, answers]) => [cssColor(colors.get(one)), answers] as const,
    ),
  }));
  const [, failed] = sumOf(tallies.filter(({ atUs }) => atUs > nowUs - 60 * SECOND_US));
  const element = useDescription<HTMLDivElement>(t('fortune.description', { count: rate, failed }));
  const well = outcomes === 'well' || outcomes === 'quiet';
  const words =
    outcomes === 'well'
      ? t('fortune.well', { count: rate })
      : outcomes === 'quiet' && rate > 0
        ? t('fortune.begins', { count: rate })
        : t(`fortune.${outcomes}`);
  return (
    <div
      ref={element}
      className={selected ? 'users is-selected' : 'users'}
      title={isInternal ? t('usersInsideHelp') : undefined}
    >
      {width >= 320 && <Users size={22} aria-hidden="true" />}
      {(well || width >= 320) && <b>{t(isInternal && width >= 700 ? 'usersInside' : 'users')}</b>}
      <span className={well ? (width < 320 ? 'visually-hidden' : 'users__status') : 'users__status users__trouble'}>
        {words}
      </span>
      <Strip marks={marks} width={inside} />
    </div>
  );
});

export const UsersNode = ({ data }: NodeProps<UsersNodeType>) => <UsersBar width={data.width} />;
