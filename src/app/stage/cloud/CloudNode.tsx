import type { Node, NodeProps } from '@xyflow/react';
import { Cloud as CloudIcon } from 'lucide-react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { ComponentCard } from '../components/ComponentCard.tsx';
import { Actor } from '../components/ControlPlaneNode.tsx';
import { useActorState, useSelected } from '../components/useActor.ts';
import { WIDE_CLOUD, type CloudClient } from '../layout/cloud.ts';
import { centerOf, styleOf } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { placeOf } from '../layout/route.ts';
import { balancerTargets } from './balancer-targets.ts';
import { CallArrow } from './CallArrow.tsx';
import { CLOUD } from './needed.ts';
import { BalancerQuota, MachineQuota } from './Quotas.tsx';
import './cloud.css';

type CloudNodeType = Node<{ readonly layout: Layout; readonly isBackground?: boolean }>;

/** The cloud provider. Its frame is behind the wires, and its API, clients and quotas are in front of them. */
export const CloudNode = memo(function CloudNode({ data: { layout, isBackground } }: NodeProps<CloudNodeType>) {
  return isBackground ? (
    <div className="cloud__frame" style={styleOf(layout.cloud!.frame)} />
  ) : (
    <Parts layout={layout} />
  );
});

function Parts({ layout }: { readonly layout: Layout }) {
  const { t } = useTexts('cloud');
  const { frame, band, api, clients, machineQuota, balancerQuota } = layout.cloud!;
  const account = useInspection(CLOUD, 'cloud');
  const isWide = layout.width >= WIDE_CLOUD;
  const latest = account?.calls.at(-1);
  const { y } = centerOf(api);
  return (
    <div className={classNames('cloud', !isWide && 'cloud--narrow')}>
      {band && <div className="cloud__band" style={styleOf(band)} />}
      <b className="tag cloud__title" style={{ left: frame.x + 8, top: y - 10 }}>
        <CloudIcon size={16} aria-hidden="true" />
        {t('provider')}
      </b>
      {clients.map((client) => (
        <Client key={client.id} layout={layout} {...client} />
      ))}
      {!band && isWide && latest && (
        <CallArrow
          points={[
            { x: 150, y },
            { x: api.x, y },
          ]}
          call={latest}
          namesCaller
        />
      )}
      <Actor id={CLOUD} label="cloud" rect={api}>
        <Api />
      </Actor>
      {balancerTargets(layout, account?.list ?? []).map((target) => (
        <NodePort key={target.node} {...target} />
      ))}
      {account && <MachineQuota account={account} rect={machineQuota} isWide={isWide} />}
      {account && balancerQuota && <BalancerQuota account={account} rect={balancerQuota} isWide={isWide} />}
    </div>
  );
}

/** An arrow from a load balancer to its Service's port on a node. */
function NodePort({ service, x, top, bottom }: ReturnType<typeof balancerTargets>[number]) {
  const { world, playback } = useAppStore();
  const port = useStore(playback, (): number | undefined => world.object(service)?.object['spec'].ports?.[0]?.nodePort);
  return (
    <div className="cloud__target" style={{ left: x, top, height: bottom - top }}>
      {port && <b title={`nodePort: ${port}`}>:{port}</b>}
    </div>
  );
}

function Api() {
  const [{ t }, stage] = [useTexts('cloud'), useTexts('stage')];
  const state = useActorState(CLOUD);
  return (
    <b
      className={classNames(
        'card cloud__api',
        state !== 'running' && 'cloud__api--down',
        useSelected(CLOUD) && 'is-selected',
      )}
    >
      {state === 'running' ? t('api') : `API: ${stage.t(state)}`}
    </b>
  );
}

/** A component that calls the cloud, with its latest call. Of several replicas, it is the leader. */
function Client({ layout: { servers }, id, rect, arrow }: CloudClient & { readonly layout: Layout }) {
  const { world, playback } = useAppStore();
  const replicas = servers.map(({ machine }) => `${machine}/${id}`);
  const leads = (replica: string): boolean => {
    const { inspection } = world.get('actors', replica) ?? {};
    return !!inspection && 'leader' in inspection && inspection.leader === true;
  };
  const actor = useStore(playback, () => replicas.find(leads) ?? replicas[0]!);
  const call = useInspection(CLOUD, 'cloud')?.calls.findLast(({ caller }) => placeOf(caller).component === id);
  return (
    <>
      <Actor id={actor} label={id} rect={rect}>
        <ComponentCard actor={actor} width={rect.width} height={rect.height} />
      </Actor>
      <CallArrow points={arrow} call={call} />
    </>
  );
}
