import { Database } from 'lucide-react';
import { useCallback } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { phraseWidth } from '../decisions/body.tsx';
import { DesiredState } from '../desired-state/DesiredState.tsx';
import { quorumOf } from '../../../read-cluster/outage.ts';
import { LOOK_MS } from '../../kit/failures/useNodeFailure.ts';
import { SUMMARY_LINE, type EtcdGroup as Group } from '../layout/etcd-group.ts';
import { styleOf, type Rect } from '../../kit/look/geometry.ts';
import { Card, CARD_HEAD } from './Card.tsx';

/** The frame of a replicated etcd: where it runs, its quorum, and the desired state that every member stores. */
export function EtcdGroup({ group: { frame, summary, members, desiredState } }: { readonly group: Group }) {
  const { t } = useTexts('controlPlanes');
  const kind = members.length > 0 ? 'external' : 'stacked';
  const hasTwoLines = summary.height > SUMMARY_LINE;
  const hasName = hasTwoLines || summary.width >= 270;
  const nameWidth = hasTwoLines || !hasName ? 0 : phraseWidth(t(`${kind}.name`), 13) + 30;
  return (
    <>
      <div className="etcd-group" style={styleOf(frame)} />
      <div className={`etcd-summary etcd-summary--${hasTwoLines ? 'high' : 'low'}`} style={styleOf(summary)}>
        {hasName && (
          <b title={t(`${kind}.help`)}>
            <Database className="component__icon" size={13} aria-hidden="true" />
            {t(`${kind}.name`)}
          </b>
        )}
        <Quorum width={summary.width - nameWidth - 10} hasName={!hasName} />
      </div>
      {desiredState && <DesiredStateCard rect={desiredState} />}
    </>
  );
}

/** How many members are up, and how many a quorum needs, in the longest wording that fits into `width`. */
export function Quorum({ width, hasName }: { readonly width: number; readonly hasName?: boolean }) {
  const { t } = useTexts('controlPlanes');
  const { world, playback } = useAppStore();
  // A string, so that an unchanged count renders nothing.
  const read = useCallback(() => {
    const { there, voters, quorum } = quorumOf(world);
    return world.isConcealed ? '' : [there, voters, quorum].join();
  }, [world]);
  const [up = 0, of = 0, needed = 0] = useThrottled(playback, read, LOOK_MS).split(',').map(Number);
  if (of === 0) return null;
  const wording = up < needed ? 'noQuorum' : 'quorum';
  const texts = (['long', 'short', 'shortest'] as const).map((size) => t(`${wording}.${size}`, { up, of, needed }));
  const name = hasName ? 'etcd · ' : '';
  return (
    <span className={`quorum tone--${up < needed ? 'bad' : up < of ? 'wait' : 'ok'}`} title={t('quorumHelp')}>
      {name}
      {texts.find((text) => phraseWidth(name + text, 12.5) <= width) ?? texts.at(-1)}
    </span>
  );
}

function DesiredStateCard({ rect }: { readonly rect: Rect }) {
  const { t } = useTexts('mechanism');
  const { width, height } = rect;
  return (
    <div className="control-plane__actor" style={styleOf(rect)} role="group" aria-label={t('desiredState')}>
      {height >= CARD_HEAD + 48 ? (
        <Card subject="" title={t('desiredState')} icon={null} width={width} height={height}>
          <DesiredState width={width} height={height - CARD_HEAD} />
        </Card>
      ) : (
        <div className="card component component--beside" style={{ width, height }}>
          <DesiredState isBeside width={width} height={height - 2} />
        </div>
      )}
    </div>
  );
}
